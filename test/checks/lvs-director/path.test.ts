import { readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import type { ExpectedFacts, HeldVip } from '../../../lib/checks/lvs-director/facts.ts'
import { findIpv6Losses } from '../../../lib/checks/lvs-director/path/gather/ipv6.ts'
import { gatherPath } from '../../../lib/checks/lvs-director/path/gather/path.ts'
import { parseTable } from '../../../lib/host/ipvs/parse/parse-table.ts'
import { parseInterfaces } from '../../../lib/host/network/parse/parse-interfaces.ts'
import { failure, success } from '../../../lib/host/probes/outcome.ts'
import type { Probes } from '../../../lib/host/probes/probes.ts'
import { within } from '../../support/deadline.ts'
import { probesThatAnswer } from '../../support/probes.ts'
import { simulateClock } from '../../support/simulated-clock.ts'

simulateClock()

const title = 'Iface\tDestination\tGateway \tFlags\tRefCnt\tUse\tMetric\tMask\t\tMTU\tWindow\tIRTT\n'
const eth0 = 'eth0\t000200C0\t00000000\t0001\t0\t0\t0\t00FFFFFF\t0\t0\t0\n'
const eth1 = 'eth1\t006433C6\t00000000\t0001\t0\t0\t0\t00FFFFFF\t0\t0\t0\n'
const only22 = (device: string) => `${device}\t160200C0\t00000000\t0005\t0\t0\t0\tFFFFFFFF\t0\t0\t0\n`
const recorded = (name: string) =>
  readFileSync(new URL(`../../fixtures/connections/${name}.txt`, import.meta.url), 'utf8')

const table = (weight: number, flags: string) => {
  const servers = [21, 22, 23, 24].map(
    last =>
      `  -> C00002${last.toString(16)}:0050      Route   ${last === 22 ? weight : 1}      0          0         \n`,
  )
  const text = `IP Virtual Server version 1.2.1 (size=4096)
Prot LocalAddress:Port Scheduler Flags
  -> RemoteAddress:Port Forward Weight ActiveConn InActConn
TCP  C000020A:0050 rr ${flags}
${servers.join('')}`
  const { table: found } = parseTable(text, 'proc')
  if (found === undefined) throw new Error('the table has an unknown format')
  return found
}

const link = (ifname: string, local: string) => ({
  ...{ ifname, ifindex: 2, flags: ['BROADCAST', 'UP', 'LOWER_UP'], mtu: 1500, operstate: 'UP' },
  addr_info: [{ family: 'inet', local, prefixlen: 24, scope: 'global' }],
})
const links = JSON.stringify([link('eth0', '192.0.2.2'), link('eth1', '198.51.100.2')])

interface World {
  readonly files?: Readonly<Record<string, string | (() => string)>>
  readonly weight?: number
  /** The flags of the virtual server. */
  readonly flags?: string
  /** The last numbers of the addresses of the configured real servers. */
  readonly servers?: readonly number[]
  readonly localServers?: readonly string[]
  readonly programs?: (argv: readonly string[]) => { exitCode: number; stdout: string; stderr: string }
}

/** The path of a director with one virtual server and four real servers, and the programs that were started. */
async function look(world: World) {
  const { files = {}, weight = 1, flags = '', servers = [21, 22, 23, 24], localServers, programs } = world
  const all: NonNullable<World['files']> = {
    '/proc/net/route': `${title}${eth0}${eth1}`,
    '/proc/net/ip_vs_conn_sync': recorded('well'),
    '/proc/sys/net/ipv4/ip_local_port_range': '32768\t60999\n',
    ...files,
  }
  const started: string[] = []
  const read = (path: string) => {
    const file = all[path]
    const text = typeof file === 'function' ? file() : file
    return Promise.resolve(text === undefined ? failure('missing', path) : success(Buffer.from(text)))
  }
  const probes: Probes = {
    ...probesThatAnswer(failure('missing', 'not asked')),
    readFile: read,
    readFileStart: read,
    ping: () =>
      Promise.resolve(
        success({ received: 0, duplicates: 0, damaged: 0, notices: [], redirects: [], times: [] }),
      ),
    command: (_program, argv) => {
      started.push(argv.join(' '))
      const isAboutInterfaces = argv.includes('address')
      const usual = { exitCode: 0, stdout: isAboutInterfaces ? links : '[]', stderr: '' }
      const result = isAboutInterfaces ? usual : (programs?.(argv) ?? usual)
      return Promise.resolve(success({ signal: undefined, cut: false, ...result }))
    },
  }
  const realServers = servers.map(last => ({
    address: `192.0.2.${last}`,
    method: 'DR' as const,
    of: '192.0.2.10 80',
  }))
  const expected = { instances: [], realServers } as unknown as ExpectedFacts
  const vips: HeldVip[] = [
    { address: '192.0.2.10', interface: 'eth0', prefix: 24, quiet: false, dadFailed: false },
  ]
  const asked = {
    expected,
    vips,
    localServers,
    table: table(weight, flags),
    pid: undefined,
    isPrivileged: false,
  }
  return { path: await within(20, deadline => gatherPath(asked, probes, deadline)), started }
}

const route = (device: string) => JSON.stringify([{ dst: '192.0.2.22', dev: device }])

describe('the way to real servers', () => {
  test('a healthy cluster needs no snapshot at routes or neighbours', async () => {
    const { path, started } = await look({})
    expect({ started, ways: path.ways, answers: path.answers }).toEqual({
      started: ['qdisc show'],
      ways: [],
      answers: success([]),
    })
  })
  test('a route that drops packets, although the real server is still in use', async () => {
    const refused = { exitCode: 2, stdout: '', stderr: 'RTNETLINK answers: Invalid argument\n' }
    const { path } = await look({
      files: { '/proc/net/route': `${title}${eth0}${only22('*')}` },
      programs: argv => (argv.includes('get') ? refused : { exitCode: 0, stdout: '[]', stderr: '' }),
    })
    expect(path.ways).toMatchObject([
      {
        address: '192.0.2.22',
        isUsed: true,
        entry: '192.0.2.22/32',
        network: { interface: 'eth0' },
        route: { ok: false, kind: 'unreachable' },
      },
    ])
  })
  test('a route to another interface, for a real server without clients', async () => {
    const { path, started } = await look({
      weight: 0,
      files: { '/proc/net/route': `${title}${eth0}${only22('eth1')}${eth1}` },
      programs: argv => ({ exitCode: 0, stdout: argv.includes('get') ? route('eth1') : '[]', stderr: '' }),
    })
    expect(started).toHaveLength(4)
    expect(path.ways).toMatchObject([
      { isUsed: false, network: { interface: 'eth0' }, route: { value: { device: 'eth1' } } },
    ])
  })
  test('of many real servers without clients, those after the eighth are listed with the first', async () => {
    const { path } = await look({ servers: Array.from({ length: 10 }, (_, at) => 31 + at) })
    expect(path.ways?.map(({ alike }) => alike)).toEqual([
      ['192.0.2.39', '192.0.2.40'],
      ...Array(7).fill(undefined),
    ])
  })
  test('a new network of containers overlaps that of the real servers', async () => {
    const known = [{ dst: '192.0.2.22', dev: 'eth0', lladdr: '00:00:5e:00:53:12', state: ['STALE'] }]
    const { path } = await look({
      weight: 0,
      programs: argv => ({
        exitCode: 0,
        stdout: argv.includes('get') ? route('eth1') : JSON.stringify(known),
        stderr: '',
      }),
    })
    expect(path.ways).toMatchObject([
      { network: { interface: 'eth0' }, route: { value: { device: 'eth1' } } },
    ])
  })
  test('a MAC address that was set by hand: does anybody answer there?', async () => {
    const fixed = [{ dst: '192.0.2.22', dev: 'eth0', lladdr: '00:00:5e:00:53:77', state: ['PERMANENT'] }]
    const { path } = await look({
      weight: 0,
      programs: argv => ({
        exitCode: 0,
        stdout: argv.includes('get') ? route('eth0') : JSON.stringify(fixed),
        stderr: '',
      }),
    })
    expect(path.ways).toMatchObject([{ isAlive: false, neighbour: { state: 'PERMANENT' } }])
  })
})

describe('answers to clients', () => {
  test('a real server that keepalived has removed does not count', async () => {
    const files = { '/proc/net/ip_vs_conn_sync': recorded('one-silent') }
    const [used, unused] = [await look({ files }), await look({ files, weight: 0 })]
    expect(used.path.answers).toMatchObject({ value: [{ virtual: '192.0.2.10:80' }] })
    expect(JSON.stringify(unused.path.answers)).not.toContain('192.0.2.22')
  })
  test.each([
    [0, true],
    [1, false],
  ])('weight 0 with persistence and expire_quiescent_template %i', async (value, counts) => {
    const files = {
      '/proc/net/ip_vs_conn_sync': recorded('one-silent'),
      '/proc/sys/net/ipv4/vs/expire_quiescent_template': `${value}\n`,
    }
    const { path } = await look({ files, weight: 0, flags: 'persistent 300 FFFFFFFF' })
    expect(JSON.stringify(path.answers).includes('192.0.2.22')).toBe(counts)
  })
})

test('the reverse path filter drops packets of a client with a route of its own', async () => {
  let drops = 7
  const files = {
    '/proc/net/route': `${title}${eth0}${only22('eth1')}${eth1}`,
    '/proc/sys/net/ipv4/conf/all/rp_filter': '1\n',
    '/proc/sys/net/ipv4/conf/eth0/rp_filter': '0\n',
    '/proc/net/netstat': () => {
      drops += 3
      return `TcpExt: SyncookiesSent IPReversePathFilter\nTcpExt: 0 ${drops}\n`
    },
  }
  const { path } = await look({ files })
  expect(path.reversePath).toEqual({
    interface: 'eth0',
    network: '192.0.2.22/32',
    via: 'eth1',
    dropped: 3,
  })
})

describe('a default route through another interface, while rp_filter drops packets', () => {
  const lookWith = async (connections: string) => {
    let drops = 0
    const files = {
      '/proc/net/route': `${title}eth1\t00000000\t016433C6\t0003\t0\t0\t0\t00000000\t0\t0\t0\n${eth0}${eth1}`,
      '/proc/net/ip_vs_conn_sync': connections,
      '/proc/sys/net/ipv4/conf/all/rp_filter': '1\n',
      '/proc/sys/net/ipv4/conf/eth0/rp_filter': '0\n',
      '/proc/net/netstat': () => `TcpExt: SyncookiesSent IPReversePathFilter\nTcpExt: 0 ${++drops}\n`,
    }
    return (await look({ files })).path.reversePath
  }
  const loss = { interface: 'eth0', network: '0.0.0.0/0', via: 'eth1', dropped: 1 }
  test('no client arrives', async () => {
    expect(await lookWith(recorded('well').replace(/\n.*/s, '\n'))).toEqual(loss)
  })
  test('clients arrive, so the packets may be those of strangers', async () => {
    expect(await lookWith(recorded('well'))).toEqual({ ...loss, isDoubtful: true })
  })
})

describe('connections in TIME_WAIT', () => {
  const countCut = async (world: World) => {
    const files = { '/proc/net/ip_vs_conn_sync': recorded('cut'), ...world.files }
    const { answers } = (await look({ ...world, files })).path
    return answers?.ok ? answers.value.reduce((sum, { cut }) => sum + cut, 0) : undefined
  }
  test('are cut if IPVS sees no answers', async () => {
    expect(await countCut({})).toBe(8)
  })
  test('have ended well if their real server is this director', async () => {
    expect(await countCut({ localServers: ['192.0.2.21'] })).toBe(6)
  })
  test('have ended well if this director may route the answers', async () => {
    expect(await countCut({ files: { '/proc/sys/net/ipv4/conf/eth0/accept_local': '1\n' } })).toBe(0)
  })
})

test('the kernel knows that a client is on another interface than its route', async () => {
  const files = {
    '/proc/net/route': `${title}${eth0}${only22('eth1')}${eth1}`,
    '/proc/sys/net/ipv4/conf/all/rp_filter': '0\n',
    '/proc/sys/net/ipv4/conf/eth0/rp_filter': '1\n',
  }
  const known = [{ dst: '192.0.2.22', dev: 'eth0', lladdr: '00:00:5e:00:53:12', state: ['STALE'] }]
  const programs = () => ({ exitCode: 0, stdout: JSON.stringify(known), stderr: '' })
  expect((await look({ files, programs })).path.reversePath).toMatchObject({ via: 'eth1', dropped: 0 })
  const loose = { ...files, '/proc/sys/net/ipv4/conf/all/rp_filter': '2\n' }
  expect((await look({ files: loose, programs })).path.reversePath).toBeUndefined()
})

test('IPv6 that an interface has lost', async () => {
  const instances = [
    { name: 'VI_1', interface: 'eth0', vips: [{ address: '2001:db8::10', device: undefined }] },
  ]
  const own = [{ family: 'inet', local: '192.0.2.2', prefixlen: 24, scope: 'global' }]
  const see = (mtu: number, setting: string, addresses: readonly unknown[] = own) => {
    const flags = ['UP', 'LOWER_UP']
    const link = { ifname: 'eth0', ifindex: 2, flags, mtu, operstate: 'UP', addr_info: addresses }
    const readFile = () => Promise.resolve(success(Buffer.from(`${setting}\n`)))
    return findIpv6Losses(instances, parseInterfaces(JSON.stringify([link])) ?? [], { readFile })
  }
  expect(await see(576, '0')).toMatchObject([{ cause: 'mtu', mtu: 576 }])
  expect(await see(1500, '1')).toMatchObject([{ interface: 'eth0', cause: 'disable_ipv6' }])
  expect(await see(1500, '0')).toEqual([])
  const local = { family: 'inet6', local: 'fe80::1', prefixlen: 64, scope: 'link' }
  expect(await see(1500, '1', [...own, local])).toEqual([])
})
