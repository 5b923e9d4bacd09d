/**
 * Detects failed or slow requests with one sequential test: the window grows from the newest time bucket backwards, until
 * the requests prove that clients are affected. `age` is the seconds since the end of a bucket, and `failed` also counts
 * slow responses. "Evidence" n means that chance gives such a result about once in e^n trials.
 */

import { presentSeconds } from '@lvs/host/network'
import { hasEnded, type OpenFault } from './repair.ts'
import { evidence, evidenceAboveShare } from './significance.ts'
import {
  defaultFailureThreshold,
  type HistoryBucket,
  maxImpactAge,
  medianShare,
  minFailures,
  shareOf,
  slowMs,
  sumBuckets,
  type TimeBucket,
  type Traffic,
  type TrafficSample,
} from './traffic.ts'
import {
  countsSlowResponses,
  listWindows,
  measureFaultDuration,
  selectImpact,
  selectPast,
  type TrafficWindow,
} from './windows.ts'

/** A proven impact on clients, with the newest window that shows it best. */
export type TrafficImpact = TrafficWindow & OpenFault

export interface TrafficExpectation {
  /** The threshold for the share of affected requests. */
  readonly limit: number
  /** A baseline share that the failures must clearly exceed, such as that of the other servers of the pool. */
  readonly share?: number | undefined
  /** The seconds since a repair. Earlier requests do not count. */
  readonly since?: number | undefined
  /** Set to test for responses that take `minMs` or longer. A source that does not count them needs `minRequests` requests. */
  readonly slow?: { readonly minMs: number; readonly minRequests: number }
}

/** The fraction of the threshold that healthy traffic may reach. */
const healthyPart: number = 0.4
/** The maximum age of a request that counts. Within days, even the errors of single scanners add up. */
const maxWindowSeconds: number = 10 * 3_600
/** The minimum length of a window. A shorter one only counts if nothing more is known. */
const minImpactSeconds: number = 5

/** Returns the current impact on clients, or undefined if the requests prove none or show that it has ended. */
export function findImpact(traffic: Traffic, expectation: TrafficExpectation): TrafficImpact | undefined {
  const { since = Infinity, slow } = expectation
  const past: readonly HistoryBucket[] = selectPast(traffic)
  const history: readonly TrafficWindow[] = selectImpact(past, slow?.minMs)
  const all: TrafficWindow[] = history.filter(
    ({ age, seconds }) => age + seconds <= since && age < maxWindowSeconds,
  )
  const newest: TrafficWindow | undefined = all.find(({ failed }) => failed > 0)
  // Only a recent failure opens an alarm. A log with client addresses (`visitors`) may have thin traffic, so it gets longer.
  if (newest === undefined || newest.age >= (newest.visitors ? maxImpactAge : presentSeconds))
    return undefined
  // If a source has only one time for each bucket, all requests of a slow bucket count as slow, and half of all must be.
  const isOfMedian: boolean = slow !== undefined && !countsSlowResponses(past, slow.minMs)
  const limit: number = isOfMedian ? medianShare : expectation.limit
  const minFailed: number = slow && isOfMedian ? slow.minRequests : minFailures
  const healthy: number = expectation.limit * healthyPart
  // `expected` is the share that the failures must clearly exceed. The learned usual share gets a margin of 25 %.
  const usual: number = slow ? 0 : 1.25 * (traffic.usual?.share ?? 0)
  const expected: number = Math.min(0.9, Math.max(expectation.share ?? 0, healthy, usual))
  const weigh = (window: TrafficWindow): number =>
    Math.max(
      0,
      ...listSamples(window, healthy).map(sample =>
        shareOf(sample) >= limit ? evidenceAboveShare(sample, expected) : 0,
      ),
    )
  const windows: TrafficWindow[] = listWindows(all)
  const proving: TrafficWindow[] = windows.filter(
    (window, at) =>
      (window.seconds >= minImpactSeconds || at === windows.length - 1 || hasGap(all, at)) &&
      window.failed >= minFailed &&
      weigh(window) >= evidence.ofImpact,
  )
  const ranked: TrafficWindow[] = proving.toSorted((one, other) => weigh(other) - weigh(one))
  // The output shows the strongest window within the last minute, or else the shortest one that proves the impact.
  const shown =
    ranked.find(window => Number(all[windows.indexOf(window)]?.age) < presentSeconds) ?? proving[0]
  if (shown === undefined) return undefined
  const proof: TrafficWindow = ranked[0] ?? shown
  if (hasEnded(all, proof, limit)) return undefined
  // The history of a busy log may reach back less far than its recent buckets, so the duration is measured in both.
  const buckets = traffic.buckets.map(bucket =>
    slow ? { ...bucket, failed: isOfMedian ? 0 : (bucket.late ?? 0) } : bucket,
  )
  // A repair that has not helped must not shorten the duration, so `since` does not count here.
  const durations: number[] = [history, buckets].map(each => measureFaultDuration(each, shown).lasted)
  // Agents merge the buckets that are faster than `slowMs`. With a lower threshold, the whole proof counts as the duration.
  const lasted: number = Math.max(...durations, Number(slow?.minMs) < slowMs ? Math.round(proof.seconds) : 0)
  const affected: TrafficWindow[] = all
    .slice(0, windows.indexOf(shown) + 1)
    .filter(({ failed }) => failed > 0)
  // One fault may follow another, so only the newest failures decide which kind of failure is reported.
  const enough: number = listWindows(affected).findIndex(({ failed }) => failed >= 2 * minFailures)
  const { failure } = sumBuckets(enough < 0 ? affected : affected.slice(0, enough + 1))
  return {
    ...shown,
    failure,
    ms: sumBuckets(affected).ms,
    lasted,
    lastSeen: newest.age,
    proof,
  }
}

