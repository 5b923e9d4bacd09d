import { describeFamilies, type Labels, type Sample, stateNumbers } from '@lvs/plugin/runner'
import type { Rates } from '../rates.ts'

export const roleNumbers = { stopped: 0, BACKUP: 1, MASTER: 2, FAULT: 3 } as const

/** The metrics of `lvs-checks status`, with their help texts. */
export const families = {
  lvs_cluster_state: `State of the whole cluster: ${stateNumbers}.`,
  lvs_cluster_clients_state: `Do clients get their service? ${stateNumbers}.`,
  lvs_cluster_redundancy_state:
    'Is anything broken that does not affect clients yet? 0 nothing, 1 a fault or a failover risk, 3 unknown.',
  lvs_cluster_verdict_info:
    'The verdict of Clients or Redundancy in words. A qualified verdict does not alarm, but is not confirmed either.',
  lvs_cluster_cause: `A cause that lvs-checks status has found, with its state: ${stateNumbers}.`,
  lvs_cluster_weakness_info: 'A reason why the next single failure would affect clients.',
  lvs_cluster_maintenance_info: 'A host in maintenance.',
  lvs_cluster_error_info: 'The reason why the cluster was not checked.',
  lvs_cluster_last_run_timestamp_seconds: 'When the checks ended.',
  lvs_cluster_run_duration_seconds: 'Time that all checks together took.',
  lvs_cluster_omitted_real_servers: 'Real servers of a large cluster that have no series of their own.',
  ...makeRateFamilies('cluster', 'the whole cluster'),

  lvs_vrrp_role: 'Role of a director in an instance: 0 keepalived is stopped, 1 BACKUP, 2 MASTER, 3 FAULT.',
  lvs_vrrp_priority: 'Configured priority of an instance.',
  lvs_vrrp_effective_priority: 'Priority of an instance with the weights of its trackers.',
  lvs_vrrp_tracker_up: '1 if a tracked script, process or file succeeds. 0 if it fails, hangs or cannot run.',
  lvs_vrrp_last_failover_timestamp_seconds: 'When the MASTER took over from another director.',
  lvs_vrrp_master_since_timestamp_seconds: 'Since when the log shows the same MASTER.',

  lvs_service_info: 'A service of the cluster.',
  lvs_service_state: `Do clients get this service? ${stateNumbers}.`,
  lvs_service_response_time_seconds: 'Time of a request through the VIP.',
  lvs_service_certificate_expiry_timestamp_seconds: 'When the first certificate of the chain expires.',
  lvs_certificate_state: `A certificate on a host, or at the VIP, compared with the thresholds of its service: ${stateNumbers}.`,
  lvs_certificate_expiry_timestamp_seconds: 'When this certificate or one of its issuers expires.',

  lvs_website_up:
    '1 if each pool of a website has a server for its clients on this director. Absent if that is unknown.',
  lvs_website_pool_info: 'A pool to which a website leads.',
  ...makeRateFamilies('website', 'a website'),
  lvs_pool_up: '1 if a pool has a server for its clients. Absent if that is unknown.',
  lvs_pool_servers: 'Number of servers in a pool, with its backups.',
  lvs_pool_servers_up: 'Number of servers in a pool that get new clients, and are alive.',
  lvs_pool_leaders: 'Number of leaders in a pool for writers. It should be 1.',
  ...makeRateFamilies('pool', 'a pool'),
  lvs_pool_server_in_use: '1 if the balancer sends new clients to a server. Absent if that is unknown.',
  lvs_pool_server_alive:
    '1 if a server answers as it should, also as a follower or a backup. Absent if that is unknown.',
  ...makeRateFamilies('pool_server', 'a server'),

  lvs_virtual_server_active: '1 if this director has the VIP, so that it gets the clients.',
  lvs_virtual_server_real_servers: 'Number of real servers, without the sorry server.',
  lvs_virtual_server_real_servers_up: 'Number of real servers that get new connections.',
  lvs_virtual_server_sorry_server_active: '1 if the sorry server gets new connections.',
  lvs_virtual_server_active_connections: 'Established connections of a virtual server.',
  lvs_virtual_server_connections_total: 'Connections that a virtual server has scheduled.',
  lvs_virtual_server_incoming_packets_total: 'Packets from clients.',
  lvs_virtual_server_outgoing_packets_total: 'Packets to clients. With DR and TUN, they bypass the director.',
  lvs_virtual_server_incoming_bytes_total: 'Bytes from clients.',
  lvs_virtual_server_outgoing_bytes_total: 'Bytes to clients. With DR and TUN, they bypass the director.',

  lvs_real_server_up:
    '1 if a real server gets new connections: it is in the table, with a weight above 0. Also for a backend that is up.',
  lvs_real_server_weight: 'Weight of a real server in the table.',
  lvs_real_server_configured_weight: 'Weight of a real server in keepalived.conf.',
  lvs_real_server_active_connections: 'Established connections of a real server.',
  lvs_real_server_inactive_connections:
    'Its other entries in the table of connections, such as those of UDP.',
  lvs_real_server_connections_total: 'Connections that a real server has received.',
  ...describeFamilies('lvs_check'),
} as const

export type ClusterSample = Sample<keyof typeof families>

/** Returns one sample for each value that is known. */
export function listKnown(
  labels: Labels,
  values: Readonly<Partial<Record<ClusterSample['name'], number | boolean | undefined>>>,
): ClusterSample[] {
  return Object.entries(values).flatMap(([name, value]) =>
    value === undefined ? [] : { name: name as ClusterSample['name'], labels, value: Number(value) },
  )
}

export function listRateSamples(
  subject: 'cluster' | 'website' | 'pool' | 'pool_server',
  labels: Labels,
  rates: Rates | undefined,
): ClusterSample[] {
  if (rates === undefined) return []
  const { unit, perSecond, failedShare, ms } = rates
  return listKnown(labels, {
    [`lvs_${subject}_${unit}s_per_second`]: perSecond,
    [`lvs_${subject}_failed_requests_ratio`]: failedShare,
    [`lvs_${subject}_request_time_seconds`]: ms && Number((ms / 1000).toFixed(6)),
  })
}

type RateName<Subject extends string> =
  `lvs_${Subject}_${'requests_per_second' | 'failed_requests_ratio' | 'request_time_seconds' | 'connections_per_second'}`

/** The names and help texts of the samples of `listRateSamples`. */
function makeRateFamilies<Subject extends string>(
  subject: Subject,
  target: string,
): Record<RateName<Subject>, string> {
  return {
    [`lvs_${subject}_requests_per_second`]: `Requests of real clients to ${target}, in about the last minute.`,
    [`lvs_${subject}_failed_requests_ratio`]:
      'Share of these requests that have failed. Absent without a request.',
    [`lvs_${subject}_request_time_seconds`]:
      'Usual time of these requests: the median from a log, or the mean from counters.',
    [`lvs_${subject}_connections_per_second`]: `New connections to ${target}, if no source shows their requests.`,
  } as Record<RateName<Subject>, string>
}
