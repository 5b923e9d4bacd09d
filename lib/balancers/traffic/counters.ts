/**
 * Turns cumulative request counters into traffic.
 * If requests have failed, it reads the counters again, to see whether they still do.
 */

import { presentSeconds } from '@lvs/host/network'
import { type Probes, pause } from '@lvs/host/probes'
import { type Deadline, remaining } from '@lvs/plugin'
import { sumBy } from 'es-toolkit/math'
import { continueTraffic, loadTraffic, type SavedTraffic } from './saved-traffic.ts'
import {
  failureKinds,
  maxRunIntervalSeconds,
  minFailures,
  type RequestFailure,
  roundSeconds,
  shareOf,
  sumBuckets,
  type TimeBucket,
  type Traffic,
  type TrafficSource,
} from './traffic.ts'

export interface RequestCounts {
  readonly requests: number
  /** The failed requests by kind. Each is counted in exactly one kind. */
  readonly failures: Readonly<Partial<Record<RequestFailure['kind'], number>>>
  /** The mean time of the last requests. */
  readonly ms?: number | undefined
}

/** The request counters of a balancer at one moment. The keys of `counts` name pools and servers. */
export interface CounterReading {
  /** Identifies the period since the counters were last reset, as by a reload or a boot. */
  readonly run: string
  /** The seconds since the counters were last reset. undefined if that is unknown. */
  readonly seconds?: number | undefined
  readonly counts: ReadonlyMap<string, RequestCounts>
}

/** The counters of one balancer, and how to read them again. */
export interface CounterSource {
  /** A part of the name of the state file. */
  readonly name: string
  readonly source: TrafficSource
  /** A reading that was just taken. */
  readonly first: CounterReading
  /** A reading from a moment before. If no history is saved, it avoids the pause for a second reading. */
  readonly earlier?: TimedCounterReading | undefined
  /** The minimum share of failures for which the counters are read again. */
  readonly leastShare?: number
  readonly readAgain?: () => Promise<CounterReading | undefined>
  /** Computes the mean response time between two readings, if `ms` of the later one also contains older requests. */
  readonly measure?: (after: RequestCounts, before: RequestCounts) => number | undefined
}

interface TimedCounterReading extends CounterReading {
  /** Milliseconds since the epoch. */
  readonly time: number
}

interface StoredReading {
  readonly run: string
  readonly counts: readonly (readonly [string, RequestCounts])[]
}

/** Milliseconds before each further reading. */
const pausesMs: readonly number[] = [1_000, 2_000]
/** The milliseconds to leave for all that follows the last reading. */
const reserveMs: number = 3_000
/**
 * The usual share of failures to assume until the real one is known.
 * A healthy website may have this share, and must not slow down the snapshot.
 */
const assumedShare: number = 0.015
const zeroCounts: RequestCounts = { requests: 0, failures: {} }

/** Returns the traffic of each key from the rise of its counters, and saves the last reading for the next run. */
export async function followCounters(
  { name, source, first, earlier, leastShare: minShare = 0.005, readAgain, measure }: CounterSource,
  probes: Probes,
  deadline: Deadline,
): Promise<Map<string, Traffic>> {
  let last: TimedCounterReading = { ...first, time: deadline.today() }
  const saved = await loadTraffic<StoredReading>(name, probes, deadline)
  const start: TimedCounterReading | undefined = findStart(saved, last) ?? earlier
  const taken: TimedCounterReading[] = start === undefined ? [last] : [last, start]
  for (const milliseconds of readAgain === undefined ? [] : pausesMs) {
    if (!needsAnotherReading(taken, saved, minShare) || remaining(deadline) < milliseconds + reserveMs) break
    await pause(milliseconds, deadline)
    const next: CounterReading | undefined = await readAgain?.()
    // A failed reading loses no request, because the next run counts from the last good one.
    if (next?.run !== first.run) break
    last = { ...next, time: deadline.today() }
    taken.unshift(last)
  }
  const buckets = new Map([...last.counts.keys()].map(key => [key, listBuckets(key, taken, measure)]))
  const reading: StoredReading = { run: last.run, counts: [...last.counts] }
  return continueTraffic(saved, { source, time: last.time, buckets, own: reading })
}

