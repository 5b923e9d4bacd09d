/**
 * Decides whether traffic shows failing or slow requests. A verdict of undefined means that nothing is proven.
 * It compares a server with its siblings (the other servers of its pool), and a pool with its own past and with a threshold.
 * Each source, such as a log or counters, is judged alone. A time bucket's `age` is the seconds since its end.
 */

import { listChosen, type Pool, type Server } from '#pools/tree.ts'
import { findImpact, findPeak, hasReached, type TrafficImpact } from './impact.ts'
import { joinTraffic } from './join.ts'
import { hasImpact } from './past.ts'
import { scaleTraffic } from './select.ts'
import {
  bucketRangeSeconds,
  defaultFailureThreshold,
  type HistoryBucket,
  medianShare,
  shareOf,
  slowMs,
  sumBuckets,
  sumPresent,
  type TimeBucket,
  type Traffic,
  type TrafficSource,
  trafficSources,
} from './traffic.ts'
import { factors, type MeasuredServer, min, type TrafficVerdict } from './verdict.ts'
import { selectPast, type TrafficWindow } from './windows.ts'

/** The thresholds that the site file can set. */
export interface TrafficLimits {
  /** The thresholds for the share of failed requests. */
  readonly warning: number
  readonly critical: number
  /** The threshold for the response time. Without it, only a comparison shows that responses are slow. */
  readonly slowMs?: number | undefined
}

/** The shares of failed requests that give WARNING and CRITICAL, unless the user sets others. */
export const defaultLimits: TrafficLimits = { warning: defaultFailureThreshold, critical: 0.2 }

/** What to test the traffic for, failures or slowness, and with which thresholds. */
export interface TrafficQuestion {
  readonly kind: TrafficVerdict['kind']
  readonly limits: TrafficLimits
  /** Seconds since the last repair. Earlier requests do not count. */
  readonly since?: number | undefined
}

/** Returns the servers of a pool whose traffic counts: those that get clients, and are not known to be dead. */
export function listJudged(pool: Pool): Server[] {
  return listChosen(pool).filter(({ alive }) => alive !== 'no')
}

/** Decides whether the requests to a pool fail or are slow, and which of its servers stand out. */
export function judgePool(pool: Pool, question: TrafficQuestion): TrafficVerdict | undefined {
  const { kind, limits, since = Infinity } = question
  const chosen: Server[] = listJudged(pool)
  // Failures from before a server left or returned have had an alarm of their own.
  const ofPool: TrafficQuestion = { ...question, since: Math.min(...pool.servers.map(secondsInState), since) }
  const verdicts = trafficSources.flatMap((source): TrafficVerdict | [] => {
    const members: ComparedServer[] = listMembers(chosen, source, since)
    const isCalm: boolean =
      pool.traffic === undefined &&
      limits.slowMs === undefined &&
      members.every(({ traffic }) => hasNoSymptom(traffic))
    const whole: Traffic | undefined = isCalm ? undefined : findPoolTraffic(pool, source)
    if (whole === undefined) return []
    const found: TrafficVerdict | undefined =
      kind === 'failed'
        ? (compareFailures(members, whole, limits.warning) ??
          judgeFailures(whole, ofPool) ??
          compareDenials(members, limits.warning))
        : (compareTimes(members, whole) ?? judgeTime(whole, ofPool))
    if (found === undefined) return []
    const verdict: TrafficVerdict = showPeak(found, whole, ofPool)
    const coversAllServers: boolean =
      !showsStatus(whole) || members.length === chosen.length || pool.traffic?.includes(whole) === true
    const part = { servers: members.map(({ server }) => server), share: members.length / chosen.length }
    return coversAllServers ? verdict : { ...verdict, part }
  })
  const first: TrafficVerdict | undefined =
    verdicts.find(({ outliers }) => outliers.length > 0) ?? verdicts[0]
  return first && { ...first, impact: roundCounts(first.impact) }
}

/**
 * True if no time bucket shows a failure, a delay or a denied request.
 * Most of a thousand virtual servers have none, and summing them would cost time.
 */
function hasNoSymptom({ buckets, past = [] }: Traffic): boolean {
  return !buckets.some(bucket => hasImpact(bucket) || bucket.denied) && !past.some(hasImpact)
}

