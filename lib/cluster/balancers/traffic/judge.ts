/** The one judge of traffic. It compares a server with its siblings, and a pool with its past and with a limit. */

import {
  findHarm,
  findPeak,
  type Harm,
  hasHarm,
  hasReached,
  joinTraffic,
  listChosen,
  medianShare,
  type Pool,
  type Server,
  shareOf,
  slowMs,
  type Traffic,
  type TrafficSource,
  trafficSources,
  usualLimit,
} from '@lvs/checks/balancers'
import { compareDenials, compareFailures, compareTimes, type Member } from './outliers.ts'
import { scaleTraffic } from './select.ts'
import { factors, min, type Verdict } from './verdict.ts'

/** What the site file can set. */
export interface TrafficLimits {
  /** Shares of failed requests. */
  readonly warning: number
  readonly critical: number
  /** Without it, only a comparison shows that answers are slow. */
  readonly slowMs?: number | undefined
}

export const defaultLimits: TrafficLimits = { warning: usualLimit, critical: 0.2 }

export interface TrafficQuestion {
  readonly kind: Verdict['kind']
  readonly limits: TrafficLimits
  /** Seconds since the last repair. Earlier requests do not count. */
  readonly since?: number | undefined
}

export function listJudged(pool: Pool): Server[] {
  return listChosen(pool).filter(({ alive }) => alive !== 'no')
}

export function judgePool(pool: Pool, question: TrafficQuestion): Verdict | undefined {
  const { kind, limits, since = Number.POSITIVE_INFINITY } = question
  const chosen: Server[] = listJudged(pool)
  // The failures before a server has left or returned have had an alarm of their own.
  const ofPool: TrafficQuestion = { ...question, since: Math.min(...pool.servers.map(sinceChange), since) }
  const verdicts = trafficSources.flatMap((source): Verdict | [] => {
    const members: Member[] = listMembers(chosen, source, since)
    const isCalm: boolean =
      pool.traffic === undefined &&
      limits.slowMs === undefined &&
      members.every(({ traffic }) => isHarmless(traffic))
    const whole: Traffic | undefined = isCalm ? undefined : findPoolTraffic(pool, source)
    if (whole === undefined) return []
    const found: Verdict | undefined =
      kind === 'failed'
        ? (compareFailures(members, whole, limits.warning) ??
          judgeFailures(whole, ofPool) ??
          compareDenials(members, limits.warning))
        : (compareTimes(members, whole) ?? judgeTime(whole, ofPool))
    if (found === undefined) return []
    const verdict: Verdict = showPeak(found, whole, ofPool)
    const isWhole: boolean =
      !showsStatus(whole) || members.length === chosen.length || pool.traffic?.includes(whole) === true
    const part = { servers: members.map(({ server }) => server), share: members.length / chosen.length }
    return isWhole ? verdict : { ...verdict, part }
  })
  const first: Verdict | undefined = verdicts.find(({ outliers }) => outliers.length > 0) ?? verdicts[0]
  return first && { ...first, harm: roundCounts(first.harm) }
}

/** Most of a thousand virtual servers are calm, and their sums would cost time. */
function isHarmless({ stretches, past = [] }: Traffic): boolean {
  return !stretches.some(each => hasHarm(each) || each.denied) && !past.some(hasHarm)
}

function roundCounts(harm: Harm): Harm {
  return { ...harm, requests: Math.round(harm.requests), failed: Math.round(harm.failed) }
}

/** For a website or a program, whose servers are unknown. */
export function judgeWhole(all: readonly Traffic[], question: TrafficQuestion): Verdict | undefined {
  const judge = question.kind === 'failed' ? judgeFailures : judgeTime
  return all.flatMap(each => {
    const verdict: Verdict | undefined = judge(each, question)
    return verdict ? showPeak(verdict, each, question) : []
  })[0]
}

function showPeak(verdict: Verdict, whole: Traffic, { limits, since }: TrafficQuestion): Verdict {
  if (verdict.kind === 'slow' || hasReached(verdict.harm, limits.critical)) return verdict
  return { ...verdict, harm: { ...verdict.harm, ...findPeak(whole, limits.critical, since) } }
}

function sinceChange({ seconds = Number.POSITIVE_INFINITY }: Server): number {
  return seconds
}

function listMembers(
  servers: readonly Server[],
  source: TrafficSource,
  repaired: number = Number.POSITIVE_INFINITY,
): Member[] {
  return servers.flatMap((server): Member | [] => {
    const own: Traffic | undefined = server.traffic?.find(each => each.source === source)
    if (own === undefined) return []
    // An estimate only proves as much as its sample.
    const traffic: Traffic = own.oneIn ? scaleTraffic(own, 1 / own.oneIn) : own
    return {
      server,
      traffic,
      since: Math.min(
        sinceChange(server),
        own.past && showsStatus(own) ? repaired : Number.POSITIVE_INFINITY,
      ),
    }
  })
}

/** Returns the own traffic of a pool, or else the sum of its servers. */
export function findPoolTraffic(pool: Pool, source: TrafficSource): Traffic | undefined {
  const own: Traffic | undefined = pool.traffic?.find(each => each.source === source)
  const parts: Traffic[] = own ? [] : listMembers(listJudged(pool), source).map(({ traffic }) => traffic)
  return parts.length > 0 ? joinTraffic(source, parts) : own
}

/** Scanners and long connections make some sources look bad for all servers alike. */
export function showsStatus({ source }: Pick<Traffic, 'source'>): boolean {
  return source === 'counters' || source === 'log'
}

function judgeFailures(traffic: Traffic, { limits, since }: TrafficQuestion): Verdict | undefined {
  const isOfClients: boolean = showsStatus(traffic) || traffic.source === 'handshakes'
  const harm = isOfClients ? findHarm(traffic, { limit: limits.warning, since }) : undefined
  return harm && { kind: 'failed', source: traffic.source, harm, outliers: [], siblings: [] }
}

function judgeTime(traffic: Traffic, { limits, since }: TrafficQuestion): Verdict | undefined {
  const { source, usual, slowShare } = traffic
  // A few long polls raise a mean.
  const ofPast: number | undefined =
    source === 'log' && usual?.ms !== undefined ? Math.max(2 * slowMs, factors.slow * usual.ms) : undefined
  const minMs: number | undefined = limits.slowMs ?? (slowShare === undefined ? ofPast : 2 * slowMs)
  if (minMs === undefined || !showsStatus(traffic)) return undefined
  // The site file limits the usual time, which half of the answers need.
  const limit: number = limits.slowMs !== undefined && slowShare === undefined ? medianShare : usualLimit
  const harm = findHarm(traffic, { limit, since, slow: { minMs, minRequests: min.ofPool } })
  return (
    harm && {
      kind: 'slow',
      source,
      harm,
      minMs,
      usualMs: usual?.ms,
      slowShare: harm.visitors ? shareOf(harm) : slowShare,
      outliers: [],
      siblings: [],
    }
  )
}
