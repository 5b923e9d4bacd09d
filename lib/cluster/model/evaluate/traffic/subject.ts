/** Judges the traffic of one pool, website or program, and continues the alarm that earlier runs have opened for it. */

import {
  bucketRangeSeconds,
  defaultFailureThreshold,
  evidence,
  evidenceBelowShare,
  evidenceForThreshold,
  hasReached,
  isRepaired,
  medianShare,
  type Pool,
  presentSeconds,
  rateImpact,
  type Server,
  shareOf,
  sumBuckets,
  sumPresent,
  type Traffic,
} from '@lvs/checks/balancers'
import { findNamed, hasNamed } from '@lvs/checks/core'
import { shorten } from '@lvs/plugin/text'
import {
  findPoolTraffic,
  judgePool,
  judgeWhole,
  listJudged,
  showsStatus,
  type TrafficLimits,
  type TrafficQuestion,
} from '#balancers/traffic/judge.ts'
import { mayBeTestRequests, minSecondsForNotification } from '#balancers/traffic/thresholds.ts'
import type { TrafficVerdict } from '#balancers/traffic/verdict.ts'
import { measureSince } from '#wire/occurrence-times.ts'
import type { Occurrence, TrafficAlarm } from '#wire/occurrences.ts'
import type { Snapshot } from '#wire/snapshot.ts'
import { isOutageOf, listEarlierOccurrences } from '../../occurrences/outages.ts'
import type { DirectorTree } from '../../parts.ts'
import { findTrafficThresholds } from '../../traffic.ts'

/** Failed or slow requests of the clients of a pool, of a website, or of a whole program. */
export interface TrafficFinding extends AlarmVerdict {
  /** The subject and the kind of impact. It is the same in each run, and on each director. */
  readonly id: string
  /** The occurrence of its open alarm. */
  readonly occurrence: Occurrence | undefined
  readonly hasPast: boolean
  readonly tree: DirectorTree
  readonly pool: Pool | undefined
  /** The websites, as people call them. */
  readonly websites: readonly string[]
  /** The keys of the services, as formatService() writes them. */
  readonly services: readonly string[]
}

export interface TrafficSubject
  extends Pick<TrafficFinding, 'kind' | 'tree' | 'pool' | 'websites' | 'services'> {
  readonly label: string
  /** The names that the site file and a downtime may use for it. */
  readonly names: readonly string[]
  /** The traffic of a website or a program. A pool has its own. */
  readonly traffic?: readonly Traffic[] | undefined
}

export interface EarlierRuns {
  readonly snapshot: Snapshot
  readonly alarms: readonly Occurrence[]
  readonly outages: readonly Occurrence[]
  readonly downtimes: readonly Occurrence[]
  /** The services whose alarm has lost its source. Another rule reports that. */
  readonly unseen: ReadonlySet<string>
}

export function readEarlierRuns(snapshot: Snapshot, unseen: ReadonlySet<string>): EarlierRuns {
  return {
    snapshot,
    unseen,
    alarms: listEarlierOccurrences(snapshot, 'alarm'),
    outages: listEarlierOccurrences(snapshot, 'outage'),
    downtimes: listEarlierOccurrences(snapshot, 'planned'),
  }
}

/** True if the subject has a downtime, or the site file has turned off its traffic thresholds. */
export function isTrafficIgnored(
  names: readonly string[],
  services: readonly string[],
  snapshot: Snapshot,
): boolean {
  const isPlanned: boolean = names.some(name => snapshot.planned?.includes(name))
  return isPlanned || findTrafficThresholds(snapshot.trafficSettings, names, services) === undefined
}

function identify({ kind, tree, label }: TrafficSubject): string {
  return shorten(`${kind} ${tree.balancer.name} ${label}`, 300)
}

/** True if an alarm is about the same kind of impact on one of the same services. */
export function sharesClients({ alarm }: Occurrence, { kind, services }: TrafficSubject): boolean {
  return alarm?.kind === kind && alarm.services.some(key => services.includes(key))
}

export function findOpenAlarm(subject: TrafficSubject, { alarms }: EarlierRuns): Occurrence | undefined {
  return alarms.find(
    alarm =>
      alarm.after === undefined && sharesClients(alarm, subject) && alarm.subject === identify(subject),
  )
}

export function judgeSubject(subject: TrafficSubject, runs: EarlierRuns): TrafficFinding | undefined {
  const { kind, tree, pool, websites, services, names, traffic = [] } = subject
  const { snapshot } = runs
  const occurrence: Occurrence | undefined = findOpenAlarm(subject, runs)
  const all: readonly Traffic[] = pool ? [pool, ...pool.servers].flatMap(each => each.traffic ?? []) : traffic
  if (all.length === 0 && occurrence === undefined) return undefined
  const limits: TrafficLimits | undefined = findTrafficThresholds(snapshot.trafficSettings, names, services)
  if (limits === undefined || isTrafficIgnored(names, services, snapshot)) return undefined
  const ask = (repairs: readonly number[]): TrafficVerdict | undefined => {
    const question: TrafficQuestion = {
      kind,
      limits,
      since: Math.min(...repairs.map(repair => measureSince(repair, snapshot))),
    }
    return pool ? judgePool(pool, question) : judgeWhole(traffic, question)
  }
  const { repairs, failedPages } = listRepairs(subject, runs)
  const first: TrafficVerdict | undefined = ask(repairs)
  // One page that has failed is not an outage. It only explains the failures that test requests may have caused.
  const fresh =
    first && failedPages.length > 0 && mayBeTestRequests(first.impact)
      ? ask([...repairs, ...failedPages])
      : first
  const verdict = continueAlarm(occurrence?.alarm, fresh, { pool, traffic, limits }, snapshot.ended)
  if (verdict === undefined || (verdict.held && services.some(key => runs.unseen.has(key)))) return undefined
  // A short burst needs no proof of its end.
  if (verdict.impact.lasted < minSecondsForNotification && verdict.impact.lastSeen >= presentSeconds)
    return undefined
  const hasPast: boolean = all.some(
    traffic => traffic.source === verdict.source && traffic.past !== undefined,
  )
  return { ...verdict, tree, pool, websites, services, id: identify(subject), occurrence, hasPast }
}

/** Returns the times up to which the requests are explained: by an outage, a downtime, or an alarm that has ended. */
function listRepairs(
  subject: TrafficSubject,
  runs: EarlierRuns,
): { readonly repairs: number[]; readonly failedPages: number[] } {
  const { pool, services, names } = subject
  const { ofPages = [], ofAll = [] } = Object.groupBy(
    runs.outages.filter(outage => isOutageOf(outage, services, pool)),
    ({ isOfPage }) => (isOfPage ? 'ofPages' : 'ofAll'),
  )
  const downtimes = runs.downtimes.filter(
    downtime =>
      names.includes(downtime.subject) ||
      (names.length === 0 && !runs.snapshot.planned?.includes(downtime.subject)),
  )
  const alarms = runs.alarms.filter(
    alarm => sharesClients(alarm, subject) && (pool === undefined || alarm.subject === identify(subject)),
  )
  return {
    repairs: [
      ...[...ofAll, ...downtimes].map(({ last }) => last),
      ...alarms.flatMap(({ after }) => after ?? []),
    ],
    failedPages: ofPages.map(({ last }) => last),
  }
}

/**
 * A verdict that takes the open alarm into account.
 * Failures of real clients open an alarm, and only the evidence of a repair ends it.
 * A time without requests changes nothing.
 */
interface AlarmVerdict extends TrafficVerdict {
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
function continueAlarm(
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
