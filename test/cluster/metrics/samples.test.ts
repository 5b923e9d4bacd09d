import { describe, expect, test } from 'vitest'
import { makeCluster } from '../../../lib/cluster/model/cluster.ts'
import { listIpvsSamples } from '../../../lib/cluster/report/metrics/samples.ts'
import { listTakeovers } from '../../../lib/cluster/report/takeovers.ts'
import type { VirtualService } from '../../../lib/cluster/wire/layout.ts'
import type { Report } from '../../../lib/cluster/wire/report.ts'
import type { Snapshot } from '../../../lib/cluster/wire/snapshot.ts'
import { readWallScene } from '../../lab/wall/wall.ts'
import { healthy, recorded, withFacts } from '../support.ts'
import { addMeasurements, measured, planned, renderMetrics, tookOver, unreadable } from './scenes.ts'

/** The values of a metric, in the series that contain all these texts. */
function read(text: string, name: string, ...parts: readonly string[]): number[] {
  return text
    .split('\n')
    .filter(line => line.startsWith(`${name}{`) && parts.every(part => line.includes(part)))
    .map(line => Number(line.slice(line.lastIndexOf(' '))))
}

const web = '"TCP 192.0.2.10:80"'
const all = renderMetrics(measured)

test.each([
  'lvs_vrrp_role{cluster="shop",host="d1",vrrp_instance="VI_WEB"} 2',
  'lvs_vrrp_role{cluster="shop",host="d2",vrrp_instance="VI_WEB"} 1',
  'lvs_vrrp_priority{cluster="shop",host="d2",vrrp_instance="VI_WEB"} 100',
  'lvs_vrrp_effective_priority{cluster="shop",host="d2",vrrp_instance="VI_WEB"} 110',
  'lvs_vrrp_tracker_up{cluster="shop",host="d1",vrrp_instance="VI_WEB",kind="script",tracker="chk_shop"} 1',
  `lvs_vrrp_last_failover_timestamp_seconds{cluster="shop",vrrp_instance="VI_WEB"} ${tookOver / 1000}`,
  `lvs_service_info{cluster="shop",service=${web},vip="192.0.2.10",port="80",scheduler="rr"} 1`,
  `lvs_virtual_server_active{cluster="shop",host="d2",service=${web}} 0`,
  `lvs_virtual_server_active_connections{cluster="shop",host="d1",service=${web}} 12`,
  `lvs_virtual_server_incoming_bytes_total{cluster="shop",host="d1",service=${web}} 56000`,
  `lvs_real_server_inactive_connections{cluster="shop",host="d1",service=${web},real_server="r1",address="192.0.2.21:80"} 4`,
  '# TYPE lvs_real_server_connections_total counter',
])('%s', line => {
  expect(all.split('\n')).toContain(line)
})

