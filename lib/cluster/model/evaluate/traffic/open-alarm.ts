/** Continues an alarm about real clients from run to run, until their requests prove a repair. */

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
  watched: AlarmSubject,
  now: number,
): AlarmVerdict | undefined {
  if (fresh === undefined) return open && holdAlarm(open, watched, now)
  const addedMs: number = now - 1000 * fresh.impact.lastSeen - (open?.lastImpact ?? 0)
  // Without new failures, the requests after a repair would only dilute the proof.
  if (open !== undefined && fresh.impact.lastSeen >= presentSeconds && addedMs < maxJitterMs)
    return holdAlarm(open, watched, now)
  const lasted: number = open ? open.lasted + Math.max(0, Math.round(addedMs / 1000)) : fresh.impact.lasted
  return {
    ...fresh,
    impact: { ...fresh.impact, lasted },
    isCritical: isCritical(fresh, open, watched.limits),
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
  const limit: number = critical / (part?.share ?? 1)
  const windows = [impact, impact.proof]
  // The requests before a fault dilute its share.
  if (open?.isCritical)
    return (
      impact.seconds > open.lasted + bucketRangeSeconds ||
      windows.some(window => rateImpact(window) >= critical / 3) ||
      evidenceBelowShare(impact.proof, critical) < evidence.ofOpenAlarm
    )
  if (open === undefined) return outliers.length > 0 ? rateImpact(impact) >= limit : hasReached(impact, limit)
  return windows.some(window => evidenceForThreshold(window, limit) >= evidence.ofImpact)
}

function holdAlarm(open: TrafficAlarm, watched: AlarmSubject, now: number): AlarmVerdict | undefined {
  const { pool, limits } = watched
  const { kind, source, minMs, slowShare, lasted, isCritical } = open
  // The user has raised the threshold.
  if (kind === 'slow' && open.outliers.length === 0 && Number(limits.slowMs) > Number(open.shown.ms))
    return undefined
  const lastSeen: number = Math.max(0, (now - open.lastImpact) / 1000)
  const impact = { ...open.shown, proof: open.proof, lasted, lastSeen }
  const judged: Server[] = pool ? listJudged(pool) : []
  // HAProxy shows the same requests in its counters and in its log.
  const select = (all: readonly Traffic[] = []): Traffic | undefined =>
    all.find(traffic => traffic.source === source) ??
    all.find(traffic => showsStatus(traffic) && showsStatus(open))
  const ofWaits: number =
    minMs === limits.slowMs && shareOf(open.proof) >= medianShare ? medianShare : defaultFailureThreshold
  const limit: number = Math.max(
    kind === 'slow' ? ofWaits : limits.warning,
    4 * rateSiblings(open, judged, select),
  )
  const lasts = (traffic: Traffic | undefined, proof: TrafficAlarm['proof']): boolean =>
    traffic === undefined || !isRepaired(traffic, { proof, lasted, lastSeen }, limit, minMs)
  const whole: Traffic | undefined = pool
    ? (findPoolTraffic(pool, source) ?? select(pool.traffic))
    : select(watched.traffic)
  // A server that has left its pool affects no client.
  const outliers = open.outliers.flatMap(({ name, proof }) => {
    const server: Server | undefined = findNamed(judged, name)
    // A large response of the agent has lost the traffic of all servers.
    const isUnproven: boolean =
      pool?.traffic && !server?.traffic ? lasts(whole, open.proof) : lasts(select(server?.traffic), proof)
    return server && isUnproven ? { server, seen: { ...impact, ...proof, proof } } : []
  })
  const isOpen: boolean = open.outliers.length > 0 ? outliers.length > 0 : lasts(whole, open.proof)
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
  select: (all?: readonly Traffic[]) => Traffic | undefined,
): number {
  if (source !== 'connections') return 0
  const siblings: Server[] = servers.filter(({ name }) => !hasNamed(outliers, name))
  return shareOf(
    sumBuckets(siblings.flatMap(({ traffic }) => select(traffic) ?? []).map(traffic => sumPresent(traffic))),
  )
}
