import { describe, expect, test } from 'vitest'
import { servesAddress } from '../../../../lib/checks/lvs-realserver/service/listening.ts'
import { parseEstablished } from '../../../../lib/host/network/parse/established-connections.ts'
import {
  parseAnswered,
  parseOpenSockets,
  parseProcSockets,
  parseSctpEndpoints,
  toSocket,
} from '../../../../lib/host/network/parse/parse-sockets.ts'
import type { Socket } from '../../../../lib/host/network/parse/socket.ts'

const tcp = `  sl  local_address rem_address   st tx_queue rx_queue tr tm->when retrnsmt   uid  timeout inode
   0: 0B0200C0:0050 00000000:0000 0A 00000000:00000000 00:00000000 00000000     0        0 1 1 0000000000000000 100 0 0 10 0
   1: 00000000:01BB 00000000:0000 0A 00000000:00000000 00:00000000 00000000     0        0 2 1 0000000000000000 100 0 0 10 0
   2: 0B0200C0:0050 020200C0:9C40 01 00000000:00000000 00:00000000 00000000     0        0 3 1 0000000000000000 20 0 0 10 -1
`
const tcp6 = `  sl  local_address                         remote_address                        st tx_queue rx_queue tr tm->when retrnsmt   uid  timeout inode
   0: B80D0120000000000000000010000000:0050 00000000000000000000000000000000:0000 0A 00000000:00000000 00:00000000 00000000     0        0 1
   1: 00000000000000000000000000000000:0050 00000000000000000000000000000000:0000 0A 00000000:00000000 00:00000000 00000000     0        0 1
   2: 0000000000000000FFFF00000A0200C0:1F90 00000000000000000000000000000000:0000 0A 00000000:00000000 00:00000000 00000000     0        0 1
`
const udp = `   sl  local_address rem_address   st tx_queue rx_queue tr tm->when retrnsmt   uid  timeout inode ref pointer drops
  100: 00000000:0035 00000000:0000 07 00000000:00000000 00:00000000 00000000     0        0 1 2 0000000000000000 0
  101: 0B0200C0:9C41 010200C0:0035 01 00000000:00000000 00:00000000 00000000     0        0 2 2 0000000000000000 0
`

describe('/proc/net', () => {
  test('TCP: listening sockets', () => {
    expect(parseProcSockets(tcp, 'TCP')).toEqual([
      { protocol: 'TCP', family: 4, address: '192.0.2.11', port: 80 },
      { protocol: 'TCP', family: 4, address: '0.0.0.0', port: 443 },
    ])
  })
  test('TCP: connections whose handshake has ended', () => {
    expect(parseAnswered(tcp)).toEqual([
      { address: '192.0.2.11', port: 80, peer: '192.0.2.2', peerPort: 40_000 },
    ])
    expect(parseAnswered(tcp.replace(':9C40 01', ':9C40 03'))).toEqual([])
  })
  test('TCP: connections that wait to be accepted', () => {
    const busy = tcp.replace('0A 00000000:00000000', '0A 00000000:0000001F')
    expect(parseProcSockets(busy, 'TCP')?.map(({ waiting }) => waiting)).toEqual([31, undefined])
  })
  test('TCP over IPv6: an IPv4-mapped address is an IPv4 address', () => {
    expect(parseProcSockets(tcp6, 'TCP')).toEqual([
      { protocol: 'TCP', family: 6, address: '2001:db8::10', port: 80 },
      { protocol: 'TCP', family: 6, address: '::', port: 80 },
      { protocol: 'TCP', family: 4, address: '192.0.2.10', port: 8080 },
    ])
  })
  test('UDP: unconnected sockets', () => {
    expect(parseProcSockets(udp, 'UDP')).toEqual([
      { protocol: 'UDP', family: 4, address: '0.0.0.0', port: 53 },
    ])
  })
  test('SCTP: listening sockets with all their addresses', () => {
    const eps = ` ENDPT     SOCK   STY SST HBKT LPORT   UID INODE LADDRS
 6060525 f524c1ad 2   10  61   9000      0   378 192.0.2.11 2001:0db8:0000:0000:0000:0000:0000:0011
 6060526 f524c1ae 2   7   62   9001      0   379 0.0.0.0
`
    expect(parseSctpEndpoints(eps)).toEqual([
      { protocol: 'SCTP', family: 4, address: '192.0.2.11', port: 9000 },
      { protocol: 'SCTP', family: 6, address: '2001:db8::11', port: 9000 },
    ])
  })
  test.each(['', 'Inter-|   Receive\n', '\0\n\n'])('other text is not a list of sockets: %j', text => {
    expect(parseProcSockets(text, 'TCP')).toBeUndefined()
    expect(parseSctpEndpoints(text)).toBeUndefined()
  })
  test('ignores a truncated line', () => {
    expect(parseProcSockets(`${tcp.split('\n')[0]}\n   0: 0B0200C0:00`, 'TCP')).toEqual([])
  })
})

