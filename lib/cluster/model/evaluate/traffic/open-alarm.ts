/**
 * Continues an alarm about real clients from run to run, until their requests prove a repair. `lastSeen` is the seconds since the
 * last affected request, and `lasted` the proven duration of the fault. `proof` is the time window that has shown it best.
 */

import type { Pool, Server } from '@lvs/balancers/pools'
import {
  bucketRangeSeconds,
  defaultFailureThreshold,
  evidence,
  evidenceBelowShare,
  evidenceForThreshold,
  findPoolTraffic,
  hasReached,
  isRepaired,
  listJudged,
  medianShare,
  rateImpact,
  shareOf,
  showsStatus,
  sumBuckets,
  sumPresent,
  type Traffic,
  type TrafficLimits,
  type TrafficVerdict,
} from '@lvs/balancers/traffic'
import { findNamed, hasNamed } from '@lvs/host/data'
import { presentSeconds } from '@lvs/host/network'
import type { TrafficAlarm } from '#wire/occurrences.ts'

/**
 * A verdict that takes the open alarm into account.
 * Failures of real clients open an alarm, and only the evidence of a repair ends it.
 * A time without requests changes nothing.
 */
export interface AlarmVerdict extends TrafficVerdict {
  readonly isCritical: boolean
  /** The open alarm, if this run proves neither failures nor a repair, and so repeats it. */
  readonly held?: TrafficAlarm
}

interface AlarmSubject {
  readonly pool: Pool | undefined
  /** The traffic of a website or a program. */
  readonly traffic: readonly Traffic[]
  readonly limits: TrafficLimits
}

/** A smaller difference in the time of the last failure is jitter: a run ends some seconds after an agent has measured its ages. */
const maxJitterMs: number = 15_000

/**
 * Combines the open alarm with `fresh`, the verdict that this run proves alone.
 * Returns undefined if there is no alarm, or if it has ended.
 */
export function continueAlarm(
  open: TrafficAlarm | undefined,
  fresh: TrafficVerdict | undefined,
  subject: AlarmSubject,
  now: number,
): AlarmVerdict | undefined {
  if (fresh === undefined) return open && holdAlarm(open, subject, now)
  // How much later than the saved one the last affected request of this run has come.
  const addedMs: number = now - 1000 * fresh.impact.lastSeen - (open?.lastImpact ?? 0)
  // Without new failures, keep the saved proof. A fresh one would contain the good requests since the repair, and be weaker.
  if (open !== undefined && fresh.impact.lastSeen >= presentSeconds && addedMs < maxJitterMs)
    return holdAlarm(open, subject, now)
  const lasted: number = open ? open.lasted + Math.max(0, Math.round(addedMs / 1000)) : fresh.impact.lasted
  return {
    ...fresh,
    impact: { ...fresh.impact, lasted },
    isCritical: isCritical(fresh, open, subject.limits),
  }
}

/**
 * True if the alarm is CRITICAL.
 * Each change of the state sends a notification, so a share near the threshold keeps the state that it has.
 */
function isCritical(
  { kind, impact, part, outliers }: TrafficVerdict,
  open: TrafficAlarm | undefined,
  { critical }: TrafficLimits,
): boolean {
  if (kind === 'slow') return false
  // If the source only covers a share of the servers, their failures count for that share of the pool.
  const threshold: number = critical / (part?.share ?? 1)
  const windows = [impact, impact.proof]
  // To fall to WARNING, the share must be under a third of the threshold, with strong evidence that it is below the threshold.
  // The window must not be much longer than the fault, because the requests before the fault dilute its share.
  if (open?.isCritical)
    return (
      impact.seconds > open.lasted + bucketRangeSeconds ||
      windows.some(window => rateImpact(window) >= critical / 3) ||
      evidenceBelowShare(impact.proof, critical) < evidence.ofOpenAlarm
    )
  // A new alarm is CRITICAL if its share has reached the threshold. With outliers, that needs no further statistical evidence.
  if (open === undefined)
    return outliers.length > 0 ? rateImpact(impact) >= threshold : hasReached(impact, threshold)
  // To rise from WARNING, it needs as much evidence as a new impact.
  return windows.some(window => evidenceForThreshold(window, threshold) >= evidence.ofImpact)
}

