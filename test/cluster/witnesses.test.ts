/** A test request or a director fails, but clients are served. Each case also has the outages that look like it. */
import { readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import type { Traffic } from '../../lib/balancers/traffic/traffic.ts'
import { describeCluster } from '../../lib/cluster/load/plan/plan-layout.ts'
import type { HostView } from '../../lib/cluster/wire/answer.ts'
import type { Report, SentProblem } from '../../lib/cluster/wire/report.ts'
import type { Snapshot } from '../../lib/cluster/wire/snapshot.ts'
import { dead, makePool } from '../balancers/trees.ts'
import { openSnapshot } from '../lab/runner/snapshot-files.ts'
import { planOf, siteOf, sourceOf } from '../support/plan.ts'
import { deafProbes, makeStateDirectory } from '../support/probes.ts'
import { playRun } from './next-run.ts'
import { ask } from './pager/support.ts'
import { healthy, reportOf, show, withReports } from './support.ts'

const pair: Snapshot = openSnapshot(
  readFileSync(`${import.meta.dirname}/../fixtures/proxy/look-both-up.json`, 'utf8'),
)
const vip = '192.0.2.10'
const [http, https] = [`TCP ${vip}:80`, `TCP ${vip}:443`]
const shop = 'shop.example.com'
const network = '192.0.2.0/24'

/** The traffic of one minute, which has ended `age` seconds ago. */
function makeTraffic(requests: number, failed = 0, age = 0, source: Traffic['source'] = 'log'): Traffic[] {
  const idle = age === 0 ? [] : [{ age: 0, seconds: age, requests: 0, failed: 0 }]
  return [{ source, buckets: [...idle, { age, seconds: 55, requests, failed }] }]
}

/** Lets the test request to one port fail. */
function failRequest(
  snapshot: Snapshot,
  port: number,
  values: SentProblem['values'],
  from?: string,
): Snapshot {
  const isOwn = (report: Report): boolean => report.check === 'check_vip_service' && report.port === port
  const about = { vips: [vip], services: [`TCP ${vip}:${port}`] }
  const failed: Report = {
    ...reportOf({ host: vip, check: 'check_vip_service', port }, `${values?.reason}`, 'it fails', {
      about,
      values,
    }),
    observed: { requests: [{ answers: false, servers: [], network: from }] },
  }
  return { ...snapshot, reports: [...snapshot.reports.filter(report => !isOwn(report)), failed] }
}

/** Returns the snapshot of the run that ends at this time. */
type Run = (time: number) => Snapshot

/** Plays one run a minute. Returns the result of Clients for each. */
async function play(...runs: readonly Run[]): Promise<ReturnType<typeof ask>[]> {
  const probes = { ...deafProbes, store: makeStateDirectory() }
  const results = []
  for (const [at, make] of runs.entries()) {
    const ended: number = pair.ended + at * 60_000
    const snapshot: Snapshot = await playRun({ ...make(ended), began: ended - 5_000, ended }, probes)
    results.push(ask(snapshot, '--about', 'clients'))
  }
  return results
}

const listStates = async (...runs: readonly Run[]): Promise<string> =>
  (await play(...runs)).map(({ state }) => state).join(' ')

describe('a test request without a host name', () => {
  interface Proxy {
    readonly status?: number
    readonly traffic?: Traffic[]
    /** The pool for unknown names. */
    readonly fallback?: 'none' | 'app' | 'other'
    /** The status of the website, and the age of this response in milliseconds. */
    readonly website?: readonly [status: number, age: number]
    readonly hasHostName?: true
    readonly isDown?: true
    readonly answersDirectly?: true
  }

  function makeProxy({
    status = 503,
    traffic,
    fallback = 'app',
    website,
    hasHostName,
    isDown,
    answersDirectly,
  }: Proxy) {
    return (time: number): Snapshot => {
      const websites = [
        ...(website ? [{ names: [shop], services: [http], routes: [{ pool: 'app' }] }] : []),
        ...(fallback === 'none' ? [] : [{ names: [], services: [http], routes: [{ pool: fallback }] }]),
      ]
      const pools = [
        makePool('app', [http], [isDown ? dead() : {}], { traffic }),
        ...(fallback === 'other' ? [makePool('other', [http], [{}])] : []),
      ]
      const visit = { service: http, vip, port: 80, name: shop, path: '/', kind: 'discovered' } as const
      const visits = website ? [{ ...visit, answer: { status: website[0], time: time - website[1] } }] : []
      const services = pair.layout.services.map(each => ({
        ...each,
        lacksHostName: !hasHostName || undefined,
      }))
      const snapshot: Snapshot = {
        ...pair,
        layout: { ...pair.layout, services },
        views: pair.views.map(view => ({
          ...view,
          programs: view.programs?.map(each => ({ ...each, websites, pools })),
        })),
        direct: answersDirectly && pair.direct,
        websites: { visits, skipped: [], unreached: [] },
      }
      const values = { reason: 'status', status, symptom: `${status}` } as const
      return status === 200 ? snapshot : failRequest(snapshot, 80, values)
    }
  }
  const busy: Proxy = { traffic: makeTraffic(200) }
  const named: Proxy = { fallback: 'none', website: [200, 0] }

  test('is marked in the layout', () => {
    const sources = [
      sourceOf(
        `vrrp_instance WEB {\ninterface eth0\nvirtual_router_id 51\nvirtual_ipaddress {\n${vip}\n}\n}\n`,
      ),
    ]
    const yaml = `services:
  ${vip}:80: { check: http }
  ${vip}:81: { check: http, options: { hostname: ${shop} } }
  ${vip}:82: { check: http, options: { url: /health } }
  ${vip}:83: { check: tcp }`
    const { services } = describeCluster(planOf(sources, yaml), sources, siteOf(yaml))
    expect(services.map(({ lacksHostName }) => lacksHostName)).toEqual([
      true,
      undefined,
      undefined,
      undefined,
    ])
  })

  test.each([
    ['real clients are served', busy, 'NAME'],
    ['the proxy only routes names, and its website answers', named, shop],
  ])('is a WARNING that says how to set one, if %s', async (_, proxy, name) => {
    const [result] = await play(makeProxy(proxy))
    expect(result?.state).toBe('WARNING')
    expect(result?.mail).toContain(`options: { hostname: ${name} }`)
    expect(result?.mail).not.toMatch(/clients get/i)
  })

  test.each<[string, Proxy]>([
    ['nobody has come', {}],
    ['the clients have stopped coming', { traffic: makeTraffic(200, 0, 20) }],
    ['clients fail too', { traffic: makeTraffic(200, 100) }],
    ['the proxy gets no response', { ...busy, status: 502 }],
    ['it has a host name', { ...busy, hasHostName: true }],
    ['the pool is empty', { ...busy, isDown: true }],
    ['only another pool serves', { ...busy, fallback: 'other', website: [200, 0] }],
    ['the standby answers it', { ...named, answersDirectly: true }],
    ['the website fails too', { ...named, website: [503, 0] }],
    ['the proxy fails to serve its own default page', { ...named, status: 500 }],
    ['clients need the missing default', { ...named, traffic: makeTraffic(200, 100) }],
  ])('is CRITICAL if %s', async (_, proxy) => {
    expect(await listStates(makeProxy(proxy))).toBe('CRITICAL')
  })

  test('is CRITICAL if its server has answered it before, although others are served', async () => {
    expect(await listStates(makeProxy({ ...busy, status: 200 }), makeProxy(busy))).toBe('OK CRITICAL')
  })

  test('is only lowered by a response of the website from after its last success', async () => {
    const runs = [{ status: 200 }, { website: [200, 90_000] } as const, {}].map(each =>
      makeProxy({ ...named, ...each }),
    )
    expect(await listStates(...runs)).toBe('OK CRITICAL WARNING')
  })
})

describe('the monitoring host gets no connection', () => {
  const port = 8000
  const service = `TCP ${vip}:${port}`
  interface Ipvs {
    readonly method?: 'NAT' | 'DR'
    readonly traffic?: Traffic[]
    readonly reason?: 'no-answer' | 'refused' | 'none'
    readonly from?: string
  }
  const busy: Traffic[] = makeTraffic(200, 0, 0, 'connections')

  function makeIpvs({ method = 'NAT', traffic = busy, reason = 'no-answer', from = network }: Ipvs) {
    return (): Snapshot => {
      const services = healthy.layout.services.map(each =>
        each.key === service
          ? { ...each, servers: each.servers.map(server => ({ ...server, method })) }
          : each,
      )
      const forwarded = [{ service, server: `192.0.2.21:${port}`, traffic }]
      const views = healthy.views.map(view => (view.host === 'd1' ? { ...view, forwarded } : view))
      const snapshot: Snapshot = { ...healthy, layout: { ...healthy.layout, services }, views }
      return reason === 'none' ? snapshot : failRequest(snapshot, port, { reason, symptom: reason }, from)
    }
  }

  test('is a WARNING that names its network, if it is a neighbour of the real servers behind NAT', async () => {
    const [result] = await play(makeIpvs({}))
    expect(result?.state).toBe('WARNING')
    expect(result?.mail).toMatch(/monitoring host in 192\.0\.2\.0\/24.*SNAT/s)
  })

  test.each<[string, Ipvs]>([
    ['with DR', { method: 'DR' }],
    ['from another network', { from: '203.0.113.0/24' }],
  ])('%s, it needs clients that have come after the failure', async (_, ipvs) => {
    expect(await listStates(makeIpvs(ipvs), makeIpvs(ipvs))).toBe('CRITICAL WARNING')
  })

  test('so does a request that has worked, and its WARNING ends with the clients', async () => {
    const runs = [{ reason: 'none' } as const, {}, {}, { traffic: [] }].map(makeIpvs)
    expect(await listStates(...runs)).toBe('OK CRITICAL WARNING CRITICAL')
  })

  test('its lost ping is no outage either', async () => {
    const ping: Report = reportOf({ host: vip, check: 'check_vip_ping' }, 'no-reply', 'no ping')
    const run = (): Snapshot => withReports(makeIpvs({ method: 'DR' })(), ping)
    expect(await listStates(run, run, run, run)).toBe('CRITICAL WARNING WARNING WARNING')
  })

  test.each<[string, Ipvs]>([
    ['the clients have stopped coming', { traffic: makeTraffic(100, 0, 20, 'connections') }],
    ['clients get no answer either', { traffic: makeTraffic(100, 50, 0, 'connections') }],
    [
      'one script could have sent all requests',
      { method: 'DR', traffic: makeTraffic(55, 0, 0, 'connections') },
    ],
    ['most clients get no answer', { traffic: [...busy, ...makeTraffic(900, 900, 0, 'handshakes')] }],
    ['the real servers refuse, which IPVS does not see', { reason: 'refused' }],
  ])('stays CRITICAL if %s', async (_, ipvs) => {
    expect(await listStates(makeIpvs(ipvs), makeIpvs(ipvs))).toBe('CRITICAL CRITICAL')
  })

  test.each([
    ['only this port', [http], 'CRITICAL WARNING'],
    ['another port too', [http, https], 'CRITICAL CRITICAL'],
  ])('with a proxy whose pool serves %s', async (_, services, states) => {
    const pools = [makePool('app', services, [{}], { traffic: makeTraffic(200) })]
    const views = pair.views.map(view => ({
      ...view,
      programs: view.programs?.map(each => ({ ...each, pools })),
    }))
    const run = (): Snapshot => failRequest({ ...pair, views }, 80, { reason: 'no-answer' }, network)
    expect(await listStates(run, run)).toBe(states)
  })
})

describe('a second MASTER that reaches no backend', () => {
  function makeSplit(ofFirst: Traffic[] | undefined, ofSecond: Traffic[] | undefined): Snapshot {
    const [master] = pair.views
    const views = pair.views.map((view, at): HostView => {
      const traffic = at === 0 ? ofFirst : ofSecond
      const servers = [at === 0 ? {} : dead({ kind: 'timeout' })]
      const pools = [makePool('app', [http, https], servers, { traffic, hadClient: true })]
      const websites = [http, https].map(key => ({ names: [], services: [key], routes: [{ pool: 'app' }] }))
      const programs = view.programs?.map(each => ({ ...each, pools, websites }))
      return { ...view, instances: master?.instances, services: master?.services, programs }
    })
    return { ...pair, views }
  }

  test.each([
    ['the clients use the first one', makeTraffic(200), makeTraffic(0), 'WARNING'],
    ['it has no source of traffic, so it may have clients', makeTraffic(200), undefined, 'CRITICAL'],
    ['only the test request comes, and succeeds', makeTraffic(0), makeTraffic(0), 'WARNING'],
    ['it has clients too', makeTraffic(200), makeTraffic(50, 50), 'CRITICAL'],
    ['the clients have left the first one', makeTraffic(200, 0, 20), undefined, 'CRITICAL'],
    ['nothing shows where the clients are', undefined, undefined, 'CRITICAL'],
  ])('%s', (_, ofFirst, ofSecond, state) => {
    const snapshot: Snapshot = makeSplit(ofFirst, ofSecond)
    expect(ask(snapshot, '--about', 'clients').state).toBe(state)
    if (state === 'WARNING') expect(show(snapshot).split('\n')[0]).toContain('both answer for')
  })
})

test('the notification about an unmonitored port says how to monitor it', () => {
  const collectionError = {
    kind: 'unmonitored ports',
    ports: ['[2001:db8::11]:80'],
    serving: ['d1', 'd2'],
    lacking: [],
  } as const
  expect(ask({ ...pair, collectionErrors: [collectionError] }, '--about', 'redundancy').mail).toContain(
    'Add [2001:db8::11]:80 to services in the site file',
  )
})
