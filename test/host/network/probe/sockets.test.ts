import { describe, expect, test } from 'vitest'
import type { Socket } from '../../../../lib/host/network/parse/socket.ts'
import { countConnections } from '../../../../lib/host/network/probe/connections.ts'
import { readNetstat } from '../../../../lib/host/network/probe/netstat.ts'
import { readSockets } from '../../../../lib/host/network/probe/sockets.ts'
import { failure, type Outcome, success } from '../../../../lib/host/probes/outcome.ts'
import type { CommandResult } from '../../../../lib/host/probes/programs/command.ts'
import { within } from '../../../support/deadline.ts'

const heading = `Active Internet connections (only servers)
Proto Recv-Q Send-Q Local Address           Foreign Address         State
`

describe('what netstat prints', () => {
  const tcp = (address: string, port = 80): Socket => ({
    protocol: 'TCP',
    family: address.includes(':') ? 6 : 4,
    address,
    port,
  })
  const table: readonly [string, string, readonly Socket[] | undefined][] = [
    [
      'an address of IPv4',
      'tcp        0      0 192.0.2.11:80           0.0.0.0:*               LISTEN',
      [tcp('192.0.2.11')],
    ],
    [
      'all addresses of IPv4',
      'tcp        0      0 0.0.0.0:80              0.0.0.0:*               LISTEN',
      [tcp('0.0.0.0')],
    ],
    [
      'all addresses of IPv6',
      'tcp6       0      0 :::80                   :::*                    LISTEN',
      [tcp('::')],
    ],
    [
      'all addresses of IPv6, with busybox',
      'tcp        0      0 :::80                   :::*                    LISTEN',
      [tcp('::')],
    ],
    [
      'an address of IPv6',
      'tcp6       0      0 2001:db8::10:80         :::*                    LISTEN',
      [tcp('2001:db8::10')],
    ],
    [
      'an address of IPv4 in IPv6',
      'tcp6       0      0 ::ffff:192.0.2.10:80    :::*                    LISTEN',
      [tcp('192.0.2.10')],
    ],
    [
      'a socket with its process',
      'tcp        0      0 192.0.2.11:80           0.0.0.0:*               LISTEN      123/nginx: master',
      [tcp('192.0.2.11')],
    ],
    [
      'a socket with waiting connections',
      'tcp       31      0 192.0.2.11:80           0.0.0.0:*               LISTEN',
      [{ ...tcp('192.0.2.11'), waiting: 31 }],
    ],
    ['a connection', 'tcp        0      0 192.0.2.11:80           192.0.2.2:40000         ESTABLISHED', []],
    [
      'UDP',
      'udp        0      0 0.0.0.0:53              0.0.0.0:*',
      [{ ...tcp('0.0.0.0', 53), protocol: 'UDP' }],
    ],
    [
      'UDP over IPv6',
      'udp6       0      0 :::53                   :::*',
      [{ ...tcp('::', 53), protocol: 'UDP' }],
    ],
    [
      'a connected UDP socket',
      'udp        0      0 192.0.2.11:40001        192.0.2.1:53            ESTABLISHED',
      [],
    ],
    [
      'a translated state',
      'tcp        0      0 192.0.2.11:80           0.0.0.0:*               LAUSCHEN',
      undefined,
    ],
    ['an incomplete line', 'tcp        0      0', undefined],
    [
      'an invalid address',
      'tcp        0      0 www.example.com:http    0.0.0.0:*               LISTEN',
      undefined,
    ],
    [
      'a shortened address',
      'tcp6       0      0 2001:db8:1111:2222:3333 :::*                    LISTEN',
      undefined,
    ],
    ['another protocol', 'raw        0      0 0.0.0.0:112             0.0.0.0:*               7', []],
  ]
  test.each(table)('%s', (_, line, sockets) => {
    expect(readNetstat(`${heading}${line}\n`)).toEqual(sockets)
  })
  test.each(['', "netstat: no support for `AF INET (tcp)' on this system.\n"])(
    'without its heading, the output is invalid: %j',
    text => {
      expect(readNetstat(text)).toBeUndefined()
    },
  )
})

