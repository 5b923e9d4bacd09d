/** The limits of the site file, and the numbers in each output. The tests add traffic to recorded looks. */
import { describe, expect, test } from 'vitest'
import { placeTrafficSettings } from '../../lib/cluster/collect/traffic-settings.ts'
import { renderStatusJson } from '../../lib/cluster/commands/status/output/data.ts'
import { makeStatus } from '../../lib/cluster/commands/status/output/status.ts'
import { renderStatus } from '../../lib/cluster/commands/status/output/text.ts'
import { readSite } from '../../lib/cluster/load/file/read-site.ts'
import { makeCluster } from '../../lib/cluster/model/cluster.ts'
import { listForecasts } from '../../lib/cluster/predict/single-failures/forecasts.ts'
import { measureTraffic } from '../../lib/cluster/report/rates.ts'
import type { Snapshot } from '../../lib/cluster/wire/snapshot.ts'
import { tidy } from '../../lib/plugin/output/fold.ts'
import { makePool } from '../balancers/trees.ts'
import { renderClusters } from './commands/status/pages.ts'
import { measured, renderMetrics } from './metrics/scenes.ts'
import { makeTraffic, snapshotWithTraffic } from './metrics/traffic.ts'
import { ask } from './pager/support.ts'

const calm: Snapshot = snapshotWithTraffic({})
const oneFails: Snapshot = snapshotWithTraffic({ share: 1 })
const allFail: Snapshot = snapshotWithTraffic({ share: 0.1 }, { share: 0.1 })
const show = (snapshot: Snapshot, isVerbose: boolean = false): string =>
  renderStatus(makeStatus(snapshot), { colour: false, isVerbose })
const place = (yaml: string, snapshot: Snapshot = calm) =>
  placeTrafficSettings(readSite(yaml, 'site.yaml'), snapshot)
const withSite = (snapshot: Snapshot, yaml: string): Snapshot => ({
  ...snapshot,
  trafficSettings: place(yaml, snapshot).settings,
})

describe('the site file', () => {
  test.each([
    ['off', { isOff: true }],
    ['False', { isOff: true }],
    ['none', { isOff: true }],
    ['on', {}],
    ['{ warning: 5, critical: 50% }', { warning: 0.05, critical: 0.5 }],
    ['{ warning: 0.5 %, slow: 500ms }', { warning: 0.005, slowMs: 500 }],
    ['{ slow: 2s }', { slowMs: 2_000 }],
  ])('reads traffic: %s', (value, setting) => {
    expect(place(`traffic: ${value}`).settings).toEqual([setting])
  })

  test.each([
    ['1', '2:10: traffic: expected off, on, or thresholds such as'],
    ['[off]', '2:10: traffic: expected off, on, or thresholds such as'],
    ['{ warning: 0.05 }', '2:21: traffic.warning: expected at least 0.5 %'],
    ['{ critical: much }', '2:22: traffic.critical: expected a percentage'],
    ['{ warning: 30, critical: 10 }', '2:10: traffic: warning must not be above critical'],
    ['{ slow: 5% }', '2:18: traffic.slow: expected a time'],
    ['{ warnign: 5 }', 'unknown setting traffic.warnign, did you mean warning?'],
  ])('refuses traffic: %s', (value, message) => {
    expect(() => place(`cluster: shop\ntraffic: ${value}`)).toThrow(message)
  })

  test('ends a question without a full stop', () => {
    expect(tidy('site.yaml:2:9: did you mean check?')).toBe('did you mean check? See site.yaml:2:9')
  })

  test.each([
    ['', 'WARNING'],
    ['traffic:', 'WARNING'],
    ['traffic: off', 'OK'],
    ['traffic: { critical: 8 }', 'CRITICAL'],
    ['websites: { Shop.example.com: { traffic: { warning: 15 } } }', 'OK'],
    ['websites: { www.example.com: { traffic: off } }', 'OK'],
    ['websites: { shop: { traffic: off } }', 'OK'],
    ['websites: { blog.example.com: { traffic: off } }', 'WARNING'],
    ['websites: { "*.example.com": { traffic: off } }', 'OK'],
    ['websites: { "*.example.com": { traffic: on }, "*": { traffic: off } }', 'WARNING'],
    ['websites: { "*": { traffic: off }, shop.example.com: { traffic: on } }', 'WARNING'],
    [
      'websites: { "*": { traffic: { critical: 8 } }, shop.example.com: { traffic: { slow: 9 } } }',
      'CRITICAL',
    ],
    ['traffic: off\nwebsites: { shop.example.com: { traffic: on } }', 'WARNING'],
    ['traffic: off\nwebsites: { shop.example.com: { traffic: } }', 'OK'],
    ['services: { "192.0.2.10 80": { traffic: off } }', 'OK'],
  ])('with %j, 10 %% of errors are %s', (yaml, state) => {
    expect(ask(withSite(allFail, yaml), '--about', 'clients').state).toBe(state)
  })

  test('a limit below a second notifies too', () => {
    const snapshot: Snapshot = snapshotWithTraffic({ ms: 700, steps: 1 }, { ms: 700, steps: 1 })
    const states = ['', 'traffic: { slow: 500ms }'].map(
      yaml => ask(withSite(snapshot, yaml), '--about', 'clients').state,
    )
    expect(states).toEqual(['OK', 'WARNING'])
  })

  test('an entry with only traffic plans nothing', () => {
    const yaml = `websites: { a.example.com: { traffic: off } }
services: { "192.0.2.10:80": { traffic: off }, "192.0.2.10:81": { traffic: off, check: tcp }, "192.0.2.10:82": {} }`
    const { websites, services } = readSite(yaml, 'site.yaml')
    expect([websites, Object.keys(services)]).toEqual([undefined, ['192.0.2.10:81', '192.0.2.10:82']])
  })

  test('names an entry without an effect, unless a director is silent', () => {
    const yaml =
      'websites: { shpo.example.com: { traffic: off } }\nservices: { "192.0.2.10:88": { traffic: off } }'
    expect(place(yaml).notes.slice(0, 2)).toEqual([
      'websites: shpo.example.com: traffic has no effect, because no director has this website, did you mean shop.example.com?',
      'services: 192.0.2.10:88: traffic has no effect, because this service is unknown, did you mean 192.0.2.10:80?',
    ])
    expect(place(yaml, { ...calm, views: calm.views.slice(1) }).notes).toEqual([])
  })
})

