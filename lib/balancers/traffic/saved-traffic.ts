/**
 * Saves the traffic of a host from one run to the next, and learns its usual values. So each caller gets the same history.
 * A "subject" is a program, a website, a pool or a server. It has the `buckets` of the last minutes and the long-term `past`,
 * both the newest first. The `age` of a time bucket is the seconds since its end.
 */

import { presentSeconds } from '@lvs/host/network'
import type { Probes } from '@lvs/host/probes'
import { openStored, type StoredFile, storedFiles } from '@lvs/host/state'
import type { Deadline } from '@lvs/plugin'
import { poolOf } from './keys.ts'
import { calmBuckets, continuePast, mayAlarm, shortenPast, sumPast } from './past.ts'
import {
  bucketRangeSeconds,
  countIdle,
  defaultFailureThreshold,
  freshSeconds,
  type HistoryBucket,
  maxBuckets,
  maxPastBuckets,
  minFailures,
  roundSeconds,
  shareOf,
  slowMs,
  sumBuckets,
  sumPresent,
  type TimeBucket,
  type Traffic,
  type TrafficBaseline,
  type TrafficSource,
} from './traffic.ts'

/** The saved traffic of one subject. */
interface SavedSubjectTraffic {
  /** The time buckets. Their ages count from the time of the file. */
  readonly buckets: readonly TimeBucket[]
  readonly past?: readonly HistoryBucket[] | undefined
  readonly usual?: TrafficBaseline | undefined
}

interface TrafficFileContent<Own> {
  readonly time: number
  readonly subjects: readonly (readonly [key: string, SavedSubjectTraffic])[]
  readonly own?: Own | undefined
}

/** The traffic that the last run has saved, and the file to save it in again. */
export interface SavedTraffic<Own> {
  /** undefined if the network namespace is unknown. */
  readonly file: StoredFile<TrafficFileContent<Own>> | undefined
  /** The time of the last run, in milliseconds since the epoch. undefined without one. */
  readonly time?: number
  readonly subjects: ReadonlyMap<string, SavedSubjectTraffic>
  /** Extra data that the source itself has saved. */
  readonly own?: Own | undefined
}

/** The usual values follow a change within about so many seconds. */
const learningSeconds: number = 1_800
/** The minimum number of requests that a run needs to change the usual values. */
const minToLearn: number = 50

/**
 * Opens the state file of this network namespace, because several namespaces may share a state directory.
 * Returns undefined if the namespace is unknown.
 */
export async function openOfNamespace<Content>(
  kind: typeof storedFiles.traffic | typeof storedFiles.visitors,
  name: string,
  probes: Probes,
): Promise<StoredFile<Content> | undefined> {
  const namespace = await probes.describeFile('/proc/self/ns/net')
  return namespace.ok ? openStored<Content>(kind, `${name}-${namespace.value.inode}`, probes) : undefined
}

/**
 * Loads the traffic of the last run, unless it is too old.
 * @param name distinguishes this source from the others of its host
 */
export async function loadTraffic<Own = never>(
  name: string,
  probes: Probes,
  deadline: Deadline,
): Promise<SavedTraffic<Own>> {
  const file = await openOfNamespace<TrafficFileContent<Own>>(storedFiles.traffic, name, probes)
  const saved: TrafficFileContent<Own> | undefined = await file?.load()
  if (saved === undefined || !file?.isFresh(saved.time, deadline.today()))
    return { file, subjects: new Map() }
  return { file, time: saved.time, subjects: new Map(saved.subjects), own: saved.own }
}

/** The traffic that one run has observed. */
export interface TrafficUpdate<Own> {
  readonly source: TrafficSource
  /** The time from which the ages of the buckets count, in milliseconds since the epoch. */
  readonly time: number
  /** The time buckets of each subject, the newest first. A subject without any is dropped. */
  readonly buckets: ReadonlyMap<string, readonly TimeBucket[]>
  /** The long-term history of each subject. A log derives it from its visits. */
  readonly pasts?: ReadonlyMap<string, readonly HistoryBucket[]>
  readonly own?: Own | undefined
}

/** Merges new traffic with the saved traffic, saves the result for the next run, and returns it. */
export async function continueTraffic<Own>(
  lastRun: SavedTraffic<Own>,
  { source, time, buckets, pasts, own }: TrafficUpdate<Own>,
): Promise<Map<string, Traffic>> {
  const pause: number = (time - (lastRun.time ?? time)) / 1000
  const all = [...buckets].map(([key, fresh]) => {
    const earlier: SavedSubjectTraffic | undefined = lastRun.subjects.get(key)
    const past = pasts?.get(key) ?? followPast(source, fresh, earlier, pause)
    return { key, buckets: addEarlier(fresh, earlier?.buckets ?? [], pause), past, usual: earlier?.usual }
  })
  const subjects = all.map(({ key, ...each }): [string, SavedSubjectTraffic] => [
    key,
    {
      buckets: joinCalm(each.buckets),
      past: pasts ? undefined : each.past,
      usual: learnUsualValues(each, pause),
    },
  ])
  await lastRun.file?.save({ time, subjects, own })
  // Healthy traffic is reduced to a few buckets. But if one server of a pool may have a fault, all of them keep their buckets,
  // because the judge compares them within the same seconds.
  const alarming = new Set(all.flatMap(({ key, past }) => (mayAlarm(past) ? poolOf(key) : [])))
  const notCalm = new Set(all.flatMap(({ key, ...each }) => (isCalm(each) ? [] : poolOf(key))))
  return new Map(
    all.map(({ key, ...each }) => [
      key,
      {
        source,
        usual: each.usual,
        buckets: notCalm.has(poolOf(key)) ? each.buckets : condense(each),
        past: each.past && shortenPast(each.past, alarming.has(poolOf(key)) ? maxPastBuckets : calmBuckets),
      },
    ]),
  )
}

