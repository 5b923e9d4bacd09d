/** Compares each server of a pool with its siblings. */

import {
  courseSeconds,
  findHarm,
  type Harm,
  joinTraffic,
  type PastBucket,
  type Server,
  selectPast,
  shareOf,
  slowMs,
  sumBuckets,
  sumPresent,
  type TimeBucket,
  type Traffic,
  usualLimit,
  type Window,
} from '@lvs/checks/balancers'
import { factors, min, type Verdict, type Witness } from './verdict.ts'

export interface Member {
  readonly server: Server
  readonly traffic: Traffic
  readonly since: number
}

export function compareFailures(
  members: readonly Member[],
  whole: Traffic,
  limit: number,
): Verdict | undefined {
  const find = ({ traffic, since }: Member, share?: number): Harm | undefined =>
    findHarm(traffic, { limit, share, since })
  const { suspects, others, harm, siblings } = splitMembers(members, find)
  const rest: TimeBucket = sumBuckets(siblings.map(({ seen }) => seen))
  // Siblings with few requests may fail as often.
  const share: number = (factors.failed * (rest.failed + 0.5)) / (rest.requests + 1)
  const outliers = suspects.flatMap(each => {
    const seen: Harm | undefined = find(each, share)
    return seen === undefined ? [] : { server: each.server, seen }
  })
  // Each real server needs its own proof that a 4xx has failed, and one has it first.
  const isShared = ({ traffic: { rejected } }: Member): boolean =>
    rejected !== undefined && rejected.code === harm.failure?.code && rejected.share > shareOf(harm) / 2
  if (others.some(isShared)) return undefined
  const isClear: boolean = rest.requests >= min.ofSiblings && outliers.length === suspects.length
  return isClear ? describeOutliers('failed', whole, outliers, siblings) : undefined
}

/** All real servers get the same requests. So the 4xx that only some of them give are not mistakes of the clients. */
export function compareDenials(members: readonly Member[], limit: number): Verdict | undefined {
  if (!members.some(({ traffic }) => traffic.stretches.some(({ denied }) => denied))) return undefined
  const recounted = members.map(({ traffic, ...member }): Member => {
    const failure = { kind: 'status', code: traffic.rejected?.code } as const
    const stretches = traffic.stretches.map(each => ({
      ...each,
      failed: Math.min(each.requests, each.denied ?? 0),
      failure,
    }))
    return { ...member, traffic: { ...traffic, stretches, past: undefined } }
  })
  const verdict = compareFailures(
    recounted,
    joinTraffic(
      'log',
      recounted.map(each => each.traffic),
    ),
    limit,
  )
  const isWide = ({ server }: Witness): boolean =>
    server.traffic?.some(each => each.rejected?.isWide) === true
  return verdict?.outliers.every(isWide) ? verdict : undefined
}

export function compareTimes(members: readonly Member[], whole: Traffic): Verdict | undefined {
  const { source } = whole
  const enough: number = source === 'own requests' ? min.ofOwn : min.ofServer
  const least: number = source === 'counters' || source === 'lifetimes' ? 2 * slowMs : slowMs
  const find = ({ traffic, since }: Member, minMs: number = least, share?: number): Harm | undefined =>
    findHarm(traffic, { limit: usualLimit, share, since, slow: { minMs, minRequests: enough } })
  const { suspects, siblings } = splitMembers(members, find)
  const { ms, requests, late = 0 } = sumBuckets(siblings.map(({ seen }) => seen))
  if (ms === undefined || requests < enough) return undefined
  const minMs: number = source === 'log' ? least + ms : Math.max(least, factors.slow * ms)
  // Some pages are slow on each server, and one server may get several of them in a row.
  const share: number = (factors.failed * (late + (source === 'log' ? 0.5 : 0))) / (requests + 1)
  const outliers = suspects.flatMap(each => {
    const seen: Harm | undefined = find(each, minMs, share)
    const isRefuted: boolean = source === 'lifetimes' && hasQuickLog(each.server)
    return seen === undefined || isRefuted ? [] : { server: each.server, seen }
  })
  const verdict: Verdict | undefined = describeOutliers('slow', whole, outliers, siblings)
  return verdict && { ...verdict, minMs }
}

/** Then its connections only last because it allows a longer keep-alive than its siblings. */
function hasQuickLog({ traffic }: Server): boolean {
  const log: Traffic | undefined = traffic?.find(({ source }) => source === 'log')
  const { ms = slowMs, requests = 0 } = log ? sumPresent(log, 10) : {}
  return ms < slowMs && requests >= min.ofPool
}

interface Split {
  readonly suspects: readonly Member[]
  readonly others: readonly Member[]
  /** The sum of the suspects. */
  readonly harm: TimeBucket
  /** The others, within the same time. */
  readonly siblings: readonly Witness[]
}

function splitMembers(members: readonly Member[], find: (member: Member) => Harm | undefined): Split {
  const harms = new Map(members.map(each => [each, find(each)]))
  const { suspects = [], others = [] } = Object.groupBy(members, each =>
    harms.get(each) ? 'suspects' : 'others',
  )
  const harm: TimeBucket = sumBuckets(suspects.flatMap(each => harms.get(each) ?? []))
  const siblings = others.map(({ server, traffic }) => ({
    server,
    seen: sumSibling(traffic, harm.age + harm.seconds),
  }))
  return { suspects, others, harm, siblings }
}

/** One bucket of a calm server may cover hours. Its earlier successes do not show that the fault spares it. */
function sumSibling(traffic: Traffic, seconds: number): Window {
  const past = traffic.past?.map(each => {
    const harmed: number = Math.max(each.failed, each.late ?? 0)
    const part: number = Math.min(1, Math.max(courseSeconds, seconds - each.age) / each.seconds)
    return { ...each, requests: harmed + Math.ceil(part * (each.requests - harmed)) }
  })
  return sumRecent({ ...traffic, past }, seconds)
}

function describeOutliers(
  kind: Verdict['kind'],
  whole: Traffic,
  outliers: readonly Witness<Harm>[],
  siblings: readonly Witness[],
): Verdict | undefined {
  if (outliers.length === 0) return undefined
  const own: TimeBucket = sumBuckets(outliers.map(({ seen }) => seen))
  const sumWhole = (parts: readonly TimeBucket[]): Window => {
    const sum: TimeBucket = sumBuckets(parts)
    const all: Window = sumRecent(whole, sum.age + sum.seconds - 0.5)
    return shareOf(all) > 0 || kind === 'slow' ? all : sum
  }
  const harm: Harm = {
    ...sumWhole([own]),
    failure: own.failure,
    ms: own.ms,
    lasted: Math.max(...outliers.map(({ seen }) => seen.lasted)),
    lastSeen: Math.min(...outliers.map(({ seen }) => seen.lastSeen)),
    proof: sumWhole(outliers.map(({ seen }) => seen.proof)),
  }
  return { kind, source: whole.source, harm, outliers, siblings }
}

/** Sums the failures of the last so many seconds. */
export function sumRecent(traffic: Traffic, seconds: number): Window {
  const past: readonly PastBucket[] = selectPast(traffic)
  if (past === traffic.stretches) return sumPresent(traffic, seconds)
  // The bucket of a single line has no length.
  const own: PastBucket[] = past.filter(each => each.age < seconds + (each.visitors ? 1 : 0))
  return { ...sumBuckets(own), visitors: own.at(-1)?.visitors }
}