describe('the numbers', () => {
  test('connections have neither failures nor a time', () => {
    const pool = makePool('', [], [{ traffic: [makeTraffic({ share: 0.5 }, 'connections')] }])
    expect(measureTraffic(pool)).toEqual({ unit: 'connection', count: 1_200, seconds: 60, perSecond: 20 })
  })

  test('a pool has neither a rate nor a share if a server has no source', () => {
    const rates = measureTraffic(makePool('', [], [{ traffic: [makeTraffic({ share: 0.5 })] }, {}]))
    expect([rates?.failed, rates?.failedShare, rates?.perSecond]).toEqual([600, undefined, undefined])
  })

  test('are in the picture, which keeps its width', () => {
    expect(show(calm)).toMatch(/shop\.example\.com +shop: 2 up +40 req\/s, 4 ms\n/)
    const picture: string = show(oneFails).split('\nclients\n')[1] ?? ''
    expect(picture).toMatch(/app2 +fails +20 req\/s, 100 % failed, 4 ms +<== CRITICAL/)
    expect(picture).toContain('2 up, but 1 fails')
    expect(picture.split('\n').filter(({ length }) => length > 80)).toEqual([])
    expect(show(snapshotWithTraffic({ ms: 4_000 }))).toMatch(/app2 +slow +20 req\/s, 4 s /)
  })

  test('come from the real servers of IPVS, and a shared log counts once', () => {
    const views = ['r1', 'r2'].map((host, at) => ({
      host,
      served: [{ keys: ['192.0.2.10:80', '192.0.2.10:443'], traffic: [makeTraffic({ share: at })] }],
    }))
    const snapshot: Snapshot = { ...measured, views: [...measured.views, ...views] }
    expect(show(snapshot)).toMatch(/r2 .* fails .*100 % failed.*<== CRITICAL/)
    expect(show(snapshot)).not.toContain('╔')
    expect(ask(snapshot).output).toContain('request_rate=40;')
  })

  test('are listed with -v', () => {
    expect(show(oneFails, true)).toContain(`
  pool shop: 2,400 requests in the last minute, 1,200 failed, 4 ms
    app1: 1,200 requests in the last minute, none failed, 4 ms
    app2: 1,200 requests in the last minute, 1,200 failed, 4 ms
`)
  })

  test('are on the page, and in JSON', () => {
    expect(renderClusters(oneFails)).toMatch(
      /app2<\/b> <span>fails<\/span><small class="rates">20 req\/s, 100 % failed/,
    )
    const { traffic, picture } = JSON.parse(renderStatusJson(makeStatus(oneFails)))
    expect(traffic.requests).toMatchObject({ perSecond: 80, failed: 1_200, failedShare: 0.25 })
    expect(picture.services[0].websites[0].traffic).toMatchObject({ perSecond: 40, failedShare: 0.5, ms: 4 })
  })

  test('are in the perfdata, and U if they are unknown', () => {
    expect(ask(oneFails, '--about', 'clients').output).toContain(
      'request_rate=80;;;0 failed_requests=25%;;;0;100 request_time=0.004s;;;0 connection_rate=U;;;0',
    )
  })

  test('are in the metrics, but not for the standby', () => {
    const lines: string[] = renderMetrics(oneFails).split('\n')
    const select = (name: string): string[] => lines.filter(line => line.startsWith(`${name}{`))
    expect(select('lvs_pool_server_failed_requests_ratio').find(line => line.includes('app2'))).toMatch(/ 1$/)
    expect(select('lvs_website_requests_per_second')[0]).toMatch(/website="shop.example.com"\} 40$/)
    expect(select('lvs_pool_requests_per_second').filter(line => line.includes('host="d2"'))).toEqual([])
  })

  test('a short burst does not change the series of the alerts', () => {
    const burst: Snapshot = snapshotWithTraffic({ share: 1, harmed: 3 })
    const readStates = (snapshot: Snapshot): string[] =>
      renderMetrics(snapshot).match(
        /(?<=^lvs_(?:cluster_clients|cluster_redundancy|service)_state\{.*\} )\d/gm,
      ) ?? []
    expect(makeCluster(burst).problems.map(({ rule }) => rule)).toContain('requests-failing')
    expect(readStates(burst)).toEqual(readStates(calm))
    expect(readStates(oneFails)[0]).toBe('2')
  })
})

test('a failover does not cure the clients of an outlier, but its death does', () => {
  const safe = listForecasts(makeCluster(oneFails)).filter(({ state }) => state === 'OK')
  expect(safe.map(({ condition }) => condition)).toEqual(['app2 dies'])
})
