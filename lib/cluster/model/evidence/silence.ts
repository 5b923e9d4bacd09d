/**
 * The test for clients that vanish. It works on the time buckets of any source, so it covers all balancers.
 * A bucket has the requests of `seconds` seconds, and has ended `age` seconds before the snapshot.
 */

import {
  freshSeconds,
  sumBuckets,
  sumPresent,
  type TimeBucket,
  type Traffic,
  testRequestsPerRun,
} from '@lvs/balancers/traffic'
import { uniq } from 'es-toolkit/array'
import { sumBy } from 'es-toolkit/math'
import { clusterLimits } from '#wire/limits.ts'
import type { Snapshot } from '#wire/snapshot.ts'

/** The time buckets of one source. */
export type TimeSeries = Pick<Traffic, 'buckets'>

/** The newest period in which traffic has stopped or collapsed. Its rates are requests or connections per second. */
export interface TrafficDrop {
  readonly seconds: number
  readonly usual: number
  readonly remaining: number
}

/** The minimum duration of a drop. A log may wait in a buffer for some seconds. */
const minSeconds: number = 6
/** A drop only counts if the usual rate would have brought this many requests. */
export const minMissing: number = 2 * testRequestsPerRun
/** Traffic has collapsed if at most this part of the usual requests arrives. */
const collapsedPart: number = 0.25

/**
 * Returns how many test requests one minute of a source may contain.
 * Counters include all of them: those of several monitoring services and people, and the `visits` to websites.
 */
export function countOwnRequests(source: Traffic['source'], visits: number): number {
  return source === 'counters' ? 3 * testRequestsPerRun + visits : testRequestsPerRun
}

/** Returns when the runs of the last minute have ended, beginning with this one. */
export function listRecentRuns({ occurrences, ended }: Snapshot): number[] {
  const earlier: number[] = occurrences?.recentRuns?.filter(time => Math.abs(ended - time) < 60_000) ?? []
  return [ended, ...earlier].slice(0, clusterLimits.occurrences)
}

/** Counts the test requests to websites in about the last minute. */
export function countVisits({ websites, ended }: Snapshot): number {
  return (
    websites?.visits.filter(({ path, answer }) => path && answer && ended - answer.time < 90_000).length ?? 0
  )
}

/** Returns how many seconds all these sources reach back without a gap. 0 if one of them lacks the last seconds. */
export function measureReach(all: readonly TimeSeries[]): number {
  const reaches: number[] = all
    .map(series => sumPresent(series))
    .map(({ age, seconds }) => (age > freshSeconds ? 0 : age + seconds))
  return reaches.length === 0 ? 0 : Math.min(...reaches)
}

/** Returns the rate of the last minute, without its newest `skipped` seconds. 0 if `own` test requests could explain it. */
export function measureRate(all: readonly TimeSeries[], own: number, skipped: number = 0): number {
  // The buckets before a gap may come from before a reboot.
  const sums: TimeBucket[] = all.map(series => {
    const reach: number = measureReach([series])
    return sumBuckets(series.buckets.filter(({ age }) => age >= skipped && age < reach))
  })
  return sumBy(sums, ({ requests }) => requests) > own
    ? sumBy(sums, ({ requests, seconds }) => requests / Math.max(1, seconds))
    : 0
}

/**
 * Returns the period with the clearest drop of the traffic, or undefined if there is none.
 * @param findUsual returns the rate before a drop of so many seconds
 * @param maxSeconds limits the period, because a director has had no clients before it took over
 */
export function findDrop(
  all: readonly TimeSeries[],
  findUsual: (seconds: number) => number,
  maxSeconds: number = Infinity,
): TrafficDrop | undefined {
  const reach: number = Math.min(maxSeconds, measureReach(all))
  const buckets: TimeBucket[] = all.flatMap(({ buckets }) => buckets)
  // Each candidate is the newest `seconds`, from the end of one bucket until the snapshot.
  const drops = uniq([reach, ...buckets.map(({ age }) => age)])
    .filter(seconds => seconds >= minSeconds && seconds <= reach)
    .map(seconds => {
      // A bucket that overlaps the period counts completely.
      const requests: number = sumBy(buckets, ({ age, requests }) => (age < seconds ? requests : 0))
      return { seconds, usual: findUsual(seconds), remaining: requests / seconds }
    })
  // The clearest drop is the one whose requests stay furthest below the threshold for a collapse.
  const margin = ({ seconds, usual, remaining }: TrafficDrop): number =>
    seconds * (collapsedPart * usual - remaining)
  return drops
    .filter(drop => drop.usual * drop.seconds >= minMissing && margin(drop) >= 0)
    .sort((one, other) => margin(other) - margin(one))[0]
}

/** Returns the drop that the last minute shows by itself, without the rate of earlier runs. */
export function findRecentDrop(
  all: readonly TimeSeries[],
  own: number = testRequestsPerRun,
): TrafficDrop | undefined {
  return findDrop(all, seconds => measureRate(all, own, seconds))
}
