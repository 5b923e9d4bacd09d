/** The life of an alarm about real clients: harm opens it, and only the evidence of a repair ends it. Silence changes nothing. */

import {
  courseSeconds,
  evidence,
  hasReached,
  isRepaired,
  medianShare,
  type Pool,
  presentSeconds,
  rateHarm,
  type Server,
  shareOf,
  sumBuckets,
  sumPresent,
  type Traffic,
  usualLimit,
  weighLess,
  weighLimit,
} from '@lvs/checks/balancers'
import { findPoolTraffic, listJudged, showsStatus, type TrafficLimits } from '#balancers/traffic/judge.ts'
import type { Verdict } from '#balancers/traffic/verdict.ts'
import type { Alarm } from '#wire/occurrences.ts'

export interface AlarmVerdict extends Verdict {
  readonly isCritical: boolean
  /** This run proves neither harm nor a repair, so it repeats this alarm. */
  readonly held?: Alarm
}

export interface Watched {
  readonly pool: Pool | undefined
  /** Of a website or a program. */
  readonly traffic: readonly Traffic[]
  readonly limits: TrafficLimits
}

/** A run ends some seconds after an agent has measured its ages. */
const maxJitterMs: number = 15_000

/** @param fresh what this run proves alone */
export function continueAlarm(
  open: Alarm | undefined,
  fresh: Verdict | undefined,
  watched: Watched,
  now: number,
): AlarmVerdict | undefined {
  if (fresh === undefined) return open && holdAlarm(open, watched, now)
  const addedMs: number = now - 1000 * fresh.harm.lastSeen - (open?.lastHarm ?? 0)
  // Without new harm, the requests after a repair would only dilute the proof.
  if (open !== undefined && fresh.harm.lastSeen >= presentSeconds && addedMs < maxJitterMs)
    return holdAlarm(open, watched, now)
  const lasted: number = open ? open.lasted + Math.max(0, Math.round(addedMs / 1000)) : fresh.harm.lasted
  return { ...fresh, harm: { ...fresh.harm, lasted }, isCritical: isCritical(fresh, open, watched.limits) }
}

/** Each change of the state sends a mail. So a share near the limit keeps the state that it has. */
function isCritical(
  { kind, harm, part, outliers }: Verdict,
  open: Alarm | undefined,
  { critical }: TrafficLimits,
): boolean {
  if (kind === 'slow') return false
  const limit: number = critical / (part?.share ?? 1)
  const windows = [harm, harm.proof]
  // The requests before a fault dilute its share.
  if (open?.isCritical)
    return (
      harm.seconds > open.lasted + courseSeconds ||
      windows.some(each => rateHarm(each) >= critical / 3) ||
      weighLess(harm.proof, critical) < evidence.ofOpenAlarm
    )
  if (open === undefined) return outliers.length > 0 ? rateHarm(harm) >= limit : hasReached(harm, limit)
  return windows.some(each => weighLimit(each, limit) >= evidence.ofHarm)
}

function holdAlarm(open: Alarm, watched: Watched, now: number): AlarmVerdict | undefined {
  const { pool, limits } = watched
  const { kind, source, minMs, slowShare, lasted, isCritical } = open
  // The user has raised the limit.
  if (kind === 'slow' && open.outliers.length === 0 && Number(limits.slowMs) > Number(open.shown.ms))
    return undefined
  const lastSeen: number = Math.max(0, (now - open.lastHarm) / 1000)
  const harm = { ...open.shown, proof: open.proof, lasted, lastSeen }
  const judged: Server[] = pool ? listJudged(pool) : []
  // HAProxy shows the same requests in its counters and in its log.
  const select = (all: readonly Traffic[] = []): Traffic | undefined =>
    all.find(each => each.source === source) ?? all.find(each => showsStatus(each) && showsStatus(open))
  const ofWaits: number =
    minMs === limits.slowMs && shareOf(open.proof) >= medianShare ? medianShare : usualLimit
  const limit: number = Math.max(
    kind === 'slow' ? ofWaits : limits.warning,
    4 * rateSiblings(open, judged, select),
  )
  const lasts = (traffic: Traffic | undefined, proof: Alarm['proof']): boolean =>
    traffic === undefined || !isRepaired(traffic, { proof, lasted, lastSeen }, limit, minMs)
  const whole: Traffic | undefined = pool
    ? (findPoolTraffic(pool, source) ?? select(pool.traffic))
    : select(watched.traffic)
  // A server that has left its pool hurts nobody.
  const outliers = open.outliers.flatMap(({ name, proof }) => {
    const server: Server | undefined = judged.find(each => each.name === name)
    // A large answer has lost the traffic of all servers.
    const isUnproven: boolean =
      pool?.traffic && !server?.traffic ? lasts(whole, open.proof) : lasts(select(server?.traffic), proof)
    return server && isUnproven ? { server, seen: { ...harm, ...proof, proof } } : []
  })
  const isOpen: boolean = open.outliers.length > 0 ? outliers.length > 0 : lasts(whole, open.proof)
  return isOpen
    ? { kind, source, harm, minMs, slowShare, outliers, siblings: [], isCritical, held: open }
    : undefined
}

/** Scanners leave failed connections on all servers, so an outlier only has to be like the others again. */
function rateSiblings(
  { source, outliers }: Alarm,
  servers: readonly Server[],
  select: (all?: readonly Traffic[]) => Traffic | undefined,
): number {
  if (source !== 'connections') return 0
  const siblings: Server[] = servers.filter(({ name }) => !outliers.some(each => each.name === name))
  return shareOf(
    sumBuckets(siblings.flatMap(({ traffic }) => select(traffic) ?? []).map(each => sumPresent(each))),
  )
}