/**
 * Repeats an open alarm for which this run has no new impact. Returns undefined if the requests since prove a repair.
 * An alarm with outliers (servers that did worse than their siblings) lasts while one of them is not proven to be repaired.
 * Any other one follows the traffic of its whole subject. Without traffic data, nothing is proven.
 */
function holdAlarm(open: TrafficAlarm, subject: AlarmSubject, now: number): AlarmVerdict | undefined {
  const { pool, limits } = subject
  const { kind, source, minMs, slowShare, lasted, isCritical } = open
  // The alarm ends if the user has raised the threshold above the response time that it shows.
  if (kind === 'slow' && open.outliers.length === 0 && Number(limits.slowMs) > Number(open.shown.ms))
    return undefined
  const lastSeen: number = Math.max(0, (now - open.lastImpact) / 1000)
  const impact = { ...open.shown, proof: open.proof, lasted, lastSeen }
  const judged: Server[] = pool ? listJudged(pool) : []
  // Prefer the source of the alarm. Another one with statuses will do: HAProxy shows the same requests in counters and log.
  const selectSource = (all: readonly Traffic[] = []): Traffic | undefined =>
    all.find(traffic => traffic.source === source) ??
    all.find(traffic => showsStatus(traffic) && showsStatus(open))
  // The threshold for the share of slow responses. With a `slow` time from the site file, it is the median that counts.
  const slowShareLimit: number =
    minMs === limits.slowMs && shareOf(open.proof) >= medianShare ? medianShare : defaultFailureThreshold
  // An outlier needs 4 times the failures of the other servers, so the threshold is at least that.
  const threshold: number = Math.max(
    kind === 'slow' ? slowShareLimit : limits.warning,
    4 * rateSiblings(open, judged, selectSource),
  )
  const isUnrepaired = (traffic: Traffic | undefined, proof: TrafficAlarm['proof']): boolean =>
    traffic === undefined || !isRepaired(traffic, { proof, lasted, lastSeen }, threshold, minMs)
  const ofSubject: Traffic | undefined = pool
    ? (findPoolTraffic(pool, source) ?? selectSource(pool.traffic))
    : selectSource(subject.traffic)
  // A server that has left its pool affects no client.
  const outliers = open.outliers.flatMap(({ name, proof }) => {
    const server: Server | undefined = findNamed(judged, name)
    // An agent omits the traffic of single servers if its response gets too large. The traffic of the pool then decides.
    const isUnproven: boolean =
      pool?.traffic && !server?.traffic
        ? isUnrepaired(ofSubject, open.proof)
        : isUnrepaired(selectSource(server?.traffic), proof)
    return server && isUnproven ? { server, seen: { ...impact, ...proof, proof } } : []
  })
  const isOpen: boolean = open.outliers.length > 0 ? outliers.length > 0 : isUnrepaired(ofSubject, open.proof)
  return isOpen
    ? { kind, source, impact, minMs, slowShare, outliers, siblings: [], isCritical, held: open }
    : undefined
}

/**
 * Returns the share of failed connections on the other servers of the pool.
 * Scanners leave failed connections on all servers, so an outlier only has to be like the others again.
 */
function rateSiblings(
  { source, outliers }: TrafficAlarm,
  servers: readonly Server[],
  selectSource: (all?: readonly Traffic[]) => Traffic | undefined,
): number {
  if (source !== 'connections') return 0
  const siblings: Server[] = servers.filter(({ name }) => !hasNamed(outliers, name))
  return shareOf(
    sumBuckets(
      siblings.flatMap(({ traffic }) => selectSource(traffic) ?? []).map(traffic => sumPresent(traffic)),
    ),
  )
}
