import { expect, test } from 'vitest'
import { makeCluster } from '../../lib/cluster/model/cluster.ts'
import type { Snapshot } from '../../lib/cluster/wire/snapshot.ts'
import { healthy, reportOf } from './support.ts'

const key = 'TCP 192.0.2.10:80'

/** The test request through the VIP is refused. `answers` are the results of the direct requests. */
function refuse(scheduler: string, ...answers: boolean[]): Snapshot {
  const services = healthy.layout.services.map(each => (each.key === key ? { ...each, scheduler } : each))
  const { servers = [] } = services.find(each => each.key === key) ?? {}
  const report = reportOf(
    { host: '192.0.2.10', check: 'check_vip_service', port: 80 },
    'connections-failed',
    'refused',
    {
      clients: 'all fail',
      about: { services: [key] },
      values: { reason: 'refused', symptom: 'connection refused', connections: 3 },
    },
  )
  const direct = servers.map(({ address }, at) => ({ address, answers: answers[at] ?? true }))
  const others = healthy.reports.filter(({ check, port }) => check !== 'check_vip_service' || port !== 80)
  return {
    ...healthy,
    layout: { ...healthy.layout, services },
    reports: [...others, { ...report, observed: { requests: [{ answers: false, servers: direct }] } }],
  }
}

test.each([
  ['sh', [false], 'some fail'],
  ['mh', [false], 'some fail'],
  ['rr', [false], 'all fail'],
  ['sh', [false, false, false, false], 'all fail'],
])('with %s and the direct results %j, a refused test request means: %s', (scheduler, answers, clients) => {
  expect(makeCluster(refuse(scheduler, ...answers)).faults[0]).toMatchObject({ state: 'CRITICAL', clients })
})

test('the RECOVERY waits for the regular clients, although the test request only speaks for one server', () => {
  const snapshot: Snapshot = refuse('sh', false)
  const rates = [{ service: key, unit: 'connection' as const, steady: 5, time: snapshot.ended - 60_000 }]
  const { occurrences } = makeCluster({ ...snapshot, occurrences: { list: [], rates } })
  expect(occurrences.flatMap(({ silence }) => silence?.outageEnd ?? [])).toEqual([snapshot.ended])
})
