/** Extends and compacts the long-term traffic history of a subject, such as a pool or a server. */
import { sumBy } from 'es-toolkit/math'
import {
  bucketRangeSeconds,
  cutBucket,
  type HistoryBucket,
  maxBuckets,
  maxImpactAge,
  maxPastSeconds,
  minFailures,
  roundSeconds,
  slowMs,
  sumBuckets,
  type TimeBucket,
} from './traffic.ts'

/** The number of buckets in a history without recent failures or slow responses. */
export const calmBuckets: number = 3
/** The number of requests that is enough to prove any share that a threshold can have. */
const enoughRequests: number = 5_000

/** True if requests have failed or were slow in this time bucket. */
export function hasImpact({ failed, late = 0, ms = 0 }: HistoryBucket): boolean {
  return failed + late > 0 || ms >= slowMs
}

/**
 * Sums history buckets. `visitors` and `waiting` are cumulative, so they come from the oldest one.
 * @param all consecutive buckets, the newest first
 */
export function sumPast(all: readonly HistoryBucket[]): HistoryBucket {
  const { visitors, waiting } = all.at(-1) ?? {}
  // These buckets only serve to get the median of `lateMs`, weighted by the slow responses (`late`).
  const waits = all.map(({ late = 0, lateMs }) => ({
    age: 0,
    seconds: 0,
    requests: late,
    failed: 0,
    ms: lateMs,
  }))
  return {
    ...sumBuckets(all),
    timed: sumBy(all, ({ timed = 0 }) => timed) || undefined,
    lateMs: sumBuckets(waits).ms,
    visitors,
    waiting,
  }
}

/**
 * Reduces a history to `maxCount` buckets, by merging the neighbours that are shortest for their age.
 * The border at the last impact stays, because a repair begins there.
 */
export function shortenPast(past: readonly HistoryBucket[], maxCount: number): HistoryBucket[] {
  const all: HistoryBucket[][] = past.map(bucket => [bucket])
  const lastImpact: HistoryBucket | undefined = past.find(hasImpact)
  while (all.length > maxCount) {
    const costs: number[] = all.slice(1).map((older, at) => {
      const end: number = Number(all[at]?.[0]?.age)
      const { age, seconds } = older.at(-1) as HistoryBucket
      return older[0] === lastImpact ? Number.MAX_VALUE : (age + seconds - end) / (end + 10)
    })
    const at: number = costs.indexOf(Math.min(...costs))
    all[at]?.push(...(all.splice(at + 1, 1)[0] ?? []))
  }
  return all.map(buckets => (buckets.length === 1 ? (buckets[0] as HistoryBucket) : sumPast(buckets)))
}

/**
 * Adds new buckets to the history of a source that has no client addresses. `age` is the seconds since the end of a bucket.
 * @param pause seconds since the last run
 */
export function continuePast(
  fresh: readonly TimeBucket[],
  earlier: readonly TimeBucket[] | undefined,
  pause: number,
): TimeBucket[] {
  // A list of connections also has those that the last run has seen.
  const added = fresh.flatMap(bucket =>
    earlier && bucket.age + bucket.seconds > pause + 0.5 ? cutBucket(bucket, 0, pause) : bucket,
  )
  const older = (earlier ?? []).map(bucket => ({ ...bucket, age: roundSeconds(bucket.age + pause) }))
  const all: TimeBucket[] = []
  let requests: number = 0
  for (const bucket of [...added, ...older]) {
    if (bucket.age > (requests < enoughRequests ? maxPastSeconds : bucketRangeSeconds)) break
    if (bucket.requests > 0) all.push(bucket)
    requests += bucket.requests
  }
  return shortenPast(all, all.some(hasImpact) ? maxBuckets : calmBuckets)
}

/** True if some threshold could open an alarm for this history. Otherwise a few buckets are enough, to end one. */
export function mayAlarm(past: readonly HistoryBucket[] = []): boolean {
  const { failed, late = 0 } = sumBuckets(past)
  const hasEnough: boolean = failed + late >= minFailures || past.some(({ ms = 0 }) => ms >= slowMs)
  return hasEnough && past.some(bucket => hasImpact(bucket) && bucket.age < maxImpactAge)
}
