/** What the cluster reports about real clients. Each test gives traffic to the MASTER of a recorded pair. */

import { readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import type { Pool, Server } from '../../lib/balancers/pools/tree.ts'
import type { TimeBucket, Traffic } from '../../lib/balancers/traffic/traffic.ts'
import { parts } from '../../lib/checks/registry.ts'
import { runStatus } from '../../lib/cluster/commands/status/command.ts'
import { renderStatusJson } from '../../lib/cluster/commands/status/output/data.ts'
import { makeStatus } from '../../lib/cluster/commands/status/output/status.ts'
import { renderStatus } from '../../lib/cluster/commands/status/output/text.ts'
import { makeCluster } from '../../lib/cluster/model/cluster.ts'
import { recordSnapshot } from '../../lib/cluster/save/history.ts'
import type { Snapshot } from '../../lib/cluster/wire/snapshot.ts'
import { failure } from '../../lib/host/probes/outcome.ts'
import { dead, makePool } from '../balancers/trees.ts'
import { makeStateDirectory, probesThatAnswer } from '../support/probes.ts'
import { ask } from './pager/support.ts'
import { afterOutage, reportOf, withReports } from './support.ts'

const saved = JSON.parse(readFileSync(`${import.meta.dirname}/../fixtures/proxy/look-both-up.json`, 'utf8'))
const services = ['TCP 192.0.2.10:80', 'TCP 192.0.2.10:443']

/** The same numbers for each of so many minutes. */
function seen(
  requests: number,
  failed: number,
  more: Partial<TimeBucket> = {},
  minutes = 1,
): { traffic: Traffic[] } {
  const failure = failed > 0 ? ({ kind: 'status', code: 500 } as const) : undefined
  const buckets = Array.from({ length: minutes }, (_, at) => ({
    age: 60 * at,
    seconds: 60,
    requests,
    failed,
    failure,
    ms: 4,
    ...more,
  }))
  return { traffic: [{ source: 'log', buckets }] }
}

const pool = (name: string, servers: readonly Partial<Server>[], more: Partial<Pool> = {}) =>
  makePool(name, services, servers, { hadServer: true, hadClient: true, ...more })
const well = seen(195, 0)
const broken = seen(193, 191)

/** Each pool has the website NAME.example.com. The first one also gets the request through the VIP. */
function lookWith(pools: readonly Pool[], more: Partial<Snapshot> = {}, on = 'd1'): Snapshot {
  const named = pools.map(({ name }) => ({
    names: [`${name}.example.com`],
    services,
    routes: [{ pool: name }],
  }))
  const websites = [...named, { names: [], services, routes: [{ pool: pools[0]?.name }] }]
  const idle = pools.map(each => ({
    ...each,
    traffic: undefined,
    servers: each.servers.map(one => ({ ...one, traffic: undefined })),
  }))
  const views = saved.snapshot.views.map((view: { host: string; programs: object[] }) => ({
    ...view,
    programs: [{ ...view.programs[0], websites, pools: view.host === on ? pools : idle }],
  }))
  return { ...saved.snapshot, views, ...more }
}

const show = (snapshot: Snapshot) =>
  renderStatus(makeStatus(snapshot), { colour: false, isVerbose: false }).split('\n\n')[0]
const stateOf = (snapshot: Snapshot) => makeStatus(snapshot).state

function withOwnFailure(snapshot: Snapshot, clients: 'all fail' | 'some fail', reason: string): Snapshot {
  const place = { host: '192.0.2.10', check: 'check_vip_service', port: 80 }
  const values = { reason, symptom: 'it fails', connections: 4 }
  return withReports(
    snapshot,
    reportOf(place, 'connections-failed', '192.0.2.10:80 fails', { clients, values } as never),
  )
}

test.each([
  ['errors whose servers vary', 1, [broken, broken]],
  ['errors, and then slow responses', 2, [well, seen(195, 0, { ms: 9_000 })]],
])('in the history, %s make %i incidents', async (_, count, later) => {
  const store = makeStateDirectory(new Map())
  const nothing = probesThatAnswer(failure('missing', 'it does not exist'))
  const minutes = [[well, broken], later, later.toReversed(), [well, well]]
  for (const [at, servers] of minutes.entries()) {
    const ended: number = saved.snapshot.ended + at * 60_000
    const snapshot = lookWith([pool('shop', servers)], { began: ended - 1_000, ended })
    await recordSnapshot(
      { snapshot },
      { site: '/shop.yaml', config: [], 'ssh-option': [] },
      { ...nothing, store },
    )
  }
  const probes = { ...nothing, monitoringStateDirectories: async () => [store] }
  const program = { checks: parts, probes, colour: false, siteDirectory: '/none' }
  const { stdout } = await runStatus(['--history', '--output', 'json'], new AbortController().signal, program)
  expect(JSON.parse(stdout).histories[0].incidents).toHaveLength(count)
})

describe('one server that fails', () => {
  const snapshot = lookWith([pool('shop', [well, broken])])

  test('is named with its numbers and a fix', () => {
    expect(show(snapshot)).toMatchInlineSnapshot(`
      "shop is CRITICAL: 49 % of the requests for shop.example.com have failed in the last minute. shop2 answers 500, although it passes its health check
        shop2: 191 of 193 failed. shop1: 0 of 195
        No check has found the cause
      workaround: shop1 will get twice the load. On d1 and d2, drain shop2 as root: echo 'set server shop/shop2 state drain' | socat - /run/haproxy/admin.sock
      also: On shop2, read the log of the application
      more: lvs-checks explain server-outlier"
    `)
  })

  test('is drained in each pool in which it fails', () => {
    const servers = [
      { ...well, name: 'app1' },
      { ...broken, name: 'app2' },
    ]
    expect(show(lookWith([pool('shop', servers), pool('api', structuredClone(servers))]))).toContain(
      "'set server shop/app2 state drain; set server api/app2 state drain'",
    )
  })

  test('is the same fault if the test request has met it', () => {
    expect(show(withOwnFailure(snapshot, 'some fail', 'status'))).toBe(show(snapshot))
  })

  test('is not explained by a warning that names it, although it is a stray server', () => {
    const stray = lookWith([pool('shop', [well, { ...broken, isStray: true }])])
    const lint = reportOf({ host: 'd1', check: 'check_keepalived_config' }, 'unknown-keyword', 'a typo', {
      state: 'WARNING',
      about: { backEnds: ['shop2'] },
    })
    const { faults } = makeCluster(withReports(stray, lint))
    expect(faults.map(({ cause }) => cause.rule)).toEqual(['server-outlier', 'unknown-keyword'])
  })

  test('does not hide that nobody gets a connection', () => {
    expect(show(withOwnFailure(snapshot, 'all fail', 'refused'))).toMatch(
      /^\w+ is CRITICAL: clients get no answer/,
    )
  })

  test.each<[string, Pool]>([
    ['is near its limit', pool('shop', [{ ...well, connections: 60, limit: 100 }, broken])],
    ['would get four times its load', pool('shop', [well, broken, broken, broken])],
    ['is slow already', pool('shop', [seen(195, 0, { ms: 1_500 }), broken])],
    ['has a queue', pool('shop', [well, broken], { queued: 3 })],
  ])('is not drained if its sibling %s', (_, own) => {
    expect(show(lookWith([own]))).toMatch(/^(?!.*drain).*shop2.* 500/is)
  })

  test('is not a fault of traffic once the balancer has removed it', () => {
    expect(show(lookWith([pool('shop', [well, { ...broken, ...dead() }])]))).toMatch(
      /WARNING: test requests succeed/,
    )
  })
})

test('a slow server is named beside its sibling', () => {
  expect(show(lookWith([pool('shop', [well, seen(100, 0, { ms: 4_000 })])]))).toMatchInlineSnapshot(`
    "shop is WARNING: some clients wait 4 s for shop.example.com. shop2 needs 4 s, but shop1 only 4 ms
      shop2: 4 s for 100 requests. shop1: 4 ms for 195 requests
      No check has found the cause
    workaround: shop1 will get twice the load. On d1 and d2, drain shop2 as root: echo 'set server shop/shop2 state drain' | socat - /run/haproxy/admin.sock
    also: On shop2, check the load, and what the application waits for
    more: lvs-checks explain server-outlier"
  `)
})

describe('a pool that fails', () => {
  const late = seen(100, 10, { failure: { kind: 'timeout', code: 504 } })
  const pools = [pool('www', [well, well]), pool('shop', [late, late])]

  test('is named by its website', () => {
    expect(show(lookWith(pools))).toMatchInlineSnapshot(`
      "shop is WARNING: 10 % of the requests for shop.example.com have failed in the last minute. shop1 and shop2 time out, so HAProxy answers 504
        20 of 200 requests have failed
        No check has found the cause
      next step: On shop1 and shop2, check the load, and what the application waits for
      or: if this time is normal, raise timeout server of HAProxy
      more: lvs-checks explain requests-failing"
    `)
  })

  test.each<[string, Partial<Snapshot>, string]>([
    ['is off everywhere', { trafficSettings: [{ isOff: true }] }, 'OK'],
    ['is off for it', { trafficSettings: [{ of: 'shop.example.com', isOff: true }] }, 'OK'],
    ['is off for another website', { trafficSettings: [{ of: 'www.example.com', isOff: true }] }, 'WARNING'],
    ['has a looser limit', { trafficSettings: [{ of: 'shop.example.com', warning: 0.15 }] }, 'OK'],
    [
      'has a stricter limit',
      { trafficSettings: [{ isOff: true }, { of: 'shop.example.com', critical: 0.08 }] },
      'CRITICAL',
    ],
    ['has a downtime', { planned: ['shop.example.com'] }, 'OK'],
    ['is older than a repair', afterOutage(saved.snapshot, 5, 'TCP 192.0.2.10:80'), 'OK'],
    [
      'is older than the repair of another pool',
      afterOutage(saved.snapshot, 5, 'TCP 192.0.2.10:80', 'www'),
      'WARNING',
    ],
  ])('and whose traffic %s', (_, more, state) => {
    expect(stateOf(lookWith(pools, more))).toBe(state)
  })

  test('only counts on the director with the clients', () => {
    expect(stateOf(lookWith(pools, {}, 'd2'))).toBe('OK')
  })
})

describe('a mail', () => {
  const askService = (snapshot: Snapshot, about: string) =>
    ask(snapshot, '--about', about, '--previous', 'HARD,1,OK,OK,OK,')

  test('waits until the harm has lasted, but does not say that clients are served', () => {
    const snapshot = lookWith([pool('shop', [well, broken])])
    expect(askService(snapshot, 'clients')).toMatchObject({
      state: 'OK',
      mail: expect.stringMatching(/^The checks see no lasting fault(?!.*served).*\n49 % /),
    })
    expect(askService(snapshot, 'redundancy')).toMatchObject({
      state: 'OK',
      line: 'The checks see no lasting fault',
    })
    expect(ask(snapshot, '--about', 'clients').state).toBe('CRITICAL')
  })

  test('reports no recovery while clients still get errors', () => {
    const askAfter = (servers: Partial<Server>[], previous: string) =>
      ask(lookWith([pool('shop', servers)]), '--about', 'clients', '--previous', `${previous},OK,OK,`)
    expect(askAfter([well, broken], 'HARD,1,CRITICAL')).toMatchObject({
      state: 'CRITICAL',
      line: expect.stringMatching(/^49 % .*, so the alarm stays$/),
      rest: [expect.stringContaining('hint: Next step on the monitoring host: lvs-checks status --site ')],
    })
    expect(askAfter([well, broken], 'HARD,2,UNKNOWN').state).toBe('UNKNOWN')
    expect(askAfter([well, well], 'HARD,2,UNKNOWN').state).toBe('OK')
    expect(askAfter([well, well], 'HARD,1,CRITICAL').state).toBe('OK')
    expect(askAfter([well, broken], 'SOFT,0,CRITICAL').state).toBe('OK')
  })

  test('comes once, from the service about clients', () => {
    const snapshot = lookWith([pool('shop', [seen(195, 0, {}, 3), seen(193, 191, {}, 3)])])
    expect(askService(snapshot, 'clients').mail.split('\n').slice(0, -1).join('\n')).toMatchInlineSnapshot(`
      "49 % of the requests for shop.example.com have failed in the last minute. shop2 answers 500, although it passes its health check
      shop2: 191 of 193 failed. shop1: 0 of 195
      workaround: shop1 will get twice the load. On d1 and d2, drain shop2 as root. For the command, run on the monitoring host: lvs-checks status --site /etc/lvs-checks/shop.yaml
      also: On shop2, read the log of the application
      more: lvs-checks explain server-outlier"
    `)
    expect(askService(snapshot, 'redundancy').state).toBe('OK')
  })

  test('does not end because the test request has failed in one snapshot', () => {
    const failing = () => seen(100, 50, {}, 3)
    const past = afterOutage(saved.snapshot, 61, 'TCP 192.0.2.10:80')
    expect(askService(lookWith([pool('shop', [failing(), failing()])], past), 'clients').state).toBe(
      'CRITICAL',
    )
  })

  test('about the test request does not wait', () => {
    const snapshot = withOwnFailure(lookWith([pool('shop', [well, broken])]), 'some fail', 'status')
    expect(askService(snapshot, 'clients').state).not.toBe('OK')
  })
})

test.each<[Pool, string]>([
  [pool('shop', [seen(1_170, 2), seen(1_170, 0)]), '2,340 requests in the last minute, 2 failed'],
  [pool('shop', [seen(0, 0), seen(0, 0)]), 'Only test requests were seen'],
  [pool('shop', [{}, {}]), 'Only test requests were seen'],
])('good news says what it rests on (%#)', (own, line) => {
  expect(
    show(lookWith([own]))
      ?.split('\n')
      .slice(1),
  ).toEqual([`  ${line}`])
})

describe('clients that have stopped coming are not called served', () => {
  const buckets = [
    { age: 0, seconds: 20, requests: 0, failed: 0 },
    { age: 20, seconds: 40, requests: 400, failed: 0 },
  ]
  const stopped = pool('blog', [{ traffic: [{ source: 'log', buckets }] }])

  test.each([
    ['at all', lookWith([stopped]), /^.*the clients of 192\.0\.2\.10:80 and :443 stopped coming 20 s ago/],
    [
      'to one website',
      lookWith([pool('shop', [well]), stopped]),
      /^.*OK.*\. But the clients of blog\.example\.com stopped coming 20 s ago/,
    ],
    [
      'after a failover to a director without a log',
      lookWith([stopped], {}, 'd2'),
      /\n {2}Only test requests were seen/,
    ],
  ])('%s', (_, snapshot, expected) => {
    expect(show(snapshot)).toMatch(expected)
    expect(ask(snapshot, '--about', 'clients').line).not.toContain('served')
  })
})

test('a few errors of clients do not hide that our request gets no answer', () => {
  const snapshot = lookWith([pool('shop', [seen(500, 50), seen(500, 50)])])
  expect([snapshot, withOwnFailure(snapshot, 'some fail', 'timeout')].map(stateOf)).toEqual([
    'WARNING',
    'CRITICAL',
  ])
})

test('a wrong route blames the proxy, and not the servers', () => {
  const lost = seen(200, 200, { failure: { kind: 'proxy', code: 404, isMisrouted: true } })
  expect(show(lookWith([pool('shop', [{}], lost)]))).toMatch(
    /CRITICAL.*stopped sending them to shop1.*in the routes/s,
  )
})

test('a log that shows no pool blames neither the proxy nor a server', () => {
  const snapshot: Snapshot = lookWith([pool('shop', [{}, {}])])
  const views = snapshot.views.map(view => ({
    ...view,
    programs: view.programs?.map(each => ({ ...each, name: 'nginx', ...seen(200, 100) })),
  }))
  const text: string | undefined = show({ ...snapshot, views })
  expect(text).toMatch(/nginx on d1 or a backend answers 500.*log of the application/s)
  expect(text).not.toContain('read the log of nginx')
})

describe('many 4xx without a proof', () => {
  const rejecting = {
    traffic: seen(100, 0).traffic.map(each => ({ ...each, rejected: { code: 404, share: 0.3 } })),
  }

  test('are mentioned', () => {
    expect(show(lookWith([pool('shop', [rejecting, seen(100, 0)])]))).toMatch(/is OK.*15 % got status 404/s)
  })

  test('leave no room for "none failed"', () => {
    const status = makeStatus(lookWith([pool('shop', [rejecting, rejecting])]))
    expect(renderStatus(status, { colour: false, isVerbose: true })).not.toContain('none failed')
  })

  test('keep a server from taking over from one with the same fault', () => {
    const proven = seen(100, 35, { failure: { kind: 'status', code: 404 } })
    expect(show(lookWith([pool('shop', [rejecting, proven])]))).toMatch(
      /^(?!.*drain).*shop1 and shop2 answer 404/s,
    )
  })
})

test.each<[string, Partial<Traffic>]>([
  ['most clients get a 4xx', { rejected: { code: 404, share: 0.9, isWide: true } }],
  [
    'too few requests have just failed for a proof',
    {
      buckets: [
        { age: 0, seconds: 4, requests: 10, failed: 1 },
        { age: 4, seconds: 50, requests: 80, failed: 4 },
      ],
    },
  ],
])('clients are not called served if %s', (_, more) => {
  const traffic = well.traffic.map(each => ({ ...each, ...more }))
  expect(ask(lookWith([pool('shop', [{ traffic }])]), '--about', 'clients').line).toMatch(
    /^Test requests succeed/,
  )
})

describe('good news', () => {
  const tell = (snapshot: Snapshot): string => ask(snapshot, '--about', 'clients').line
  const change = (more: Partial<Traffic>) => ({ traffic: well.traffic.map(each => ({ ...each, ...more })) })
  const withProgram = (snapshot: Snapshot, host: string, more: object): Snapshot => ({
    ...snapshot,
    views: snapshot.views.map(view =>
      view.host === host ? { ...view, programs: view.programs?.map(each => ({ ...each, ...more })) } : view,
    ),
  })

  test.each<[string, Partial<Server>[], boolean]>([
    ['many clients', [well, well], true],
    ['no source', [{}, {}], false],
    ['a server without a source', [well, {}], false],
    ['a few requests', [seen(8, 0)], false],
    ['old requests', [seen(195, 0, { age: 120 })], false],
    ['scanners', [change({ rejected: { code: 404, share: 0.99 } })], false],
    [
      'test requests of ten minutes',
      [change({ source: 'counters', buckets: [{ age: 0, seconds: 600, requests: 100, failed: 0 }] })],
      false,
    ],
  ])('with %s', (_, servers, isServed) => {
    expect(tell(lookWith([pool('shop', servers)]))).toMatch(
      isServed ? /^Clients are served by d1/ : /^Test requests succeed via d1/,
    )
  })

  test('does not rest on requests from before a reload', () => {
    const buckets = [
      { age: 0, seconds: 4, requests: 0, failed: 0 },
      { age: 4, seconds: 56, requests: 99, failed: 0 },
    ]
    const tellAfter = (seconds: number): string =>
      tell(withProgram(lookWith([pool('shop', [change({ buckets })])]), 'd1', { load: { id: 1, seconds } }))
    expect(tellAfter(3)).toMatch(/^Test requests/)
    expect(tellAfter(30)).toMatch(/^Clients are served/)
  })

  test('names a log that fails, but only on the director with the clients', () => {
    const sources = [{ name: 'the log', isReadable: false, reason: 'it is gone', hidesRequests: true }]
    const tellFor = (host: string): string =>
      tell(withProgram(lookWith([pool('shop', [well])]), host, { sources }))
    expect(tellFor('d1')).toMatch(/^Test requests.*not checked: the log on d1/)
    expect(tellFor('d2')).toMatch(/^Clients are served[^(]*$/)
  })
})

test('a website only has the traffic of a pool that no other one uses', () => {
  const status = makeStatus(
    lookWith([pool('shared', [well]), pool('own', [well]), pool('bad', [well, broken])]),
  )
  const { websites, servers } = JSON.parse(renderStatusJson(status)).evidence
  expect(websites).toMatchObject([
    { name: 'own.example.com', entries: [{ source: 'real clients', result: 'works' }] },
    { name: 'bad.example.com', entries: [{ source: 'real clients', result: 'fails' }] },
  ])
  expect(servers.at(-1).entries).toMatchObject([
    { source: 'health check', result: 'works', covers: { director: 'd1' } },
    { source: 'real clients', result: 'fails', counts: { failed: 191 } },
    { source: 'health check', result: 'works', covers: { director: 'd2' } },
  ])
})

test.each([
  ['proxy', true],
  ['status', false],
] as const)('413 from the %s: the step raises the limit of nginx: %s', (kind, expected) => {
  const rejected = seen(200, 100, { failure: { kind, code: 413 } })
  const text: string = JSON.stringify(lookWith([pool('shop', [{}], rejected)]))
  const output: string = show(JSON.parse(text.replaceAll('"HAProxy"', '"nginx"'))) ?? ''
  expect(output).toMatch(/answers 413\W+request too large/)
  expect(output.includes('fix it: On d1, raise client_max_body_size')).toBe(expected)
})

test('the picture shows a share below one percent', () => {
  const status = makeStatus(lookWith([pool('shop', [seen(1000, 1)])]))
  expect(renderStatus(status, { colour: false, isVerbose: false })).toContain('<1 % failed')
})
