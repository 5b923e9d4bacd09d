/** Recognizes the traces that a past incident has left in the log of keepalived, so that they cause no second alarm. */

import type { Cluster } from '#model/cluster.ts'
import { listRootDisturbances } from '#model/evaluate/flapping.ts'
import type { Fault } from '#model/fault.ts'
import { isExplained, isTrace } from '#model/occurrences/incidents.ts'
import { type Problem, problemsOf } from '#model/problem.ts'

/** The number of VRRP disturbances that the rule flapping accepts with its default threshold. Each changes the roles twice. */
const usualDisruptions: number = 2

/** True if the fault consists only of log lines and role changes that belong to an earlier incident. */
export function belongsToEarlierIncident(fault: Fault, cluster: Cluster): boolean {
  return problemsOf(fault).every(problem => isTrace(problem) && hasIncident(problem, cluster))
}

/**
 * True if a saved incident or downtime explains the log entry of this problem, which is `seconds` old.
 * For flapping, it must explain at least one disturbance, and the others must be too few for an alarm.
 */
function hasIncident({ rule, host, values: { seconds, instance } }: Problem, cluster: Cluster): boolean {
  if (rule !== 'flapping') return seconds !== undefined && isExplained(host, seconds, cluster)
  const disruptions = listRootDisturbances(host, `${instance}`, cluster)
  const { length } = disruptions.filter(
    disruption => !isExplained(disruption.host, disruption.seconds, cluster),
  )
  return length < disruptions.length && length <= usualDisruptions
}
