/**
 * Converts a cluster into series for Prometheus. Prometheus sets the label `instance` itself, so no series has it.
 * `listKnown` writes no series for an undefined value. `.or(x)` reads an observed value, and gives x if it is unknown.
 */

import { splitAddress } from '@lvs/balancers/pools'
import { formatEndpoint } from '@lvs/host/addresses'
import { exitCodes } from '@lvs/plugin'
import { listSamples } from '@lvs/plugin/runner'
import { shorten } from '@lvs/plugin/text'
import { type Cluster, withoutBriefFailures } from '#model/cluster.ts'
import { findRole } from '#model/hosts.ts'
import type { TrackerState } from '#wire/answer.ts'
import { rateCertificates } from '../certificates.ts'
import { listTables, type ServerMeasurement, type ServiceTable } from '../measurements.ts'
import { identifyCause } from '../notifications/causes.ts'
import { reportClientAlarms } from '../notifications/client-alarms.ts'
import { findVerdicts } from '../notifications/verdicts.ts'
import { measureCluster } from '../rates.ts'
import { type Summary, summarizeCluster } from '../summary.ts'
import { listTakeovers } from '../takeovers.ts'
import { type ClusterSample, listKnown, listRateSamples, roleNumbers } from './families.ts'
import { listTreeSamples } from './trees.ts'

/** Whether each state of a tracker counts as up. keepalived only acts after `fall` failures. */
const isTrackerUp: Readonly<Record<TrackerState['state'], boolean | undefined>> = {
  succeeds: true,
  'begins to fail': true,
  hangs: false,
  fails: false,
  'not run': false,
  unknown: undefined,
}

/** Returns all series of a cluster, each with the label `cluster`. */
export function listClusterSamples(summary: Summary): ClusterSample[] {
  const { cluster } = summary
  const lasting: Cluster = withoutBriefFailures(cluster)
  // The states for alerts omit brief failures: a short burst stays in the logs for longer than a Prometheus alert waits.
  // Without such failures, `lasting` is the same object.
  const forAlerts: Summary = lasting === cluster ? summary : summarizeCluster(lasting)
  const samples = [
    ...listVerdictSamples(summary, forAlerts),
    ...Object.values(measureCluster(cluster)).flatMap(rates => listRateSamples('cluster', {}, rates)),
    ...listVrrpSamples(cluster),
    ...listServiceSamples(forAlerts),
    ...rateCertificates(cluster).flatMap(({ service, host = '', website, state, chain }) =>
      listKnown(
        { service, host, ...(website && { website }) },
        {
          lvs_certificate_state: exitCodes[state],
          lvs_certificate_expiry_timestamp_seconds: chain.end / 1000,
        },
      ),
    ),
    ...listIpvsSamples(cluster),
    ...listTreeSamples(cluster),
    ...cluster.results.flatMap(report => {
      const { host, check, target, protocol } = report
      return listSamples('lvs_check', report, { host, check, target, ...(protocol && { protocol }) })
    }),
  ]
  return samples.map(sample => ({ ...sample, labels: { cluster: cluster.name, ...sample.labels } }))
}

function listVerdictSamples(summary: Summary, forAlerts: Summary): ClusterSample[] {
  const { began, ended, planned, failure } = summary.cluster
  const { clients, reserve: redundancy, causes } = findVerdicts(forAlerts)
  // The causes of the verdicts are the faults and the failover risks.
  const risks = new Set(causes).difference(new Set(forAlerts.causes))
  return [
    ...listKnown(
      {},
      {
        lvs_cluster_state: exitCodes[summary.state],
        lvs_cluster_clients_state: exitCodes[clients.state],
        lvs_cluster_redundancy_state: exitCodes[redundancy.state],
        lvs_cluster_last_run_timestamp_seconds: ended / 1000,
        lvs_cluster_run_duration_seconds: (ended - began) / 1000,
      },
    ),
    ...Object.entries({ clients, redundancy }).flatMap(([question, { title, isQualified }]) =>
      listKnown({ question, verdict: title, qualified: `${isQualified}` }, { lvs_cluster_verdict_info: 1 }),
    ),
    ...summary.causes.flatMap(({ alike, state }) =>
      alike.flatMap(({ host, rule }) => listKnown({ host, rule }, { lvs_cluster_cause: exitCodes[state] })),
    ),
    ...[...risks]
      .map(identifyCause)
      .flatMap(({ rule, about: { host = '' } }) =>
        listKnown({ host, rule }, { lvs_cluster_weakness_info: 1 }),
      ),
    ...planned.flatMap(host => listKnown({ host }, { lvs_cluster_maintenance_info: 1 })),
    ...(failure ? listKnown({ error: shorten(failure.text, 300) }, { lvs_cluster_error_info: 1 }) : []),
  ]
}