function roundCounts(impact: TrafficImpact): TrafficImpact {
  return { ...impact, requests: Math.round(impact.requests), failed: Math.round(impact.failed) }
}

/** Judges the traffic of a website or a program as a whole, because its servers are unknown. */
export function judgeWhole(all: readonly Traffic[], question: TrafficQuestion): TrafficVerdict | undefined {
  const judge = question.kind === 'failed' ? judgeFailures : judgeTime
  return all.flatMap(traffic => {
    const verdict: TrafficVerdict | undefined = judge(traffic, question)
    return verdict ? showPeak(verdict, traffic, question) : []
  })[0]
}

/** If a part of the last minute has reached the CRITICAL threshold, the verdict gets the numbers of that part. */
function showPeak(
  verdict: TrafficVerdict,
  whole: Traffic,
  { limits, since }: TrafficQuestion,
): TrafficVerdict {
  if (verdict.kind === 'slow' || hasReached(verdict.impact, limits.critical)) return verdict
  return { ...verdict, impact: { ...verdict.impact, ...findPeak(whole, limits.critical, since) } }
}

function secondsInState({ seconds = Infinity }: Server): number {
  return seconds
}

/** Returns the servers that have traffic from this source. `repaired` is the seconds since the last repair. */
function listMembers(
  servers: readonly Server[],
  source: TrafficSource,
  repaired: number = Infinity,
): ComparedServer[] {
  return servers.flatMap((server): ComparedServer | [] => {
    const own: Traffic | undefined = server.traffic?.find(traffic => traffic.source === source)
    if (own === undefined) return []
    // With `oneIn`, the counts are extrapolated from a sample. They only prove as much as the sample, so they are scaled back.
    const traffic: Traffic = own.oneIn ? scaleTraffic(own, 1 / own.oneIn) : own
    return {
      server,
      traffic,
      since: Math.min(secondsInState(server), own.past && showsStatus(own) ? repaired : Infinity),
    }
  })
}

/** Returns the own traffic of a pool, or else the sum of its servers. */
export function findPoolTraffic(pool: Pool, source: TrafficSource): Traffic | undefined {
  const own: Traffic | undefined = pool.traffic?.find(traffic => traffic.source === source)
  const parts: Traffic[] = own ? [] : listMembers(listJudged(pool), source).map(({ traffic }) => traffic)
  return parts.length > 0 ? joinTraffic(source, parts) : own
}

/**
 * True if the source shows the status of responses.
 * With the other sources, scanners and long connections make all servers look bad alike.
 */
export function showsStatus({ source }: Pick<Traffic, 'source'>): boolean {
  return source === 'counters' || source === 'log'
}

/** Tests the failures against the WARNING threshold. `handshakes` only exists if the usual clients get no response. */
function judgeFailures(traffic: Traffic, { limits, since }: TrafficQuestion): TrafficVerdict | undefined {
  const isOfClients: boolean = showsStatus(traffic) || traffic.source === 'handshakes'
  const impact = isOfClients ? findImpact(traffic, { limit: limits.warning, since }) : undefined
  return impact && { kind: 'failed', source: traffic.source, impact, outliers: [], siblings: [] }
}

/**
 * Tests for slow responses. Without a threshold of the user, slow means 2 s for pages that were fast before (`slowShare`).
 * Otherwise it also needs `factors.slow` times the usual time.
 */
function judgeTime(traffic: Traffic, { limits, since }: TrafficQuestion): TrafficVerdict | undefined {
  const { source, usual, slowShare } = traffic
  // Only a log is compared with its usual time. Counters give a mean, which a few long polls would raise.
  const ofPast: number | undefined =
    source === 'log' && usual?.ms !== undefined ? Math.max(2 * slowMs, factors.slow * usual.ms) : undefined
  const minMs: number | undefined = limits.slowMs ?? (slowShare === undefined ? ofPast : 2 * slowMs)
  if (minMs === undefined || !showsStatus(traffic)) return undefined
  // The threshold of the site file applies to the median response time.
  const limit: number =
    limits.slowMs !== undefined && slowShare === undefined ? medianShare : defaultFailureThreshold
  const impact = findImpact(traffic, { limit, since, slow: { minMs, minRequests: min.ofPool } })
  return (
    impact && {
      kind: 'slow',
      source,
      impact,
      minMs,
      slowShare: impact.visitors ? shareOf(impact) : slowShare,
      outliers: [],
      siblings: [],
    }
  )
}

