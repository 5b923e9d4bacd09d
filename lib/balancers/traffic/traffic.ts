import { presentSeconds } from '@lvs/host/network'
import { sumBy } from 'es-toolkit/math'

/**
 * The traffic model: how many requests of real clients to a program, a website, a pool or a server have failed or were slow.
 * It is plain JSON, without anything that clients have sent.
 */

/** All sources of numbers about traffic. */
export const trafficSources = [
  'counters', // of a proxy; they also contain the test requests
  'log',
  'connections', // of IPVS, which sees no status, and cannot tell scanners from clients
  'own requests', // the test requests that the monitoring host sends to real servers directly
  'lifetimes', // of the connections of IPVS, only if they differ between real servers
  'handshakes', // of IPVS, only if unanswered ones have taken the place of the usual clients
  'segments', // of TCP: a resent one has failed
] as const
/** Where the numbers about traffic come from. */
export type TrafficSource = (typeof trafficSources)[number]

/** The ways in which the request of a client can fail. */
export const failureKinds = [
  'status', // the server has answered with an error
  'timeout',
  'no connection',
  'broken off',
  'suspended', // the proxy has stopped using all servers for a while, after their errors
  'queue', // the request has waited too long for a free server
  'proxy', // the proxy itself has answered with an error
] as const

/** How a request has failed, with the HTTP status if there is one. */
export interface RequestFailure {
  readonly kind: (typeof failureKinds)[number]
  /** The HTTP status that the client received. */
  readonly code?: number | undefined
  /** Set if the proxy has not sent the request to the pool or the website that has its page. */
  readonly isMisrouted?: true | undefined
}

/** The statuses for a body, a URL or headers that exceed a limit. */
export const tooLarge: ReadonlySet<number | undefined> = new Set([413, 414, 431, 494])

/**
 * The requests that have ended within some seconds.
 * A 4xx and a client that gave up only count as failures for a lost page (one that has worked before).
 */
export interface TimeBucket {
  /** Seconds between the end of the bucket and the snapshot. */
  readonly age: number
  readonly seconds: number
  readonly requests: number
  readonly failed: number
  /** The most frequent failure. */
  readonly failure?: RequestFailure | undefined
  /** The time until the response began. It is the median, or the mean for counters. */
  readonly ms?: number | undefined
  /** The number of requests that took a second or more. Only a log shows that. */
  readonly late?: number | undefined
  /** The number of 4xx that have not counted as failures, of clients that get other pages. Only a real server reports it. */
  readonly denied?: number | undefined
}

/** A number of requests, and how many of them have failed. */
export type TrafficSample = Pick<TimeBucket, 'requests' | 'failed'>

/** Counts the client addresses in a bucket and in all newer ones, for one kind of impact: failures or slow responses. */
export interface VisitorCounts {
  readonly count: number
  /** The number of affected visitors. */
  readonly hurt: number
  /** The further visitors that have only got 4xx, as scanners do. They show no repair. */
  readonly rejected?: number | undefined
  /** The impact if each visitor has the same weight. Absent if fewer than three are affected. */
  readonly equal?: TrafficSample | undefined
  /** The impact on the addresses that usually bring most requests, such as those of a CDN. Absent if they were never affected. */
  readonly main?: TrafficSample | undefined
  /** The requests of the visitors that were affected last, once enough of them are back. Absent if the history shows no impact. */
  readonly returned?: TrafficSample | undefined
  /** The requests for the pages that failed or were slow repeatedly. Absent if the host knows no impact. */
  readonly brokenPages?: TrafficSample | undefined
  /**
   * The number of requests that the last fault could have affected. It omits the visitors that the fault has spared, such as
   * monitors, and the 4xx of scanners. Absent if the history shows no impact.
   */
  readonly retried?: number | undefined
}

/**
 * A bucket of the long-term history. Only a log fills the extra fields.
 * Its response times then omit the pages that are slow by design.
 */
export interface HistoryBucket extends TimeBucket {
  /** The number of requests with a known response time. */
  readonly timed?: number | undefined
  /** The response time of the slowest 5 % of the timed requests. */
  readonly lateMs?: number | undefined
  /** `visitors` counts the visitors with failures, and `waiting` those with slow responses. */
  readonly visitors?: VisitorCounts | undefined
  readonly waiting?: VisitorCounts | undefined
}

/** The failure share and response time of healthy traffic. A fault does not change them. */
export interface TrafficBaseline {
  readonly share?: number | undefined
  readonly ms?: number | undefined
}

/** The requests of real clients that one source has seen, in time buckets. */
export interface Traffic {
  readonly source: TrafficSource
  /** The time buckets of the last minutes, the newest first. They may have gaps. A healthy subject has only one or two. */
  readonly buckets: readonly TimeBucket[]
  /** The long-term history, the newest bucket first. With thin traffic, it reaches back for days. */
  readonly past?: readonly HistoryBucket[] | undefined
  readonly usual?: TrafficBaseline | undefined
  /** The failures of one or two visitors among others. The buckets do not contain them. */
  readonly lone?: number | undefined
  /** The most frequent 4xx that has not counted as a failure, if it is frequent. `isWide`: many clients get it. */
  readonly rejected?:
    | { readonly code: number; readonly share: number; readonly isWide?: true | undefined }
    | undefined
  /** The share of slow requests for pages that were fast before. */
  readonly slowShare?: number | undefined
  /** The seconds since each of the last clients from other networks has got a response, the newest first. */
  readonly remote?: readonly number[] | undefined
  /** Set if the numbers are an estimate: the source has only shown one of so many. */
  readonly oneIn?: number | undefined
}

