/**
 * Prepares the request statistics of a pool or a server for the statistical test in impact.ts, which decides whether clients are affected.
 * A slow response counts like a failed request here, so that this one test covers both the error rate and the latency.
 */
import {
  bucketRangeSeconds,
  type HistoryBucket,
  roundSeconds,
  shareOf,
  slowMs,
  type TimeBucket,
  type Traffic,
  type TrafficSample,
  type VisitorCounts,
} from './traffic.ts'

/** A time window from the newest request backwards. `failed` counts the affected requests, also if they were only slow. */
export interface TrafficWindow extends TimeBucket {
  readonly visitors?: VisitorCounts | undefined
}

/** The longest pause within one fault. After a longer pause with so many requests, a new fault begins. */
const maxPause = { seconds: 30, requests: 10 }

/**
 * Returns the buckets with the affected requests in `failed`. A log counts its `timed` responses and the `late` ones
 * (a second or more). `lateMs` is the time of its slowest 5 %, `ms` the median, and `waiting` counts the visitors.
 * @param minMs if given, a request is affected if it takes so long, and not if it fails
 */
export function selectImpact(
  all: readonly HistoryBucket[],
  minMs: number | undefined,
): readonly TrafficWindow[] {
  if (minMs === undefined) return all
  if (!countsSlowResponses(all, minMs))
    return all.flatMap(({ age, seconds, requests, ms }) =>
      ms === undefined ? [] : { age, seconds, requests, ms, failed: ms >= minMs ? requests : 0 },
    )
  const total = { requests: 0, failed: 0 }
  return all.flatMap(({ age, seconds, timed, late = 0, lateMs = 0, ms = 0, waiting }): TrafficWindow | [] => {
    // If the median is slow, but below the threshold, only a part of the slow responses has reached the threshold.
    const failed: number =
      lateMs < minMs ? 0 : Math.min(late, ms >= minMs || ms < slowMs ? late : (timed ?? 0) / 3)
    total.requests += late
    total.failed += failed
    const visitors = waiting && scaleImpact(waiting, shareOf(total))
    return timed === undefined ? [] : { age, seconds, requests: timed, failed, ms: lateMs, visitors }
  })
}

/** True if the buckets count slow responses, which only a log does. Other sources have one time for all requests of a bucket. */
export function countsSlowResponses(all: readonly HistoryBucket[], minMs: number): boolean {
  return minMs >= slowMs && all.some(({ waiting }) => waiting)
}

function scaleImpact(
  { count, hurt: affected, equal, main, returned, brokenPages, retried }: VisitorCounts,
  factor: number,
): VisitorCounts {
  const scale = (sample: TrafficSample | undefined): TrafficSample | undefined =>
    sample && { requests: sample.requests, failed: sample.failed * factor }
  return {
    count,
    hurt: Math.round(affected * factor),
    equal: scale(equal),
    main: scale(main),
    returned: scale(returned),
    brokenPages: scale(brokenPages),
    retried,
  }
}

/** Returns the windows of the first bucket, of the first two, and so on. They only have counts. */
export function listWindows(all: readonly TrafficWindow[]): TrafficWindow[] {
  const age: number = all[0]?.age ?? 0
  let requests: number = 0
  let failed: number = 0
  return all.map(window => {
    requests += window.requests
    failed += window.failed
    return {
      age,
      seconds: roundSeconds(window.age + window.seconds - age),
      requests,
      failed,
      visitors: window.visitors,
    }
  })
}

/**
 * Returns the share of affected requests of the typical visitor. Without addresses, each request is a visitor.
 * `equal` gives each visitor the same weight, and `main` has the addresses that bring most requests, such as a CDN.
 */
export function rateImpact(window: TrafficWindow): number {
  const { visitors } = window
  const samples = visitors ? [visitors.equal, visitors.main] : [window]
  return Math.max(...samples.map(sample => (sample ? shareOf(sample) : 0)))
}

/**
 * Returns the buckets that may open an alarm.
 * Over hours, scanners leave many failed connections, so the history of connections only ends an alarm.
 */
export function selectPast({ source, past, buckets }: Traffic): readonly HistoryBucket[] {
  return source === 'connections' ? buckets : (past ?? buckets)
}

/**
 * Returns how long the newest fault has lasted, and its longest pause, in seconds. `all` has the newest bucket first.
 * A bucket belongs to the fault if its share of failures is more than a third of that of `fault`.
 */
export function measureFaultDuration(
  all: readonly TimeBucket[],
  fault: TrafficSample,
): { readonly lasted: number; readonly pause: number } {
  const affected: number[] = all.flatMap((bucket, at) => (shareOf(bucket) > shareOf(fault) / 3 ? at : []))
  // One failure long before or after a burst does not make it last.
  const isStray = (at: number = -1, neighbour: number = -1): boolean =>
    all[at]?.failed === 1 && Math.abs(Number(all[at]?.age) - Number(all[neighbour]?.age)) > bucketRangeSeconds
  const places: number[] = affected.slice(
    isStray(affected[0], affected[1]) ? 1 : 0,
    isStray(affected.at(-1), affected.at(-2)) ? -1 : undefined,
  )
  const newest: TimeBucket | undefined = all[places[0] ?? -1]
  let lasted: number = 0
  let pause: number = 0
  for (const [number, at] of places.slice(1).entries()) {
    const { seconds = 0, requests = 0 } = listWindows(all.slice((places[number] ?? 0) + 1, at)).at(-1) ?? {}
    if (seconds > maxPause.seconds && requests >= maxPause.requests) break
    pause = Math.max(pause, Math.min(seconds, maxPause.seconds))
    lasted = (all[at]?.age ?? 0) - (newest?.age ?? 0) - (newest?.seconds ?? 0)
  }
  return { lasted: Math.max(0, Math.round(lasted)), pause }
}