/** A server with its traffic from one source, for the comparison with its siblings. */
interface ComparedServer {
  readonly server: Server
  readonly traffic: Traffic
  /** Only the requests of the last so many seconds count. */
  readonly since: number
}

/** Finds the servers that fail much more often than their siblings. `whole` is the traffic of the pool. */
function compareFailures(
  members: readonly ComparedServer[],
  whole: Traffic,
  limit: number,
): TrafficVerdict | undefined {
  const find = ({ traffic, since }: ComparedServer, share?: number): TrafficImpact | undefined =>
    findImpact(traffic, { limit, share, since })
  const { suspects, others, impact, siblings } = splitMembers(members, find)
  const rest: TimeBucket = sumBuckets(siblings.map(({ seen }) => seen))
  // The share that an outlier must exceed. Half a failure is added, because siblings with few requests may only be lucky.
  const share: number = (factors.failed * (rest.failed + 0.5)) / (rest.requests + 1)
  const outliers = suspects.flatMap(suspect => {
    const seen: TrafficImpact | undefined = find(suspect, share)
    return seen === undefined ? [] : { server: suspect.server, seen }
  })
  // A 4xx only counts as a failure once the log of that server proves a lost page, and one server has this proof first.
  // So there is no outlier if a sibling often gives the same status (`rejected`), although that does not count there yet.
  const getsSameStatus = ({ traffic: { rejected } }: ComparedServer): boolean =>
    rejected !== undefined && rejected.code === impact.failure?.code && rejected.share > shareOf(impact) / 2
  if (others.some(getsSameStatus)) return undefined
  const isClear: boolean = rest.requests >= min.ofSiblings && outliers.length === suspects.length
  return isClear ? describeOutliers('failed', whole, outliers, siblings) : undefined
}

/**
 * Finds the servers that give 4xx responses (`denied`) which their siblings do not give, and to many clients (`isWide`).
 * All real servers get the same requests, so these are not mistakes of the clients.
 */
function compareDenials(members: readonly ComparedServer[], limit: number): TrafficVerdict | undefined {
  if (!members.some(({ traffic }) => traffic.buckets.some(({ denied }) => denied))) return undefined
  const recounted = members.map(({ traffic, ...member }): ComparedServer => {
    const failure = { kind: 'status', code: traffic.rejected?.code } as const
    const buckets = traffic.buckets.map(bucket => ({
      ...bucket,
      failed: Math.min(bucket.requests, bucket.denied ?? 0),
      failure,
    }))
    return { ...member, traffic: { ...traffic, buckets, past: undefined } }
  })
  const verdict = compareFailures(
    recounted,
    joinTraffic(
      'log',
      recounted.map(server => server.traffic),
    ),
    limit,
  )
  const isWide = ({ server }: MeasuredServer): boolean =>
    server.traffic?.some(traffic => traffic.rejected?.isWide) === true
  return verdict?.outliers.every(isWide) ? verdict : undefined
}

/** Finds the servers that respond much more slowly than their siblings. `late` counts the responses of a second or more. */
function compareTimes(members: readonly ComparedServer[], whole: Traffic): TrafficVerdict | undefined {
  const { source } = whole
  const enough: number = source === 'own requests' ? min.ofOwn : min.ofServer
  const minimum: number = source === 'counters' || source === 'lifetimes' ? 2 * slowMs : slowMs
  const find = (
    { traffic, since }: ComparedServer,
    minMs: number = minimum,
    share?: number,
  ): TrafficImpact | undefined =>
    findImpact(traffic, {
      limit: defaultFailureThreshold,
      share,
      since,
      slow: { minMs, minRequests: enough },
    })
  const { suspects, siblings } = splitMembers(members, find)
  const { ms, requests, late = 0 } = sumBuckets(siblings.map(({ seen }) => seen))
  if (ms === undefined || requests < enough) return undefined
  const minMs: number = source === 'log' ? minimum + ms : Math.max(minimum, factors.slow * ms)
  // Some pages are slow on each server, and one server may get several of them in a row.
  const share: number = (factors.failed * (late + (source === 'log' ? 0.5 : 0))) / (requests + 1)
  const outliers = suspects.flatMap(suspect => {
    const seen: TrafficImpact | undefined = find(suspect, minMs, share)
    const isRefuted: boolean = source === 'lifetimes' && hasQuickLog(suspect.server)
    return seen === undefined || isRefuted ? [] : { server: suspect.server, seen }
  })
  const verdict: TrafficVerdict | undefined = describeOutliers('slow', whole, outliers, siblings)
  return verdict && { ...verdict, minMs }
}