describe('a line of ss -Hlntu', () => {
  test.each([
    [
      'udp UNCONN 768 0 [::]:54 [::]:*',
      { protocol: 'UDP', family: 6, address: '::', port: 54, ipv6Only: true },
    ],
    ['tcp LISTEN 0 511 *:80 *:*', { protocol: 'TCP', family: 6, address: '::', port: 80, ipv6Only: false }],
    [
      'tcp LISTEN 3 511 0.0.0.0%eth0:80 0.0.0.0:*',
      { protocol: 'TCP', family: 4, address: '0.0.0.0', port: 80, waiting: 3 },
    ],
    [
      'tcp LISTEN 0 511 [fe80::1]%eth0:80 [::]:*',
      { protocol: 'TCP', family: 6, address: 'fe80::1', port: 80 },
    ],
    [
      'tcp LISTEN 0 511 [::ffff:192.0.2.10]:80 *:*',
      { protocol: 'TCP', family: 4, address: '192.0.2.10', port: 80 },
    ],
  ])('%s', (line, socket) => {
    expect(parseOpenSockets(`${line}\ntcp UNCONN 0 0 0.0.0.0:81 0.0.0.0:*\n`)).toEqual([socket])
  })
  // An old ss prints :::80, and means IPv4 by *:80.
  test.each(['tcp LISTEN 0 511 :::80 :::*', '??? UNCONN 0 0 *:80 *:*', 'tcp LISTEN 0 511 *:http *:*'])(
    '%s is unknown',
    line => expect(parseOpenSockets(`${line}\n`)).toBeUndefined(),
  )
})

test('the connections of a service are counted together, in sockets of both families', () => {
  const text = `0      0               192.0.2.10:80          192.0.2.1:40000
0      12     [::ffff:192.0.2.10]:80 [::ffff:192.0.2.1]:40001
0      0           [2001:db8::10]:80      [2001:db8::1]:40002
`
  expect([...parseEstablished(text)]).toEqual([
    ['TCP 192.0.2.10:80', 2],
    ['TCP [2001:db8::10]:80', 1],
  ])
})

test.each([
  ['192.0.2.10', 0],
  ['192.0.2.10', 65_536],
  ['192.0.2.10', Number.NaN],
  ['*', 80],
])('%s with port %i is not a socket', (address, port) => {
  expect(toSocket('TCP', address, port)).toBeUndefined()
})

describe('which socket accepts packets for an address', () => {
  const on = (address: string, about: Partial<Socket> = {}): Socket => ({
    protocol: 'TCP',
    family: address.includes(':') ? 6 : 4,
    address,
    port: 80,
    ...about,
  })
  const table: readonly [string, Socket, string, string][] = [
    ['the same address', on('192.0.2.10'), '192.0.2.10', 'yes'],
    ['another address', on('192.0.2.11'), '192.0.2.10', 'no'],
    ['all of IPv4', on('0.0.0.0'), '192.0.2.10', 'yes'],
    ['all of IPv4, for IPv6', on('0.0.0.0'), '2001:db8::10', 'no'],
    ['all of IPv6', on('::'), '2001:db8::10', 'yes'],
    ['all of IPv6, for IPv4', on('::'), '192.0.2.10', 'perhaps'],
    ['only IPv6, for IPv4', on('::', { ipv6Only: true }), '192.0.2.10', 'no'],
    ['all of both', on('::', { ipv6Only: false }), '192.0.2.10', 'yes'],
    ['another port', on('0.0.0.0', { port: 81 }), '192.0.2.10', 'no'],
    ['another protocol', on('0.0.0.0', { protocol: 'UDP' }), '192.0.2.10', 'no'],
  ]
  test.each(table)('%s', (_, socket, address, expected) => {
    expect(servesAddress(socket, { protocol: 'TCP', address, port: 80 })).toBe(expected)
  })
})
