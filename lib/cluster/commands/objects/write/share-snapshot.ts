/** Lets the services of a cluster share one snapshot, and adjusts their intervals to that. */

import type { Site } from '@lvs/objects/site'
import type { ClusterPlan, ClusterService } from '#load/plan/cluster-plan.ts'

type CheckPace = Site['check']

/**
 * Lets all services that would query an agent share one snapshot, unless the site file turns `share` off.
 * The service Clients always takes a new one, so nothing delays its alarms. Cluster (`whole`) does too if it runs more often.
 * `questions` are Clients and Redundancy, each with its main service first.
 * The main service of Redundancy only reuses snapshots if shorter intervals can make up for their age.
 */
export function shareSnapshot(plan: ClusterPlan, { check, share, transport }: Site): ClusterPlan {
  const { whole, questions, services, configuration, failover, certificates } = plan
  const paceOf = ({ interval, retry, attempts }: ClusterService): CheckPace => ({
    interval: interval ?? check.interval,
    retry: retry ?? check.retry,
    attempts: attempts ?? check.attempts,
  })
  const [clients] = questions[0]?.services ?? []
  if (!share || whole === undefined || clients === undefined) return plan
  const snapshotSeconds: number = Math.min(paceOf(clients).interval, check.interval)
  // The maximum age is a sixth above the period, because the next snapshot may begin a little late, and takes some seconds.
  const seconds: number = Math.ceil((snapshotSeconds * 7) / 6)
  const reuseSnapshot = (service: ClusterService): ClusterService => ({
    ...service,
    shared: { seconds, isNew: false },
  })
  const takeNewSnapshot = (service: ClusterService): ClusterService => ({
    ...service,
    shared: { seconds, isNew: true },
  })
  const shareIfInTime = (service: ClusterService): ClusterService => {
    const pace = service === clients ? undefined : adjustIntervalsForSharing(paceOf(service), snapshotSeconds)
    return pace === undefined ? takeNewSnapshot(service) : { ...reuseSnapshot(service), ...pace }
  }
  // A service without a call tests the agent itself. With NRPE, it only asks for the version, and starts no check there.
  const asksAgent = ({ call, command }: ClusterService): boolean =>
    command !== undefined || (call === undefined && transport === 'ssh')
  return {
    ...plan,
    whole: snapshotSeconds < paceOf(clients).interval ? takeNewSnapshot(whole) : reuseSnapshot(whole),
    configuration: configuration && reuseSnapshot(configuration),
    failover: failover && reuseSnapshot(failover),
    certificates: certificates && { ...certificates, ...reuseSnapshot(certificates) },
    services: services.map(service => (asksAgent(service) ? reuseSnapshot(service) : service)),
    questions: questions.map(question => ({
      ...question,
      services: question.services.map((service, at) => (at === 0 ? shareIfInTime(service) : service)),
    })),
  }
}

/**
 * Returns the intervals with which a service that reads shared snapshots alarms no later than with its own.
 * It runs more often, and its shorter retries make up for the age of a snapshot.
 * Returns undefined if its interval is shorter than `period`, or if the retry interval would fall below half.
 * @param period seconds between two snapshots
 */
function adjustIntervalsForSharing(
  { interval, retry, attempts }: CheckPace,
  period: number,
): Partial<CheckPace> | undefined {
  // A snapshot may be `period` old, so a longer interval delays the alarm. But no service runs more often than it retries.
  const maxInterval: number = interval - period
  const newInterval: number = Math.max(maxInterval, Math.min(retry, interval))
  // The delay that a longer interval adds is spread over the retries.
  const newRetry: number =
    newInterval === maxInterval ? retry : Math.floor(retry - (newInterval - maxInterval) / (attempts - 1))
  return maxInterval >= 0 && newRetry >= retry / 2 ? { interval: newInterval, retry: newRetry } : undefined
}