test('an older agent has roles and weights, but no series with made-up values', () => {
  const views = healthy.views.map(({ host, table, instances }) => ({
    host,
    table,
    instances: instances?.map(({ name, role, held, notHeld }) => ({ name, role, held, notHeld })),
  }))
  const text = renderMetrics({ ...healthy, views, sources: undefined })
  expect(read(text, 'lvs_real_server_weight', 'host="d1"', '192.0.2.10:8080')).toEqual([3, 3])
  expect(read(text, 'lvs_cluster_redundancy_state')).toEqual([0])
  expect(text).not.toMatch(/^lvs_(?:\w+_(?:connections|priority|packets_total)|vrrp_(?:tracker|last)\w+)\{/m)
})

test('in the lab, the time of the last failover moves with each failover, and only then', () => {
  const { healthy: start, serverDown, failedOver, back } = readWallScene()
  const texts = [start, serverDown, failedOver, back].map(facts => renderMetrics(facts))
  const list = (name: string) =>
    texts.flatMap(text => read(text, `lvs_vrrp_${name}_timestamp_seconds`)[0] ?? [])
  const [began = 0, same, first = 0, second = 0] = list('master_since')
  expect([same, began < first, first < second]).toEqual([began, true, true])
  expect(list('last_failover')).toEqual([first, second])
})

test('a failover that only the former MASTER reports has no exact time', () => {
  const past = { upsets: [], idle: { seconds: 60, isExact: true } }
  const views = healthy.views.map(view => ({
    ...view,
    instances: view.instances?.map(each => ({ ...each, past: view.host === 'd2' ? past : undefined })),
  }))
  expect(listTakeovers(makeCluster({ ...healthy, views }))).not.toEqual([])
  expect(renderMetrics({ ...healthy, views })).not.toMatch(/failover_timestamp|master_since/)
})

test('a director that does not answer has no role, and a stopped one has the role 0', () => {
  const silent = { ...healthy, views: healthy.views.filter(({ host }) => host !== 'd2') }
  expect(renderMetrics(silent)).not.toMatch(/^lvs_(?:vrrp|real|virtual)\w+\{.*host="d2"/m)
  expect(read(renderMetrics(planned), 'lvs_vrrp_role', '"VI_WEB"')).toEqual([0, 2])
})

test.each([
  ['begins to fail', [1]],
  ['fails', [0]],
  ['not run', [0]],
  ['unknown', []],
] as const)('a tracker in the state "%s"', (state, values) => {
  const text = renderMetrics(addMeasurements(healthy, state))
  expect(read(text, 'lvs_vrrp_tracker_up', '"d1"', '"VI_WEB"')).toEqual(values)
})

test('in a healthy cluster, everything that is named "up" is 1, although a sorry server waits', () => {
  expect(new Set(read(all, 'lvs_real_server_up'))).toEqual(new Set([1]))
  expect(read(all, 'lvs_virtual_server_sorry_server_active')).toEqual([0, 0])
  const text = renderMetrics(recorded('sorry-server-active'))
  expect(read(text, 'lvs_virtual_server_sorry_server_active')).toEqual([1, 1])
  expect(read(text, 'lvs_virtual_server_real_servers_up', ':8000')).toEqual([0, 0])
})

test('a cluster that was not checked has the reason, and no measurements', () => {
  const text = renderMetrics(unreadable)
  expect(read(text, 'lvs_cluster_clients_state')).toEqual([3])
  expect(read(text, 'lvs_cluster_error_info', 'no such file')).toEqual([1])
  expect(text).not.toMatch(/^lvs_(?!cluster)/m)
})

describe('TCP and UDP on one port', () => {
  const tcp: VirtualService = { key: 'TCP 192.0.2.10:53', vip: '192.0.2.10', port: 53, servers: [] }
  const ask = (value: number, more: Partial<Report> = {}): Report =>
    withFacts({
      ...{ host: '192.0.2.10', port: 53, check: 'check_vip_service', target: '192.0.2.10 53' },
      ...{ state: 'OK', problems: [], metrics: [{ label: 'time', value, unit: 's' }], ...more },
    })
  const render = (...reports: readonly Report[]) =>
    renderMetrics({
      ...healthy,
      layout: { ...healthy.layout, services: [...healthy.layout.services, tcp] },
      reports: [...healthy.reports.filter(({ port }) => port !== 53), ...reports],
    })

  test('have their own series', () => {
    const text = render(ask(0.25), ask(0.5, { protocol: 'UDP' }))
    expect(read(text, 'lvs_service_response_time_seconds', 'TCP 192.0.2.10:53')).toEqual([0.25])
    expect(read(text, 'lvs_service_response_time_seconds', 'UDP 192.0.2.10:53')).toEqual([0.5])
    expect(read(text, 'lvs_check_seconds', '192.0.2.10 53')).toEqual([0.25, 0.5])
  })

  test('a service that was not asked has no state', () => {
    const text = render(ask(0.25))
    expect(read(text, 'lvs_service_state', 'TCP 192.0.2.10:53')).toEqual([0])
    expect(read(text, 'lvs_service_state', 'UDP 192.0.2.10:53')).toEqual([])
  })
})

describe('2,000 real servers, of which one is down', () => {
  const addresses = Array.from({ length: 2_000 }, (_, at) => `2001:db8:2::${at + 1}`)
  const list = (count: number) => {
    const keys = Array.from({ length: count }, (_, at) => `TCP 192.0.2.10:${at + 1}`)
    const servers = addresses.map(address => ({ address, port: 80, method: 'DR', weight: 1 }) as const)
    const services = keys.map(key => ({ key, vip: '192.0.2.10', scheduler: 'rr', servers }))
    const rows = addresses.slice(1).map(address => [address, 80, 'DR', 1, 0] as const)
    const table = keys.map(key => ({ key, scheduler: 'rr', servers: rows }))
    const facts: Snapshot = addMeasurements({
      ...healthy,
      layout: { ...healthy.layout, services },
      views: healthy.views.flatMap(view => (view.table ? { ...view, table } : [])),
    })
    return listIpvsSamples(makeCluster(facts))
  }

  test.each([
    [1, 4_000, 0],
    [2, 4_000, 4_000],
    [10, 10, 39_990],
  ])('in %i services, %i have series and %i do not', (services, shown, omitted) => {
    const samples = Object.groupBy(list(services), ({ name }) => name)
    expect(samples.lvs_real_server_up).toHaveLength(shown)
    expect(samples.lvs_cluster_omitted_real_servers?.[0]?.value).toBe(omitted)
    const down = samples.lvs_real_server_up?.filter(
      ({ value, labels }) => value === 0 && labels.host === 'd1',
    )
    expect(down).toHaveLength(services)
    expect(samples.lvs_virtual_server_real_servers_up?.map(({ value }) => value)).toEqual(
      Array(2 * services).fill(1_999),
    )
  })
})
