/** The recordings of the lab, with what only a privileged agent of today sends. */

import { chooseSource } from '../../../lib/cluster/collect/survey.ts'
import { renderStatusMetrics } from '../../../lib/cluster/commands/status/output/data.ts'
import { makeStatus } from '../../../lib/cluster/commands/status/output/status.ts'
import { undescribed } from '../../../lib/cluster/load/file/directors.ts'
import { emptyLayout } from '../../../lib/cluster/load/plan/layout.ts'
import { makeClusterPlan } from '../../../lib/cluster/load/plan/make-cluster-plan.ts'
import { describeCluster } from '../../../lib/cluster/load/plan/plan-layout.ts'
import type { HostView, Instance, TrackerState } from '../../../lib/cluster/wire/answer.ts'
import { readDescription } from '../../../lib/cluster/wire/description/read.ts'
import type { Snapshot } from '../../../lib/cluster/wire/snapshot.ts'
import { emptySite } from '../../../lib/objects/site/site.ts'
import { withCertificates } from '../certificates.ts'
import { describeConfig } from '../description/support.ts'
import { tracking, vip } from '../lvs-failover/cluster.ts'
import { snapshotOf } from '../model.ts'
import { healthy, recorded } from '../support.ts'
import { snapshotWithTraffic } from './traffic.ts'

export const tookOver: number = 1_700_000_000_000

export function addMeasurements(facts: Snapshot, state: TrackerState['state'] = 'succeeds'): Snapshot {
  const measureInstance = (each: Instance, priority: number): Instance => ({
    ...each,
    standing: {
      priority,
      effectivePriority: priority + 10,
      trackers: [{ kind: 'script', name: 'chk_shop', weight: 10, state }],
    },
    past: { upsets: [], master: each.role === 'MASTER' ? { since: tookOver, kind: 'failover' } : undefined },
  })
  const traffic = { connections: 90, packetsIn: 700, packetsOut: 0, bytesIn: 56_000, bytesOut: 0 }
  const views = facts.views.map(
    (view): HostView => ({
      ...view,
      clock: undefined,
      instances: view.instances?.map(each => measureInstance(each, view.host === 'd1' ? 150 : 100)),
      table: view.table?.map(row => ({
        ...row,
        servers: row.servers.map(([address, port, method, weight]) => [address, port, method, weight, 7]),
      })),
      kernel: view.table && {
        settings: {},
        services: view.table.map(({ key, servers }) => ({ key, open: servers.map(() => 3) })),
      },
      counters: view.table?.map(({ key, servers }) => ({ key, traffic, connections: servers.map(() => 20) })),
    }),
  )
  return { ...facts, views }
}

export const measured: Snapshot = addMeasurements(healthy)

/** d1 is stopped, and somebody has announced that. */
export const planned: Snapshot = { ...recorded('keepalived-stopped'), planned: ['d1'] }

export const unreadable: Snapshot = {
  ...healthy,
  layout: emptyLayout('shop'),
  reports: [],
  views: [],
  problem: { text: 'cannot read shop.yaml: no such file' },
}

const pair = [150, 100].map((priority, at) => {
  const [name, address] = [`d${at + 1}`, `192.0.2.${at + 2}`]
  const answer = readDescription(
    describeConfig(tracking(-20)(priority), { hostName: name, addresses: [address] }),
  )
  return chooseSource({ named: undescribed({ name, address }), answer }, 0)
})

/** Nothing is broken, but the weight of a script is too small. */
export const weak: Snapshot = snapshotOf(pair, {
  layout: describeCluster(makeClusterPlan(pair, emptySite), pair, emptySite),
  reports: [],
  views: [
    { host: 'd1', instances: [{ name: 'WEB', role: 'MASTER', held: [vip], notHeld: [] }] },
    { host: 'd2', instances: [{ name: 'WEB', role: 'BACKUP', held: [], notHeld: [vip] }] },
  ],
})

export const expiring: Snapshot = withCertificates({ vip: 9.5, r1: 9.5, r2: 9.5 })

/** Each pool is for writers. */
function requireLeaders(facts: Snapshot): Snapshot {
  const views = facts.views.map(view => ({
    ...view,
    programs: view.programs?.map(program => ({
      ...program,
      pools: program.pools?.map(pool => ({ ...pool, needs: 'leader' as const })),
    })),
  }))
  return { ...facts, views }
}

export const withRareSeries: readonly Snapshot[] = [
  expiring,
  snapshotWithTraffic({ share: 1 }),
  snapshotWithTraffic({}, {}, 'connections'),
  requireLeaders(snapshotWithTraffic({})),
  planned,
  unreadable,
  weak,
  { ...healthy, reports: healthy.reports.map(each => (each.port ? { ...each, protocol: 'UDP' } : each)) },
]

/** What `lvs-checks status --output prometheus` prints for the cluster under this name, if the run ends at this time. */
export function renderMetrics(facts: Snapshot, name: string = facts.layout.name, ended?: number): string {
  const times = ended === undefined ? {} : { began: ended - 2_000, ended }
  return renderStatusMetrics(makeStatus({ ...facts, ...times, layout: { ...facts.layout, name } }))
}