/**
 * True if the log of the server shows quick responses.
 * Then its connections only last because it allows a longer keep-alive than its siblings.
 */
function hasQuickLog({ traffic }: Server): boolean {
  const log: Traffic | undefined = traffic?.find(({ source }) => source === 'log')
  const { ms = slowMs, requests = 0 } = log ? sumPresent(log, 10) : {}
  return ms < slowMs && requests >= min.ofPool
}

interface Split {
  readonly suspects: readonly ComparedServer[]
  readonly others: readonly ComparedServer[]
  /** The sum of the suspects. */
  readonly impact: TimeBucket
  /** The traffic of `others` within the same time. */
  readonly siblings: readonly MeasuredServer[]
}

/** Splits the servers into the suspects, for which `find` proves an impact, and the others. */
function splitMembers(
  members: readonly ComparedServer[],
  find: (member: ComparedServer) => TrafficImpact | undefined,
): Split {
  const impacts = new Map(members.map(member => [member, find(member)]))
  const { suspects = [], others = [] } = Object.groupBy(members, member =>
    impacts.get(member) ? 'suspects' : 'others',
  )
  const impact: TimeBucket = sumBuckets(suspects.flatMap(suspect => impacts.get(suspect) ?? []))
  const siblings = others.map(({ server, traffic }) => ({
    server,
    seen: sumSibling(traffic, impact.age + impact.seconds),
  }))
  return { suspects, others, impact, siblings }
}

/**
 * Sums the traffic of a sibling in the last `seconds`. One bucket of a healthy server may cover hours, so its successes are
 * scaled down: earlier ones do not show that the fault spares the server.
 */
function sumSibling(traffic: Traffic, seconds: number): TrafficWindow {
  const past = traffic.past?.map(bucket => {
    const affected: number = Math.max(bucket.failed, bucket.late ?? 0)
    const part: number = Math.min(1, Math.max(bucketRangeSeconds, seconds - bucket.age) / bucket.seconds)
    return { ...bucket, requests: affected + Math.ceil(part * (bucket.requests - affected)) }
  })
  return sumRecent({ ...traffic, past }, seconds)
}

function describeOutliers(
  kind: TrafficVerdict['kind'],
  whole: Traffic,
  outliers: readonly MeasuredServer<TrafficImpact>[],
  siblings: readonly MeasuredServer[],
): TrafficVerdict | undefined {
  if (outliers.length === 0) return undefined
  const bucket: TimeBucket = sumBuckets(outliers.map(({ seen }) => seen))
  const sumWhole = (parts: readonly TimeBucket[]): TrafficWindow => {
    const sum: TimeBucket = sumBuckets(parts)
    const all: TrafficWindow = sumRecent(whole, sum.age + sum.seconds - 0.5)
    return shareOf(all) > 0 || kind === 'slow' ? all : sum
  }
  const impact: TrafficImpact = {
    ...sumWhole([bucket]),
    failure: bucket.failure,
    ms: bucket.ms,
    lasted: Math.max(...outliers.map(({ seen }) => seen.lasted)),
    lastSeen: Math.min(...outliers.map(({ seen }) => seen.lastSeen)),
    proof: sumWhole(outliers.map(({ seen }) => seen.proof)),
  }
  return { kind, source: whole.source, impact, outliers, siblings }
}

/** Sums the requests and failures of the last `seconds`. */
function sumRecent(traffic: Traffic, seconds: number): TrafficWindow {
  const past: readonly HistoryBucket[] = selectPast(traffic)
  if (past === traffic.buckets) return sumPresent(traffic, seconds)
  // The bucket of a single line has no length.
  const buckets: HistoryBucket[] = past.filter(bucket => bucket.age < seconds + (bucket.visitors ? 1 : 0))
  return { ...sumBuckets(buckets), visitors: buckets.at(-1)?.visitors }
}