const proc: Readonly<Record<string, string>> = {
  '/proc/net/tcp':
    '  sl  local_address rem_address   st\n   0: 00000000:0050 00000000:0000 0A 00000000:00000000 00:00000000\n',
  '/proc/net/udp': '   sl  local_address rem_address   st\n',
}

/** A host with only IPv4, without ss, and with this answer of netstat. */
function hostWith(netstat: Outcome<CommandResult>, files = proc) {
  return {
    command: async (program: string) =>
      program === 'netstat' ? netstat : failure('missing', 'ss is not installed'),
    readFile: (path: string) => {
      const text = files[path]
      return Promise.resolve(
        text === undefined
          ? failure('missing', `cannot read '${path}': no such file`)
          : success(Buffer.from(text)),
      )
    },
  }
}

const said = (stdout: string, about: Partial<CommandResult> = {}) =>
  success({ exitCode: 0, signal: undefined, stdout, stderr: '', cut: false, ...about })

describe('the kernel prints each connection only if ss fails', () => {
  const line = 'tcp LISTEN 0 511 0.0.0.0:80 0.0.0.0:*\n'
  test.each([
    ['it answers', said(line), ['ss', '/proc/net/sctp/eps']],
    ['it prints nothing', said(''), ['ss', '/proc/net/sctp/eps', 'netstat']],
    ['it prints too much', said(line, { cut: true }), ['ss', '/proc/net/sctp/eps', 'netstat']],
  ])('%s', async (_, ss, expected) => {
    const asked: string[] = []
    const answer = async <T>(question: string, value: T): Promise<T> => {
      asked.push(question)
      return value
    }
    const netstat = said(`${heading}tcp 0 0 0.0.0.0:80 0.0.0.0:* LISTEN\n`)
    const host = {
      command: (program: string) => answer(program, program === 'ss' ? ss : netstat),
      readFile: (path: string) => answer(path, failure('missing', 'no such file')),
    }
    const read = await within(5, deadline => readSockets(host, deadline))
    expect(read).toMatchObject(success({ sockets: [{ port: 80 }] }))
    expect(asked).toEqual(expected)
  })
})

test.each([
  [20_000, new Map([['TCP 192.0.2.10:80', 1]])],
  [20_001, undefined],
])('a host with %i connections has these counts: %o', async (all, counts) => {
  const host = {
    ...hostWith(said(''), { '/proc/net/snmp': `Tcp: MaxConn CurrEstab\nTcp: -1 ${all}\n` }),
    command: async () => said('0 0 192.0.2.10:80 192.0.2.1:40000\n'),
  }
  expect(await within(5, deadline => countConnections([80], host, deadline))).toEqual(counts)
})

describe('without the answer of netstat, /proc/net is read', () => {
  test.each([
    ['it is not installed', failure('missing', 'netstat is not installed')],
    ['this user cannot run it', failure('denied', 'cannot run netstat: permission denied')],
    ['it fails', said('', { exitCode: 1 })],
    ['it prints too much', said(heading, { cut: true })],
    ['a line is invalid', said(`${heading}tcp 0\n`)],
  ])('%s', async (_, netstat) => {
    const read = await within(5, deadline => readSockets(hostWith(netstat), deadline))
    const sockets = [{ protocol: 'TCP', family: 4, address: '0.0.0.0', port: 80 }]
    expect(read).toMatchObject(success({ from: '/proc/net', sockets }))
  })
  test('a missing file is a failure', async () => {
    const netstat = failure('missing', 'netstat is not installed')
    const files = { '/proc/net/tcp': proc['/proc/net/tcp'] ?? '' }
    const read = await within(5, deadline => readSockets(hostWith(netstat, files), deadline))
    expect(read).toMatchObject({ ok: false, kind: 'missing' })
  })
})