/** Returns the baseline: the reading of the last run (`own`), or else the moment at which all counters were zero. */
function findStart(
  { time = 0, own }: SavedTraffic<StoredReading>,
  now: TimedCounterReading,
): TimedCounterReading | undefined {
  if (own?.run === now.run && now.time - time <= maxRunIntervalSeconds * 1000 && Array.isArray(own.counts))
    return { run: own.run, counts: new Map(own.counts), time }
  if (now.seconds === undefined) return undefined
  // If no request has failed since the reset, none has failed recently either. So even an old reset can be the baseline.
  const isClean: boolean = now.counts.values().every(each => countFailed(each) === 0)
  if (now.seconds > maxRunIntervalSeconds && !isClean) return undefined
  const counts = new Map([...now.counts.keys()].map(key => [key, zeroCounts]))
  return { run: now.run, counts, time: now.time - now.seconds * 1000 }
}

export function countFailed({ failures }: RequestCounts): number {
  return sumBy(failureKinds, kind => failures[kind] ?? 0)
}

/**
 * True if another reading is needed: there is only one, or unusually many requests fail.
 * @param taken the newest first
 */
function needsAnotherReading(
  taken: readonly TimedCounterReading[],
  { subjects, time = 0 }: SavedTraffic<StoredReading>,
  minShare: number,
): boolean {
  const [last] = taken
  if (last === undefined || taken.length === 1) return true
  return last.counts.keys().some(key => {
    const kept = subjects.get(key)
    const recent = kept?.buckets.filter(({ age }) => age + (last.time - time) / 1000 < presentSeconds) ?? []
    const sum: TimeBucket = sumBuckets([...listBuckets(key, taken), ...recent])
    // A short bucket has few failures, even during a fault. So fewer than `minFailures` already justify another reading.
    const min: number = sum.seconds < 2 ? 1 : minFailures - 2
    return sum.failed >= min && shareOf(sum) >= Math.max(minShare, 2 * (kept?.usual?.share ?? assumedShare))
  })
}

/** Returns one time bucket for each pair of consecutive readings. `taken` and the result have the newest first. */
function listBuckets(
  key: string,
  taken: readonly TimedCounterReading[],
  measure?: CounterSource['measure'],
): TimeBucket[] {
  const now: number = taken[0]?.time ?? 0
  return taken.flatMap((later, at): TimeBucket | [] => {
    const earlier: TimedCounterReading | undefined = taken[at + 1]
    const [before, after] = [earlier, later].map(reading => reading?.counts.get(key))
    if (earlier === undefined || before === undefined || after === undefined) return []
    const age: number = roundSeconds((now - later.time) / 1000)
    const ms: number | undefined =
      measure && after.requests > before.requests ? measure(after, before) : after.ms
    return subtract({ ...after, ms }, before, {
      age,
      seconds: roundSeconds((later.time - earlier.time) / 1000),
    })
  })
}

/**
 * Returns the difference of two readings as a time bucket.
 * Returns none if the counters have fallen: they were cleared at an unknown time.
 */
function subtract(
  after: RequestCounts,
  before: RequestCounts,
  time: Pick<TimeBucket, 'age' | 'seconds'>,
): TimeBucket | [] {
  const rises = failureKinds.map(kind => ({
    kind,
    by: (after.failures[kind] ?? 0) - (before.failures?.[kind] ?? 0),
  }))
  const requests: number = after.requests - before.requests
  const failed: number = sumBy(rises, ({ by }) => by)
  if (!(requests >= 0 && failed >= 0)) return []
  const [max] = rises.toSorted((one, other) => other.by - one.by)
  return {
    ...time,
    // A request may fail in a later bucket than that of its beginning.
    requests: Math.max(requests, failed),
    failed,
    failure: max && failed > 0 ? { kind: max.kind } : undefined,
    ms: requests > 0 ? after.ms : undefined,
  }
}