/** Traffic shows what clients get now if its last requests have ended within so many seconds. */
export const freshSeconds: number = 10
/** The seconds that the time buckets reach back. */
export const bucketRangeSeconds: number = 300
/** The maximum age of a usable earlier run. An older one says little about the present. */
export const maxRunIntervalSeconds: number = 660
/** The maximum number of recent time buckets that one source keeps. */
export const maxBuckets: number = 24
/** The maximum number of time buckets in the history of one source. */
export const maxPastBuckets: number = 48
/** How far the history of a source goes back. */
export const maxPastSeconds: number = 7 * 86_400
/** The maximum age, in seconds, of an impact that opens an alarm. An older one may still add to a newer one. */
export const maxImpactAge: number = 3_600
/** The minimum number of failures that can prove anything. */
export const minFailures: number = 5
/** The default threshold for the share of failed requests. */
export const defaultFailureThreshold: number = 0.05
/** The threshold for the share of slow responses, if only the median time is known. */
export const medianShare: number = 0.5
/** The approximate number of test requests that one run sends to a proxy. */
export const testRequestsPerRun: number = 10
/** The minimum time of a slow response. */
export const slowMs: number = 1_000

/** Returns the share of failed requests, from 0 to 1. */
export function shareOf({ requests, failed }: TrafficSample): number {
  return requests === 0 ? 0 : failed / requests
}

/** Sums consecutive buckets, or the buckets of several subjects at the same time. */
export function sumBuckets(all: readonly TimeBucket[]): TimeBucket {
  const age: number = all.reduce((min, bucket) => Math.min(min, bucket.age), all[0]?.age ?? 0)
  const begin: number = all.reduce((max, bucket) => Math.max(max, bucket.age + bucket.seconds), age)
  return {
    age,
    seconds: roundSeconds(begin - age),
    requests: sumBy(all, bucket => bucket.requests),
    failed: sumBy(all, bucket => bucket.failed),
    failure: findMostFrequentFailure(all),
    ms: findMedianMs(all),
    denied: sumBy(all, bucket => bucket.denied ?? 0) || undefined,
    late: sumBy(all, bucket => bucket.late ?? 0) || undefined,
  }
}

/** Rounds to a tenth of a second, which keeps the stored JSON short. */
export function roundSeconds(seconds: number): number {
  return Math.round(seconds * 10) / 10
}

export function findMostFrequentFailure(
  all: readonly Pick<TimeBucket, 'failure' | 'failed'>[],
): RequestFailure | undefined {
  const counts: { readonly failure: RequestFailure; failed: number }[] = []
  for (const { failure, failed } of all) {
    if (failure === undefined) continue
    const same = counts.find(
      count => count.failure.kind === failure.kind && count.failure.code === failure.code,
    )
    if (same === undefined) counts.push({ failure, failed })
    else same.failed += failed
  }
  return counts.sort((one, other) => other.failed - one.failed)[0]?.failure
}

function findMedianMs(all: readonly TimeBucket[]): number | undefined {
  const timed: TimeBucket[] = all.filter(({ ms, requests }) => ms !== undefined && requests > 0)
  let left: number = sumBy(timed, bucket => bucket.requests) / 2
  for (const { ms, requests } of timed.toSorted((one, other) => Number(one.ms) - Number(other.ms))) {
    left -= requests
    if (left <= 0) return ms
  }
  return undefined
}

/** Sums the buckets of about the last minute. It stops at a gap, so that the seconds of the sum give a rate. */
export function sumPresent({ buckets }: Pick<Traffic, 'buckets'>, seconds = presentSeconds): TimeBucket {
  const end: number = buckets.findIndex(({ age }, at) => {
    const newer: TimeBucket | undefined = buckets[at - 1]
    return newer !== undefined && (age >= seconds || age > newer.age + newer.seconds + 1.5)
  })
  return sumBuckets(end < 0 ? buckets : buckets.slice(0, end))
}

/** Counts the newest buckets that have at most a tenth of the request rate of the last minute. 0 if that whole minute is idle. */
export function countIdle({ buckets }: Pick<Traffic, 'buckets'>): number {
  const { requests, seconds } = sumPresent({ buckets })
  const end: number = buckets.findIndex(
    bucket => bucket.requests > (0.1 * bucket.seconds * requests) / seconds,
  )
  return (buckets[end]?.age ?? presentSeconds) < presentSeconds ? end : 0
}

/** The ages at which the buckets of a log end. The newest ones are short, so that a repair shows soon. */
export const bucketBorders: readonly number[] = [
  ...[0, 2, 4, 6, 8, 10, 15, 20, 25, 30, 35, 40, 45, 50, 60],
  ...[90, 120, 150, 180, 210, 240, 270, bucketRangeSeconds],
]

/** Returns the part of a bucket between the ages `end` (newer) and `begin` (older), or [] for none. Its counts have fractions. */
export function cutBucket(whole: TimeBucket, end: number, begin: number): TimeBucket | [] {
  const age: number = Math.max(whole.age, end)
  const seconds: number = Math.min(whole.age + whole.seconds, begin) - age
  const part: number = seconds / whole.seconds
  return seconds <= 0
    ? []
    : {
        ...whole,
        age,
        seconds,
        requests: whole.requests * part,
        failed: whole.failed * part,
        late: whole.late && whole.late * part,
      }
}
