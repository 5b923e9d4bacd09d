/** A cluster as series for Prometheus. Prometheus sets the label `instance` itself, so no series has it. */

import { listSamples } from '../../../core/prometheus.ts'
import { exitCodes } from '../../../core/state.ts'
import { shorten } from '../../../core/text.ts'
import { Clients } from '../../diagnose/clients.ts'
import type { Diagnosis } from '../../diagnose/diagnose.ts'
import type { Look } from '../../wire/look.ts'
import { type MeasuredTracker, type Measurements, measureCluster } from '../measurements.ts'
import { askAboutClients } from '../pager/questions.ts'
import { findVerdicts } from '../pager/verdicts.ts'
import { type ClusterSample, listKnown, roleNumbers } from './families.ts'
import { listIpvsSamples } from './ipvs.ts'

/** keepalived only acts after `fall` failures. */
const isTrackerUp: Readonly<Record<NonNullable<MeasuredTracker['state']>, boolean>> = {
  succeeds: true,
  'begins to fail': true,
  hangs: false,
  fails: false,
  'not run': false,
}

export function listClusterSamples(facts: Look, diagnosis: Diagnosis): ClusterSample[] {
  const measurements = measureCluster(facts)
  const samples = [
    ...listVerdictSamples(facts, diagnosis),
    ...listVrrpSamples(measurements),
    ...listServiceSamples(facts, diagnosis, measurements),
    ...listIpvsSamples(facts, measurements),
    ...facts.reports.flatMap(report => {
      const { host, check, target, protocol } = report
      return listSamples(report, { host, check, target, ...(protocol && { protocol }) })
    }),
  ]
  return samples.map(each => ({ ...each, labels: { cluster: facts.layout.name, ...each.labels } }))
}

function listVerdictSamples(facts: Look, diagnosis: Diagnosis): ClusterSample[] {
  const { began, ended, planned = [], problem } = facts
  const { clients, reserve, causes } = findVerdicts(facts, diagnosis)
  const weaknesses = new Set(causes).difference(new Set(diagnosis.causes))
  return [
    ...listKnown(
      {},
      {
        lvs_cluster_state: exitCodes[diagnosis.state],
        lvs_cluster_clients_state: exitCodes[clients.state],
        lvs_cluster_redundancy_state: exitCodes[reserve.state],
        lvs_cluster_last_run_timestamp_seconds: ended / 1000,
        lvs_cluster_run_duration_seconds: (ended - began) / 1000,
      },
    ),
    ...Object.entries({ clients, redundancy: reserve }).flatMap(([question, { title, isQualified }]) =>
      listKnown({ question, verdict: title, qualified: `${isQualified}` }, { lvs_cluster_verdict_info: 1 }),
    ),
    ...diagnosis.causes.flatMap(({ alike, state }) =>
      alike.flatMap(({ host, rule }) => listKnown({ host, rule }, { lvs_cluster_cause: exitCodes[state] })),
    ),
    ...[...weaknesses].flatMap(({ cause: { host, rule } }) =>
      listKnown({ host, rule }, { lvs_cluster_weakness_info: 1 }),
    ),
    ...planned.flatMap(host => listKnown({ host }, { lvs_cluster_maintenance_info: 1 })),
    ...(problem ? listKnown({ error: shorten(problem.text, 300) }, { lvs_cluster_error_info: 1 }) : []),
  ]
}

function listVrrpSamples({ instances, takeovers }: Measurements): ClusterSample[] {
  const ofDirectors = instances.flatMap(({ host, name, role, priority, effectivePriority, trackers }) => {
    const labels = { host, vrrp_instance: name }
    return [
      ...listKnown(labels, {
        lvs_vrrp_role: role && roleNumbers[role],
        lvs_vrrp_priority: priority,
        lvs_vrrp_effective_priority: effectivePriority,
      }),
      ...trackers.flatMap(({ kind, name: tracker, state }) =>
        listKnown({ ...labels, kind, tracker }, { lvs_vrrp_tracker_up: state && isTrackerUp[state] }),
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

function listServiceSamples(facts: Look, diagnosis: Diagnosis, { services }: Measurements): ClusterSample[] {
  const { levels } = askAboutClients(facts, diagnosis)
  const { asked } = new Clients(facts, diagnosis.graph)
  const measured = new Map(services.map(each => [each.key, each]))
  return facts.layout.services.flatMap(each => {
    const { key: service, vip = '', port = '', scheduler = '' } = each
    const { responseSeconds, certificateEnd } = measured.get(service) ?? {}
    const state = levels.get(service) ?? (asked.has(each) ? 'OK' : undefined)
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
