import { describe, expect, test } from 'vitest'
import { findOwnAddresses } from '../../../../lib/host/network/probe/own-address.ts'
import { failure, success } from '../../../../lib/host/probes/outcome.ts'
import { within } from '../../../support/deadline.ts'
import { onDebian } from '../../../support/probes.ts'

/** As the kernel writes them on a director. The table 100 belongs to a transparent proxy. */
const fibTrie = `Main:
  +-- 0.0.0.0/0 3 0 5
     |-- 192.0.2.0
        /24 link UNICAST
Id 100:
  +-- 0.0.0.0/0 3 0 5
     |-- 0.0.0.0
        /0 host LOCAL
Local:
  +-- 0.0.0.0/0 3 0 5
     |-- 127.0.0.0
        /31 link UNICAST
        /8 host LOCAL
     |-- 192.0.2.2
        /32 host LOCAL
     |-- 192.0.2.10
        /32 host LOCAL
     |-- 192.0.2.255
        /32 link BROADCAST
     |-- 198.51.100.0
        /24 host LOCAL
     |-- 203.0.113.7
        /32 host LOCAL
`
const zeros = '0'.repeat(32)
const route6 = (address: string, prefix: string, flags: string, device: string) =>
  `${address} ${prefix} ${zeros} 00 ${zeros} 00000000 00000002 00000000 ${flags} ${device.padStart(8)}\n`
const ipv6Route = [
  route6('20010db8000000000000000000000000', '40', '00000001', 'eth0'),
  route6(zeros, '00', '80200001', 'lo'),
  route6('20010db8000000000000000000000002', '80', '80200001', 'eth0'),
  route6('20010db8000000000000000000000010', '80', '80200001', 'eth0'),
].join('')

const address = (local: string, prefixlen: number, more = {}) => ({
  family: local.includes(':') ? 'inet6' : 'inet',
  local,
  prefixlen,
  scope: 'global',
  ...more,
})
const interfaces = [
  { ifname: 'lo', flags: ['LOOPBACK', 'UP'], addr_info: [address('203.0.113.7', 32)] },
  {
    ifname: 'eth0',
    flags: ['UP'],
    addr_info: [
      address('192.0.2.2', 24),
      address('192.0.2.10', 24, { secondary: true }),
      address('2001:db8::10', 64),
      address('2001:db8::2', 64),
    ],
  },
]

async function find(host: string, listed: readonly object[] = interfaces) {
  const files: Readonly<Record<string, string>> = {
    '/proc/net/fib_trie': fibTrie,
    '/proc/net/ipv6_route': ipv6Route,
  }
  const probes = {
    readFile: async (path: string) => success(Buffer.from(files[path] ?? '')),
    thisHost: onDebian,
    command: async () =>
      success({ exitCode: 0, signal: undefined, stdout: JSON.stringify(listed), stderr: '', cut: false }),
  }
  return within(5, async deadline => (await findOwnAddresses([host], probes, deadline)).get(host))
}

describe('an address of this host', () => {
  test.each([
    ['a VIP in the network of the host', '192.0.2.10', 'eth0'],
    ['an IPv6 VIP', '2001:db8::10', 'eth0'],
  ])('%s', async (_, host, device) => {
    expect(await find(host)).toEqual({ address: host, interface: device, quiet: false, ordinary: false })
  })
  test.each(['192.0.2.2', '2001:db8::2'])('%s is its ordinary address', async host => {
    expect(await find(host)).toMatchObject({ interface: 'eth0', ordinary: true })
  })
  test('on lo, as on a real server', async () => {
    expect(await find('203.0.113.7')).toMatchObject({ interface: 'lo', quiet: true, ordinary: false })
  })
  test('only by a local route', async () => {
    expect(await find('198.51.100.9')).toMatchObject({ interface: undefined, quiet: true })
  })
  test.each([
    ['by DHCP', [address('192.0.2.10', 32, { dynamic: true }), address('192.0.2.11', 32)]],
    ['the only one', [address('192.0.2.10', 32)]],
  ])('a cloud gives a host an ordinary address with /32: %s', async (_, addresses) => {
    const listed = [{ ifname: 'eth0', flags: ['UP'], addr_info: addresses }]
    expect(await find('192.0.2.10', listed)).toMatchObject({ ordinary: true })
  })
})

test.each(['127.0.0.1', '::1', 'localhost', '192.0.2.3', '192.0.2.255', '2001:db8::3'])(
  '%s is not on this host, or the loopback',
  async host => {
    expect(await find(host)).toBeUndefined()
  },
)

test('unknown addresses are not taken for own ones', async () => {
  const deaf = async () => failure('denied', 'not allowed')
  const probes = { readFile: deaf, command: deaf, thisHost: onDebian }
  const own = await within(5, deadline => findOwnAddresses(['192.0.2.10'], probes, deadline))
  expect(own.size).toBe(0)
})
