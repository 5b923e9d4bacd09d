/** Adds up the traffic of servers that each have their own source, to get the traffic of their pool. */
import { sumBy } from 'es-toolkit/math'
import { shortenPast, sumPast } from './past.ts'
import {
  bucketBorders,
  cutBucket,
  type HistoryBucket,
  maxPastBuckets,
  sumBuckets,
  type TimeBucket,
  type Traffic,
  type TrafficBaseline,
  type TrafficSample,
  type TrafficSource,
  type VisitorCounts,
} from './traffic.ts'

/**
 * Returns the sum for a pool whose servers have their own logs.
 * It assumes that the requests of a bucket are spread evenly, so the counts have fractions.
 */
export function joinTraffic(source: TrafficSource, all: readonly Traffic[]): Traffic {
  const buckets = bucketBorders.slice(1).flatMap((begin, at): TimeBucket | [] => {
    const parts = all
      .flatMap(traffic => traffic.buckets)
      .flatMap(bucket => cutBucket(bucket, bucketBorders[at] ?? 0, begin))
    return parts.length === 0 ? [] : sumBuckets(parts)
  })
  const findMax = (key: keyof TrafficBaseline): number | undefined => {
    const known: number[] = all.flatMap(({ usual }) => usual?.[key] ?? [])
    return known.length === 0 ? undefined : Math.max(...known)
  }
  const lone: number = sumBy(all, traffic => traffic.lone ?? 0)
  return {
    source,
    buckets,
    past: all.every(({ past }) => past) ? joinPasts(all.map(({ past = [] }) => past)) : undefined,
    usual: { share: findMax('share'), ms: findMax('ms') },
    lone: lone || undefined,
    slowShare: all.every(traffic => traffic.slowShare) ? all[0]?.slowShare : undefined,
  }
}

/**
 * Merges the long-term histories of several servers. Beyond `bucketBorders`, the borders are the powers of 1.5 seconds.
 * `visitors` (failures) and `waiting` (slow responses) are cumulative, so the oldest bucket up to a border has the total.
 */
function joinPasts(pasts: readonly (readonly HistoryBucket[])[]): HistoryBucket[] {
  const findBorder = ({ age }: HistoryBucket): number =>
    bucketBorders.find(border => border > age) ?? 1.5 ** Math.ceil(Math.log(age) / Math.log(1.5))
  const sorted: HistoryBucket[] = pasts.flat().sort((one, other) => one.age - other.age)
  const joined = [...Map.groupBy(sorted, findBorder)].map(([border, own]): HistoryBucket => {
    const join = (key: 'visitors' | 'waiting'): VisitorCounts | undefined =>
      joinVisitors(
        pasts.flatMap(past => {
          const known: VisitorCounts | undefined = past.findLast(each => findBorder(each) <= border)?.[key]
          // A server with failures, but without requests since, shows no repair.
          return known ?? (past[0]?.[key]?.returned ? { count: 0, hurt: 0, returned: sumSamples([]) } : [])
        }),
      )
    return { ...sumPast(own), visitors: join('visitors'), waiting: join('waiting') }
  })
  return shortenPast(joined, maxPastBuckets)
}

/**
 * Merges the visitor counts of several servers. One visitor may reach all servers, so only the highest count is certain.
 * `equal` and `main` are weighted samples of the impact. A server without one adds successes, in proportion to its visitors.
 * `returned` has the later requests of affected visitors. It only counts if they are back on most servers that had an impact.
 */
function joinVisitors(all: readonly VisitorCounts[]): VisitorCounts | undefined {
  if (all.length === 0) return undefined
  const joinShares = (key: 'equal' | 'main'): TrafficSample | undefined => {
    const known: VisitorCounts[] = all.filter(each => each[key])
    if (known.length === 0) return undefined
    const count = (some: readonly VisitorCounts[]): number => sumBy(some, each => each.count)
    const { requests, failed } = sumSamples(known.flatMap(each => each[key] ?? []))
    return { requests: (requests * count(all)) / Math.max(1, count(known)), failed }
  }
  const returned: TrafficSample[] = all.flatMap(each => each.returned ?? [])
  const ofPages: TrafficSample[] = all.flatMap(each => each.brokenPages ?? [])
  const retried: number[] = all.flatMap(each => each.retried ?? [])
  const isBack: boolean = returned.filter(({ requests }) => requests > 0).length > returned.length / 2
  return {
    count: Math.max(...all.map(({ count }) => count)),
    hurt: Math.max(...all.map(({ hurt: affected }) => affected)),
    rejected: Math.max(...all.map(({ rejected = 0 }) => rejected)),
    brokenPages: ofPages.length === 0 ? undefined : sumSamples(ofPages),
    retried: retried.length === 0 ? undefined : retried.reduce((sum, each) => sum + each),
    equal: joinShares('equal'),
    main: joinShares('main'),
    returned: returned.length === 0 ? undefined : sumSamples(isBack ? returned : []),
  }
}

function sumSamples(all: readonly TrafficSample[]): TrafficSample {
  return {
    requests: sumBy(all, sample => sample.requests),
    failed: sumBy(all, sample => sample.failed),
  }
}