function listVrrpSamples(cluster: Cluster): ClusterSample[] {
  const all = cluster.directors.flatMap(({ name: host, instances }) =>
    instances.or([]).map(instance => ({ host, ...instance, role: findRole(instance) })),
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
  // Omit estimated times: they differ from run to run, and each would look like a new failover.
  const exact = listTakeovers(cluster).filter(({ isEstimate }) => !isEstimate)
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

function listServiceSamples(summary: Summary): ClusterSample[] {
  const { levels } = reportClientAlarms(summary)
  return summary.cluster.services.flatMap(each => {
    const { key: service, vip = '', port = '', scheduler = '', responseSeconds, certificateEnd, test } = each
    // A service without an alarm is only OK if it got a test request (`asked`). Otherwise it has no state.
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

/** A real server of one virtual server on one director. It has up to six series. */
interface Entry {
  readonly table: ServiceTable
  readonly server: ServerMeasurement
}

const maxEntries = 5_000

/** Returns the series of the virtual and real servers on each director. The backends of a proxy count as real servers. */
export function listIpvsSamples(cluster: Cluster): ClusterSample[] {
  const withKnownRoles = new Set(
    cluster.directors.flatMap(({ name, instances }) => (instances.or(undefined) === undefined ? [] : name)),
  )
  const tables: ServiceTable[] = listTables(cluster)
  // A sorry server that waits outside the table is not down.
  const entries = tables.flatMap(table =>
    table.servers.flatMap(server => (server.isSorry && !server.isUp ? [] : { table, server })),
  )
  const chosen = chooseEntries(entries)
  const omitted = entries.length - chosen.length
  return [
    ...tables.flatMap(table => listTableSamples(table, withKnownRoles.has(table.director))),
    ...chosen.flatMap(listServerSamples),
    ...listKnown({}, { lvs_cluster_omitted_real_servers: tables.length > 0 ? omitted : undefined }),
  ]
}

/** Limits the number of series. A large cluster first loses the entries of its standbys, then the servers that are up. */
function chooseEntries(all: readonly Entry[]): readonly Entry[] {
  if (all.length <= maxEntries) return all
  const active = all.filter(({ table }) => table.isActive)
  if (active.length <= maxEntries) return active
  return active.filter(({ server }) => !server.isUp).slice(0, maxEntries)
}

function listTableSamples(table: ServiceTable, isRoleKnown: boolean): ClusterSample[] {
  const { director: host, service, isActive, forwarded, servers } = table
  const real = servers.filter(({ isSorry }) => !isSorry)
  const established = servers.flatMap(({ connections }) => connections ?? [])
  return listKnown(
    { host, service },
    {
      lvs_virtual_server_active: isRoleKnown ? isActive : undefined,
      lvs_virtual_server_real_servers: real.length,
      lvs_virtual_server_real_servers_up: real.filter(({ isUp }) => isUp).length,
      lvs_virtual_server_sorry_server_active: table.isSorryActive,
      lvs_virtual_server_active_connections:
        established.length === 0 ? undefined : established.reduce((sum, each) => sum + each),
      lvs_virtual_server_connections_total: forwarded?.connections,
      lvs_virtual_server_incoming_packets_total: forwarded?.packetsIn,
      lvs_virtual_server_outgoing_packets_total: forwarded?.packetsOut,
      lvs_virtual_server_incoming_bytes_total: forwarded?.bytesIn,
      lvs_virtual_server_outgoing_bytes_total: forwarded?.bytesOut,
    },
  )
}

function listServerSamples({ table: { director: host, service }, server }: Entry): ClusterSample[] {
  const { name, entries, connections } = server
  const { host: address = server.address, port = 0 } = splitAddress(server.address)
  // `entries` are all connection entries of the server, and `connections` the established ones.
  const isCounted = entries !== undefined && connections !== undefined
  return listKnown(
    { host, service, real_server: name, address: formatEndpoint(address, port) },
    {
      lvs_real_server_up: server.isUp,
      lvs_real_server_weight: server.weight,
      lvs_real_server_configured_weight: server.configuredWeight,
      lvs_real_server_active_connections: connections,
      lvs_real_server_inactive_connections: isCounted ? entries - connections : undefined,
      lvs_real_server_connections_total: server.total,
    },
  )
}
