/** The verdicts on websites, pools and servers. Each test gives other trees to the directors of a recorded pair. */

import { readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import type { Pool, Server, Tree } from '../../lib/balancers/pools/tree.ts'
import { parts } from '../../lib/checks/registry.ts'
import { loadUsedPools } from '../../lib/cluster/collect/used-pools.ts'
import { runStatus } from '../../lib/cluster/commands/status/command.ts'
import { runWhatIf } from '../../lib/cluster/commands/what-if/command.ts'
import { handoverLine } from '../../lib/cluster/wire/handover.ts'
import type { Snapshot } from '../../lib/cluster/wire/snapshot.ts'
import { realProbes } from '../../lib/host/probes/real-probes.ts'
import { dead, follower, leader, makePool, paused } from '../balancers/trees.ts'
import { makeStateDirectory } from '../support/probes.ts'
import { makeDirectory } from '../support/temporary.ts'
import { ask, findHandover } from './pager/support.ts'

const saved = JSON.parse(readFileSync(`${import.meta.dirname}/../fixtures/proxy/look-both-up.json`, 'utf8'))
const services = ['TCP 192.0.2.10:80', 'TCP 192.0.2.10:443']
const up = {}
const unseen: Partial<Server> = { inUse: 'unknown' }
const at = (address: string, more: Partial<Server> = {}): Partial<Server> => ({ address, ...more })

function pool(name: string, servers: readonly Partial<Server>[], more: Partial<Pool> = {}): Pool {
  const own = servers.map((each, place) => ({
    address: `198.51.100.${name.charCodeAt(0) + 40 * place}:80`,
    ...each,
  }))
  return makePool(name, services, own, { hadServer: true, hadClient: true, ...more })
}

/** Each pool has the website NAME.example.com. The first one also gets the request through the VIP. */
function tree(...pools: Pool[]): Tree {
  const named = pools.map(({ name }) => ({
    names: [`${name}.example.com`],
    services,
    routes: [{ pool: name }],
  }))
  return { pools, websites: [...named, { names: [], services, routes: [{ pool: pools[0]?.name }] }] }
}

const www = pool('www', [up, up])

function lookWith(onMaster: Tree, onStandby = onMaster, more = {}) {
  const views = saved.snapshot.views.map((view: { host: string; programs: object[] }) => {
    const { websites, pools } = view.host === 'd1' ? onMaster : onStandby
    return { ...view, programs: [{ ...view.programs[0], websites, pools: pools }] }
  })
  return { ...saved.snapshot, views, ...more }
}

async function run(command: typeof runStatus, look: object, ...words: string[]): Promise<string> {
  using folder = makeDirectory()
  const file = folder.write('look.json', JSON.stringify({ ...saved, snapshot: look }))
  const program = { checks: parts, probes: realProbes, siteDirectory: '/none', colour: false }
  return (await command(['--from', file, ...words], new AbortController().signal, program)).stdout
}

const statesOf = (snapshot: Snapshot, ...words: string[]) =>
  ['clients', 'redundancy'].map(about => ask(snapshot, '--about', about, ...words).state).join()

describe('a website without a usable server', () => {
  test.each([
    ['dead', [dead(), dead()]],
    ['drained', [paused('draining'), paused('maintenance')]],
    ['without an address', [dead({ kind: 'unresolved' })]],
    ['missing', []],
  ])('is one CRITICAL with its name, if its servers are %s', (_, servers) => {
    const look = lookWith(tree(www, pool('shop', servers)))
    expect(statesOf(look)).toBe('CRITICAL,OK')
    expect(ask(look, '--about', 'clients').line).toMatch(/^Clients get errors from shop.example.com\./)
  })

  test.each([
    [['shop.example.com'], 'OK,OK'],
    [['shop'], 'OK,OK'],
    [['www.example.com'], 'CRITICAL,OK'],
  ])('with the downtime of %j is %s', (names, states) => {
    const look = lookWith(tree(www, pool('shop', [dead(), dead()])))
    expect(statesOf(look, ...names.flatMap(name => ['--planned', name]))).toBe(states)
  })

  const never = { hadServer: false, hadClient: false }
  const uncounted = { hadServer: undefined, hadClient: undefined }
  test.each<[string, Partial<Pool>, object, string]>([
    ['it has never had a server or a client', never, {}, 'OK,WARNING'],
    ['its first client has come', { ...never, hadClient: true }, {}, 'CRITICAL,OK'],
    ['an earlier snapshot has seen it in use', never, { usedPools: ['shop'] }, 'CRITICAL,OK'],
    ['the counters are unknown', uncounted, {}, 'WARNING,OK'],
    ['the site file calls it unused', never, { unusedPools: ['shop'] }, 'OK,OK'],
    ['the site file is wrong about that', {}, { unusedPools: ['shop'] }, 'OK,WARNING'],
  ])('if %s', (_, counters, known, states) => {
    const own = tree(www, pool('shop', [dead()], counters))
    expect(statesOf(lookWith(own, own, known))).toBe(states)
  })

  test.each([
    ['follower', 'OK,WARNING'],
    ['leader', 'CRITICAL,OK'],
  ] as const)('if it needs a %s, has never had one, and its servers have the other role', (needs, states) => {
    const other = { inUse: 'no', whyUnused: 'other role', role: 'unknown' } as const
    const own = tree(www, pool('shop', [other], { ...never, needs }))
    expect(statesOf(lookWith(own, own))).toBe(states)
  })

  test.each([
    ['works', up, 'OK,WARNING'],
    ['is dead too', dead(), 'CRITICAL,OK'],
  ])('if the pool that stands in for it %s', (_, server, states) => {
    const shop = pool('shop', [dead()], { detours: ['other'] })
    expect(statesOf(lookWith(tree(www, shop, pool('other', [server], { detours: ['shop'] }))))).toBe(states)
  })

  test('is one alarm with the smaller pool that has the same server', () => {
    const server = at('198.51.100.1:80', { ...dead(), name: 'app2' })
    expect(statesOf(lookWith(tree(pool('www', [up, server]), pool('shop', [server]))))).toBe('CRITICAL,OK')
  })

  test('needs no pool if the proxy answers itself', () => {
    const { pools, websites } = tree(www)
    const redirect = { names: ['old.example.com'], services, routes: [{}] }
    expect(statesOf(lookWith({ pools, websites: [...websites, redirect] }))).toBe('OK,OK')
  })

  test('stays known as used after a reload has cleared the counters', async () => {
    const store = new Map<string, string>()
    const probes = {
      store: makeStateDirectory(store),
    }
    const recall = (...pools: Pool[]) => loadUsedPools(lookWith(tree(...pools)), {} as never, probes as never)
    await recall(www, pool('shop', [up]), pool('old', [dead()], never))
    expect(await recall(www, pool('shop', [dead()], never), pool('old', [dead()], never))).toEqual([
      'www',
      'shop',
    ])
    await recall(www)
    expect(await recall(www, pool('shop', [dead()], never))).toEqual(['www'])
  })

  test('is known as used on a node that takes over', async () => {
    const own = tree(www, pool('shop', [dead()], never))
    const look = lookWith(own, own, { usedPools: ['shop'], occurrences: { list: [], terms: { clients: 1 } } })
    const { output } = ask(look, '--about', 'clients', '--previous', 'HARD,0,OK,OK,OK,', '--handover', 'none')
    const options = { handover: handoverLine.parse(findHandover(output)) }
    expect(await loadUsedPools(look, options as never, { store: makeStateDirectory() } as never)).toEqual([
      'shop',
    ])
  })
})

describe('a standby', () => {
  const whole = tree(www, pool('shop', [up, up]))
  test.each([
    ['lacks the servers of a website', tree(www, pool('shop', [dead(), dead()]))],
    ['lacks a website', tree(www)],
    [
      'only knows the name of a website',
      {
        ...tree(www),
        websites: [...tree(www).websites, { names: ['shop.example.com'], services, routes: [{}] }],
      },
    ],
  ])('is not ready if it %s', async (_, own) => {
    const look = lookWith(whole, own)
    expect(statesOf(look)).toMatch(/^OK,(WARNING|CRITICAL)$/)
    expect(await run(runWhatIf, look, '--fail', 'd1')).toMatch(/^not safe: if d1 dies, .*shop.example.com/)
  })

  test('is ready if the MASTER lacks the same website', () => {
    const { line } = ask(lookWith(tree(www, pool('shop', [dead()]))), '--about', 'redundancy')
    expect(line).not.toMatch(/no director can/i)
  })
})

describe('the death of', () => {
  const backup = { isBackup: true } as const
  test.each<[string, Partial<Server>[], string, RegExp]>([
    ['one of two servers', [up, up], 'shop1', /^safe: .* to shop2\. At first, some requests wait or fail\n/],
    ['the last server', [up, dead()], 'shop1', /^not safe: .*shop.example.com/],
    ['a server with two backups', [up, backup, backup], 'shop1', /^\w+: .* to shop2\. /],
    ['a server beside an unknown one', [up, unseen], 'shop1', /^cannot tell: /],
    ['a server without a health check', [{ isUnchecked: true }, up], 'shop1', /^not safe: /],
    [
      'a host with both servers',
      [at('198.51.100.9:81'), at('198.51.100.9:82')],
      '198.51.100.9',
      /^not safe: /,
    ],
    ['a standby with the last server', [at('192.0.2.3:81'), dead()], 'd2', /^not safe: .*shop.example.com/],
    ['a MASTER with the only server', [at('192.0.2.2:81')], 'd1', /^not safe: .*shop.example.com/],
    ['a MASTER whose standby has its own server', [at('127.0.0.1:81')], 'd1', /^safe: /],
    ['the leader', [leader, follower], 'shop1', /^cannot tell: .*\nbecause: the database must/],
  ])('%s', async (_, servers, subject, verdict) => {
    expect(await run(runWhatIf, lookWith(tree(www, pool('shop', servers))), '--fail', subject)).toMatch(
      verdict,
    )
  })
})

test('a director without its only interface loses its backend too', async () => {
  const look = lookWith(tree(pool('shop', [at('192.0.2.3:81'), up], { noticeSeconds: 12 })))
  expect(await run(runWhatIf, look)).toMatch(/^eth0 goes down on d2 +safe +1 backend +12 s for some$/m)
})

test.each([
  [[up, up, up], true, /^safe: /],
  [[up, up, dead()], false, /^safe: /],
  [[up, up, dead()], true, /^cannot tell: .*\nbecause: at most half of the API servers remain/],
])('etcd needs a majority of the control planes: %#', async (servers, isKubernetes, verdict) => {
  const look = lookWith(tree(pool('api', servers)))
  const marked = look.layout.services.map((each: object) => ({
    ...each,
    ...(isKubernetes && { isKubernetes }),
  }))
  const layout = { ...look.layout, services: marked }
  expect(await run(runWhatIf, { ...look, layout }, '--fail', 'api1')).toMatch(verdict)
})

test('the hint names the host if several servers on it are down', async () => {
  const servers = [at('198.51.100.9:81', dead()), at('198.51.100.9:82', dead()), up]
  expect(await run(runStatus, lookWith(tree(pool('shop', servers))))).toContain(
    'what-if --stop 198.51.100.9\n',
  )
})

describe('a backend with several ports', () => {
  const withPorts = (state: Partial<Server>, more: Partial<Pool> = {}): Tree =>
    tree(
      pool('shop', [at('198.51.100.9:81', { name: 'web1', ...state }), up], more),
      pool('blog', [at('198.51.100.9:82', { name: 'web1', ...state }), up], more),
    )

  test('is down with all of them', async () => {
    expect(await run(runStatus, lookWith(withPorts(dead())))).toContain(
      'web1 (198.51.100.9, ports 81 and 82) is down',
    )
  })

  test('hurts some clients until the health checks have noticed its death', async () => {
    const look = lookWith(withPorts(up, { noticeSeconds: 12 }))
    expect(await run(runWhatIf, look, '--fail', 'web1')).toMatch(
      /^safe: .* within 12 s\. Until then, some requests wait or fail\n/,
    )
    expect(await run(runWhatIf, look)).toMatch(/^web1 dies .* 12 s for some$/m)
  })

  test('is drained when HAProxy counts no sessions, or without its socket when no port has a connection', async () => {
    const look = lookWith(withPorts(up))
    expect(await run(runWhatIf, look, '--stop', 'web1')).toContain(
      `ended: echo 'show stat' | socat - /run/haproxy/admin.sock | cut -d, -f1,2,5 | awk -F, '$2 == "web1" && $3'\n`,
    )
    for (const view of look.views) view.programs[0].socket = undefined
    expect(await run(runWhatIf, look, '--stop', 'web1')).toContain(
      'ended: ss -Htn state established dst 198.51.100.9:81 or dst 198.51.100.9:82\n',
    )
  })
})

describe('a pool for writers', () => {
  test.each([
    ['one leader', [leader, follower], 'OK,OK'],
    ['two leaders', [leader, leader], 'CRITICAL,OK'],
    ['a second leader as a backup', [leader, { ...leader, isBackup: true as const }], 'OK,WARNING'],
    ['no leader', [follower, follower], 'CRITICAL,OK'],
    ['a dead follower', [leader, dead()], 'OK,WARNING'],
  ])('with %s', (_, servers, states) => {
    expect(statesOf(lookWith(tree(www, pool('db', servers))))).toBe(states)
  })

  test('changes its leader before any drain, but only to stop the leader', async () => {
    const look = lookWith(tree(www, pool('db', [leader, follower])))
    const ofLeader: string = await run(runWhatIf, look, '--stop', 'db1')
    expect(ofLeader).toMatch(/ next +Make another server the leader.*\n.*writes fail.*\n.* later .*drain db1/)
    expect(ofLeader).not.toContain('drain db1 first')
    expect(await run(runWhatIf, look, '--stop', 'db2')).toMatch(/ next .*drain db2/)
  })

  test('names no single successor if another pool has more, whatever its reason is', async () => {
    const inBoth = (more: Partial<Server>) => at('198.51.100.9:5432', { ...more, name: 'db2' })
    const pools = [
      pool('db', [leader, inBoth(dead())]),
      pool('readers', [up, inBoth(dead({ kind: 'timeout' }))]),
    ]
    expect(await run(runStatus, lookWith(tree(www, ...pools)))).not.toContain('serves all clients')
  })

  test('loses writes with its leader, also after a tested failover', async () => {
    const look = lookWith(tree(www, pool('db', [leader, follower])), undefined, {
      failoverTested: ['192.0.2.10'],
    })
    expect(await run(runWhatIf, look, '--fail', 'db1')).toMatch(
      /^safe: .*new leader. Until then, writes fail/,
    )
    expect(await run(runWhatIf, look)).toMatch(/db1 dies +safe +a new leader +until then/)
  })

  test('does not show the drain of a follower, but the pool for readers does', async () => {
    const inBoth = (more: Partial<Server>) => at('198.51.100.9:5432', { ...more, name: 'db2' })
    const readers = pool('readers', [up, inBoth({ ...paused('draining'), connections: 0 })])
    const look = lookWith(tree(www, pool('db', [leader, inBoth(follower)]), readers))
    expect(await run(runWhatIf, look, '--stop', 'db2')).toMatch(/ done .*drain db2/)
  })
})

describe('of 300 websites', () => {
  const pools = Array.from({ length: 300 }, (_, number) =>
    pool(`site${number}-`, [at(`198.51.100.1:${8000 + number}`, number === 217 ? dead() : up)]),
  )
  const look = lookWith(tree(...pools))

  test('the picture shows the broken one first, and fits on a screen', async () => {
    const lines = (await run(runStatus, look)).split('\n')
    expect(lines.length).toBeLessThan(40)
    expect(lines.slice(lines.indexOf('clients')).find(line => line.includes('example.com'))).toContain(
      'site217-',
    )
  })

  test('JSON and metrics have each one', async () => {
    const { picture } = JSON.parse(await run(runStatus, look, '--output', 'json'))
    expect(picture.services[0].websites).toHaveLength(301)
    expect(picture.services[0].websites[217].pools).toMatchObject([
      { hasServer: 'no', servers: [{ alive: 'no' }] },
    ])
    const metrics = await run(runStatus, look, '--output', 'prometheus')
    const series = metrics.match(/^lvs_website_up.*host="d1".*:443".*/gm) ?? []
    expect(series).toHaveLength(301)
    expect(series.filter(line => line.endsWith(' 0'))).toEqual([
      expect.stringContaining('site217-.example.com'),
    ])
  })
})

test('a tree that the monitoring host refuses makes no death safe', async () => {
  const look = lookWith(tree(pool('www', [at('192.0.2.3:81', { connections: -1 })])))
  expect(await run(runWhatIf, look, '--fail', 'd2')).toMatch(/^cannot tell: /)
})

test('a server whose use is unknown is not up, and has no such metric', async () => {
  const look = lookWith(tree(pool('www', [unseen])))
  expect(await run(runStatus, look)).not.toMatch(/\bup\b/)
  expect(await run(runStatus, look, '--output', 'prometheus')).not.toMatch(
    /^lvs_(real_server|pool|website)_up/m,
  )
})

test('what-if names a port without a backend, although its connections succeed', async () => {
  const pools = [pool('db', [dead(), dead()])]
  const look = lookWith({ pools, websites: [{ names: [], services, routes: [{ pool: 'db' }] }] })
  expect(await run(runWhatIf, look, '--stop', 'd2')).toContain(
    '192.0.2.10:80 and 192.0.2.10:443 still fail, as now',
  )
})