/**
 * Returns the samples that may prove an impact. A window without client addresses is its own sample.
 * `equal` gives each visitor the same weight. It only counts if clearly more than the share `healthy` of them are affected.
 * `main` has the addresses that usually bring most requests, such as a CDN. `rejected` visitors have only got 4xx.
 */
function listSamples(window: TrafficWindow, healthy: number): TrafficSample[] {
  if (window.visitors === undefined) return [window]
  const { count, hurt: affected, rejected = 0, equal, main } = window.visitors
  const isWide: boolean =
    evidenceAboveShare({ requests: count + rejected, failed: affected }, healthy) >= evidence.ofVisitors
  return [isWide ? equal : undefined, main].filter(sample => sample !== undefined)
}

/** Returns the evidence that the failures have reached a threshold, and not only half of it. */
export function evidenceForThreshold(window: TrafficWindow, limit: number): number {
  return Math.max(
    0,
    ...listSamples(window, defaultFailureThreshold * healthyPart).map(sample =>
      shareOf(sample) >= limit ? evidenceAboveShare(sample, limit / 2) : 0,
    ),
  )
}

/** True if enough requests have failed to prove that their share has reached `limit`. */
export function hasReached(window: TrafficWindow, limit: number): boolean {
  return window.failed >= minFailures && evidenceForThreshold(window, limit) >= evidence.ofCritical
}

/**
 * Returns the window of the last minute that has clearly reached a threshold.
 * Without it, more failures before that window could lower the state.
 */
export function findPeak(
  traffic: Traffic,
  limit: number,
  since: number = Infinity,
): TrafficWindow | undefined {
  const present = selectPast(traffic).filter(
    ({ age, seconds }) => age < presentSeconds && age + seconds <= since,
  )
  return listWindows(present).findLast(
    window => window.seconds >= minImpactSeconds && hasReached(window, limit),
  )
}

/** True if time is missing between this bucket and the next older one. The end of a busy log only shows a moment of each run. */
function hasGap(all: readonly TimeBucket[], at: number): boolean {
  const [newer, older] = all.slice(at, at + 2)
  return (
    newer !== undefined && older !== undefined && older.age > newer.age + newer.seconds + minImpactSeconds
  )
}
