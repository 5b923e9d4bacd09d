import type { ClusterOptions } from '#load/options/options.ts'

/** The perfdata labels of check_lvs_cluster. */
export function listClusterLabels(options: ClusterOptions): string[] {
  const { agent, standby, alarm, certificates, about, configuration } = options
  if (agent || standby || alarm !== undefined || certificates === 'only') return []
  const traffic = ['request_rate', 'failed_requests', 'request_time', 'connection_rate']
  return ['faults', 'alarms', ...(about === 'redundancy' || configuration ? [] : traffic)]
}

/** The perfdata labels of check_lvs_failover. */
export function listFailoverLabels(): string[] {
  return ['weaknesses', 'failures', 'unsafe', 'unknown', 'longest_gap']
}
