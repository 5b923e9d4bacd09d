/** One sequential test for failures and slow answers. Its window grows until the requests prove harm. */

import { evidence, weighMore } from './chance.ts'
import { hasEnded, type OpenFault } from './repair.ts'
import {
  maxHarmAge,
  medianShare,
  minFailures,
  type PastBucket,
  presentSeconds,
  type Sample,
  shareOf,
  slowMs,
  sumBuckets,
  type TimeBucket,
  type Traffic,
  usualLimit,
} from './traffic.ts'
import { countsWaits, listWindows, measureCourse, selectHarm, selectPast, type Window } from './windows.ts'

/** The newest window that shows it best. */
export type Harm = Window & OpenFault

export interface Expectation {
  /** The share that is too much. */
  readonly limit: number
  /** A share that chance must not explain, such as that of the siblings. */
  readonly share?: number | undefined
  /** Something was repaired so many seconds ago, so earlier requests do not count. */
  readonly since?: number | undefined
  /** The test is about answers that take so long. A source that does not count them needs so many requests. */
  readonly slow?: { readonly minMs: number; readonly minRequests: number }
}

/** Healthy traffic may have this part of the limit. */
const healthyPart: number = 0.4
/** Within days, even the errors of single scanners add up. */
const maxWindowSeconds: number = 10 * 3_600
/** Seconds. A shorter time only counts if nothing more is known. */
const minHarmSeconds: number = 5

export function findHarm(traffic: Traffic, expectation: Expectation): Harm | undefined {
  const { since = Number.POSITIVE_INFINITY, slow } = expectation
  const past: readonly PastBucket[] = selectPast(traffic)
  const whole: readonly Window[] = selectHarm(past, slow?.minMs)
  const all: Window[] = whole.filter(({ age, seconds }) => age + seconds <= since && age < maxWindowSeconds)
  const newest: Window | undefined = all.find(({ failed }) => failed > 0)
  if (newest === undefined || newest.age >= (newest.visitors ? maxHarmAge : presentSeconds)) return undefined
  const isOfMedian: boolean = slow !== undefined && !countsWaits(past, slow.minMs)
  const limit: number = isOfMedian ? medianShare : expectation.limit
  const minFailed: number = slow && isOfMedian ? slow.minRequests : minFailures
  const healthy: number = expectation.limit * healthyPart
  const usual: number = slow ? 0 : 1.25 * (traffic.usual?.share ?? 0)
  const expected: number = Math.min(0.9, Math.max(expectation.share ?? 0, healthy, usual))
  const weigh = (window: Window): number =>
    Math.max(
      0,
      ...listSamples(window, healthy).map(each => (shareOf(each) >= limit ? weighMore(each, expected) : 0)),
    )
  const windows: Window[] = listWindows(all)
  const proving: Window[] = windows.filter(
    (window, at) =>
      (window.seconds >= minHarmSeconds || at === windows.length - 1 || hasGap(all, at)) &&
      window.failed >= minFailed &&
      weigh(window) >= evidence.ofHarm,
  )
  const ranked: Window[] = proving.toSorted((one, other) => weigh(other) - weigh(one))
  const shown = ranked.find(each => Number(all[windows.indexOf(each)]?.age) < presentSeconds) ?? proving[0]
  if (shown === undefined) return undefined
  const proof: Window = ranked[0] ?? shown
  if (hasEnded(all, proof, limit)) return undefined
  // The past of a busy log may end before the last run, but its buckets do not.
  const buckets = traffic.stretches.map(each =>
    slow ? { ...each, failed: isOfMedian ? 0 : (each.late ?? 0) } : each,
  )
  // A repair that has not helped must not shorten the duration, so `since` does not count here.
  const courses: number[] = [whole, buckets].map(each => measureCourse(each, shown).lasted)
  // Below a second, an agent joins the buckets. Only the user sets such a limit.
  const lasted: number = Math.max(...courses, Number(slow?.minMs) < slowMs ? Math.round(proof.seconds) : 0)
  const harmed: Window[] = all.slice(0, windows.indexOf(shown) + 1).filter(({ failed }) => failed > 0)
  // One fault may follow another.
  const enough: number = listWindows(harmed).findIndex(({ failed }) => failed >= 2 * minFailures)
  const { failure } = sumBuckets(enough < 0 ? harmed : harmed.slice(0, enough + 1))
  return {
    ...shown,
    failure,
    ms: sumBuckets(harmed).ms,
    lasted,
    lastSeen: newest.age,
    proof,
  }
}

/** Returns the samples that may prove harm. A few hurt visitors among many prove nothing, whatever they have asked. */
function listSamples(window: Window, healthy: number): Sample[] {
  if (window.visitors === undefined) return [window]
  const { count, hurt, rejected = 0, equal, main } = window.visitors
  const isWide: boolean =
    weighMore({ requests: count + rejected, failed: hurt }, healthy) >= evidence.ofVisitors
  return [isWide ? equal : undefined, main].filter(each => each !== undefined)
}

/** Returns the evidence that the failures have reached a limit, and not only half of it. */
export function weighLimit(window: Window, limit: number): number {
  return Math.max(
    0,
    ...listSamples(window, usualLimit * healthyPart).map(each =>
      shareOf(each) >= limit ? weighMore(each, limit / 2) : 0,
    ),
  )
}

export function hasReached(window: Window, limit: number): boolean {
  return window.failed >= minFailures && weighLimit(window, limit) >= evidence.ofCritical
}

/** Returns the window of the last minute that has clearly reached a limit. Otherwise more failures before it could lower the state. */
export function findPeak(
  traffic: Traffic,
  limit: number,
  since: number = Number.POSITIVE_INFINITY,
): Window | undefined {
  const present = selectPast(traffic).filter(
    ({ age, seconds }) => age < presentSeconds && age + seconds <= since,
  )
  return listWindows(present).findLast(each => each.seconds >= minHarmSeconds && hasReached(each, limit))
}

/** The end of a busy log only shows a moment of each look. */
function hasGap(all: readonly TimeBucket[], at: number): boolean {
  const [newer, older] = all.slice(at, at + 2)
  return newer !== undefined && older !== undefined && older.age > newer.age + newer.seconds + minHarmSeconds
}