/**
 * Continues the long-term history for counters and connections.
 * A director may have thousands of real servers, so connections only keep a history that has failures.
 */
function followPast(
  source: TrafficSource,
  fresh: readonly TimeBucket[],
  earlier: SavedSubjectTraffic | undefined,
  pause: number,
): TimeBucket[] | undefined {
  if (source !== 'counters' && source !== 'connections') return undefined
  const past: TimeBucket[] = continuePast(fresh, earlier?.past ?? earlier?.buckets, pause)
  return source === 'counters' || sumBuckets(past).failed >= minFailures ? past : undefined
}

/** Appends the saved buckets that are older than the fresh ones. `pause` is the seconds since the last run. */
function addEarlier(
  fresh: readonly TimeBucket[],
  earlier: readonly TimeBucket[],
  pause: number,
): TimeBucket[] {
  const { age, seconds } = sumBuckets(fresh)
  const older: TimeBucket[] = earlier
    .map(bucket => ({ ...bucket, age: roundSeconds(bucket.age + pause) }))
    .filter(each => each.age > age + seconds - 0.5 && each.age < bucketRangeSeconds)
  return shortenPast([...fresh, ...older], maxBuckets)
}

/** True if no threshold could turn this traffic into a fault. The lowest one that a user can set is 0.5 %. */
function isCalm({ buckets }: SavedSubjectTraffic): boolean {
  const { failed, denied = 0 } = sumBuckets(buckets)
  const hasFailures: boolean = failed >= minFailures && buckets.some(bucket => shareOf(bucket) >= 0.005)
  return !hasFailures && denied < minFailures && buckets.every(({ ms = 0 }) => ms < slowMs)
}

/** Reduces about the last minute to one or two buckets. They still show whether the clients have stopped coming. */
function condense({ buckets }: SavedSubjectTraffic): TimeBucket[] {
  const measureRate = (part: readonly TimeBucket[]): number => {
    const { requests, seconds } = sumPresent({ buckets: part })
    return requests / seconds
  }
  // With counters, the bucket since the last run may begin with some seconds of the usual traffic.
  const hasDropped: boolean =
    Number(buckets[1]?.age) > freshSeconds &&
    Number(buckets[1]?.age) < presentSeconds &&
    measureRate(buckets.slice(0, 1)) < measureRate(buckets.slice(1)) / 2
  const end: number = countIdle({ buckets }) || Number(hasDropped)
  return (end > 0 ? [buckets.slice(0, end), buckets.slice(end)] : [buckets]).map(part =>
    sumPresent({ buckets: part }),
  )
}

/** Merges neighbouring buckets without failures, to keep the file small. */
function joinCalm(all: readonly TimeBucket[]): TimeBucket[] {
  const joined: TimeBucket[] = []
  for (const bucket of all) {
    const pair: TimeBucket[] = [...joined.slice(-1), bucket]
    const sum: TimeBucket = sumBuckets(pair)
    const isJoined: boolean = sum.failed === 0 && sum.seconds <= 30 && isCalm({ buckets: pair })
    if (isJoined) joined.splice(-1, 1, sum)
    else joined.push(bucket)
  }
  return joined
}

/**
 * Updates the usual failure share and response time from healthy traffic.
 * @param pause seconds since the last run
 */
function learnUsualValues(
  { buckets, past = [], usual }: SavedSubjectTraffic,
  pause: number,
): TrafficBaseline | undefined {
  const present: TimeBucket = sumPresent({ buckets })
  if (shareOf(present) >= defaultFailureThreshold) return usual
  if (present.requests < minToLearn) {
    // Thin traffic never has enough requests in one minute.
    const { timed = 0, ms } = sumPast(usual?.ms === undefined ? past : [])
    return timed < minFailures ? usual : { ...usual, ms }
  }
  const weight: number = Math.min(0.2, pause / learningSeconds)
  const follow = (old: number | undefined, now: number): number =>
    Number((old === undefined ? now : old + (now - old) * weight).toPrecision(3))
  const { ms } = present
  const isUsual: boolean =
    ms !== undefined && (usual?.ms === undefined || ms < Math.max(slowMs, 3 * usual.ms))
  return {
    share: follow(usual?.share, shareOf(present)),
    ms: isUsual ? follow(usual?.ms, ms ?? 0) : usual?.ms,
  }
}
