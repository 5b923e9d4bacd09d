/**
 * Decides whether traffic shows failing or slow requests. A verdict of undefined means that nothing is proven.
 * It compares a pool with its own past and with a threshold, and outliers.ts compares its servers with each other.
 * Each source, such as a log or counters, is judged alone. A time bucket's `age` is the seconds since its end.
 */

import { listChosen, type Pool, type Server } from '#pools/tree.ts'
import { findImpact, findPeak, hasReached, type TrafficImpact } from './impact.ts'
import { joinTraffic } from './join.ts'
import { type ComparedServer, compareDenials, compareFailures, compareTimes } from './outliers.ts'
import { hasImpact } from './past.ts'
import { scaleTraffic } from './select.ts'
import {
  defaultFailureThreshold,
  medianShare,
  shareOf,
  slowMs,
  type Traffic,
  type TrafficSource,
  trafficSources,
} from './traffic.ts'
import { factors, min, type TrafficVerdict } from './verdict.ts'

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
