/** A cluster as series for Prometheus. Prometheus sets the label `instance` itself, so no series has it. */

import { listSamples } from '../../../core/prometheus.ts'
import { exitCodes } from '../../../core/state.ts'
import { shorten } from '../../../core/text.ts'
import type { Cluster } from '../../model/cluster.ts'
import type { TrackerState } from '../../wire/answer.ts'
import { type Measurements, measureCluster } from '../measurements.ts'
import { askAboutClients } from '../pager/questions.ts'
import { findVerdicts } from '../pager/verdicts.ts'
import type { Story } from '../story.ts'
import { type ClusterSample, listKnown, roleNumbers } from './families.ts'
import { listIpvsSamples } from './ipvs.ts'

/** keepalived only acts after `fall` failures. */
const isTrackerUp: Readonly<Record<TrackerState['state'], boolean | undefined>> = {
  succeeds: true,
  'begins to fail': true,
  hangs: false,
  fails: false,
  'not run': false,
  unknown: undefined,
}

export function listClusterSamples(story: Story): ClusterSample[] {
  const { cluster } = story
  const measurements = measureCluster(cluster)
  const samples = [
    ...listVerdictSamples(story),
    ...listVrrpSamples(cluster, measurements),
    ...listServiceSamples(story),
    ...listIpvsSamples(cluster, measurements),
    ...cluster.results.flatMap(report => {
      const { host, check, target, protocol } = report
      return listSamples(report, { host, check, target, ...(protocol && { protocol }) })
    }),
  ]
  return samples.map(each => ({ ...each, labels: { cluster: cluster.name, ...each.labels } }))
}

function listVerdictSamples(story: Story): ClusterSample[] {
  const { began, ended, planned, failure } = story.cluster
  const { clients, reserve, causes } = findVerdicts(story)
  const weaknesses = new Set(causes).difference(new Set(story.causes))
  return [
    ...listKnown(
      {},
      {
        lvs_cluster_state: exitCodes[story.state],
        lvs_cluster_clients_state: exitCodes[clients.state],
        lvs_cluster_redundancy_state: exitCodes[reserve.state],
        lvs_cluster_last_run_timestamp_seconds: ended / 1000,
        lvs_cluster_run_duration_seconds: (ended - began) / 1000,
      },
    ),
    ...Object.entries({ clients, redundancy: reserve }).flatMap(([question, { title, isQualified }]) =>
      listKnown({ question, verdict: title, qualified: `${isQualified}` }, { lvs_cluster_verdict_info: 1 }),
    ),
    ...story.causes.flatMap(({ alike, state }) =>
      alike.flatMap(({ host, rule }) => listKnown({ host, rule }, { lvs_cluster_cause: exitCodes[state] })),
    ),
    ...[...weaknesses].flatMap(({ cause: { rule }, about: { host = '' } }) =>
      listKnown({ host, rule }, { lvs_cluster_weakness_info: 1 }),
    ),
    ...planned.flatMap(host => listKnown({ host }, { lvs_cluster_maintenance_info: 1 })),
    ...(failure ? listKnown({ error: shorten(failure.text, 300) }, { lvs_cluster_error_info: 1 }) : []),
  ]
}

function listVrrpSamples({ directors }: Cluster, { takeovers }: Measurements): ClusterSample[] {
  const all = directors.flatMap(({ name: host, instances }) =>
    instances.or([]).map(each => ({ host, ...each })),
  )
  const ofDirectors = all.flatMap(({ host, name, role, standing }) => {
    const { priority, effectivePriority, trackers = [] } = standing ?? {}
    const labels = { host, vrrp_instance: name }
    return [
      ...listKnown(labels, {
        lvs_vrrp_role: role === 'unknown' ? undefined : roleNumbers[role],
        lvs_vrrp_priority: priority,
        lvs_vrrp_effective_priority: effectivePriority,
      }),
      ...trackers.flatMap(({ kind, name: tracker, state }) =>
        listKnown({ ...labels, kind, tracker }, { lvs_vrrp_tracker_up: isTrackerUp[state] }),
      ),
    ]
  })
  // A time that moves would look like a new failover in each run.
  const exact = takeovers.filter(({ isEstimate }) => !isEstimate)
  return [
    ...ofDirectors,
    ...exact.flatMap(({ instance, time, kind }) => {
      const seconds = Math.round(time / 1000)
      return listKnown(
        { vrrp_instance: instance },
        {
          lvs_vrrp_last_failover_timestamp_seconds: kind === 'failover' ? seconds : undefined,
          lvs_vrrp_master_since_timestamp_seconds: seconds,
        },
      )
    }),
  ]
}

function listServiceSamples(story: Story): ClusterSample[] {
  const { levels } = askAboutClients(story)
  return story.cluster.services.flatMap(each => {
    const { key: service, vip = '', port = '', scheduler = '', responseSeconds, certificateEnd, test } = each
    const state = levels.get(service) ?? (test === 'asked' ? 'OK' : undefined)
    return [
      ...listKnown({ service, vip, port: `${port}`, scheduler }, { lvs_service_info: 1 }),
      ...listKnown(
        { service },
        {
          lvs_service_state: state && exitCodes[state],
          lvs_service_response_time_seconds: responseSeconds && Number(responseSeconds.toFixed(6)),
          lvs_service_certificate_expiry_timestamp_seconds: certificateEnd && certificateEnd / 1000,
        },
      ),
    ]
  })
}
