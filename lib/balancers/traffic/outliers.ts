/** Finds the servers that fail more often, or respond more slowly, than their siblings (the other servers of their pool). */

import type { Server } from '#pools/tree.ts'
import { findImpact, type TrafficImpact } from './impact.ts'
import { joinTraffic } from './join.ts'
import {
  bucketRangeSeconds,
  defaultFailureThreshold,
  type HistoryBucket,
  shareOf,
  slowMs,
  sumBuckets,
  sumPresent,
  type TimeBucket,
  type Traffic,
} from './traffic.ts'
import { factors, type MeasuredServer, min, type TrafficVerdict } from './verdict.ts'
import { selectPast, type TrafficWindow } from './windows.ts'

/** A server with its traffic from one source, for the comparison with its siblings. */
export interface ComparedServer {
  readonly server: Server
  readonly traffic: Traffic
  /** Only the requests of the last so many seconds count. */
  readonly since: number
}

/** Finds the servers that fail much more often than their siblings. `whole` is the traffic of the pool. */
export function compareFailures(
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
export function compareDenials(
  members: readonly ComparedServer[],
  limit: number,
): TrafficVerdict | undefined {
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
export function compareTimes(members: readonly ComparedServer[], whole: Traffic): TrafficVerdict | undefined {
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
