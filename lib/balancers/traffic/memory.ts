/** A host keeps its traffic from one look to the next. So each caller gets the same past, whichever user or host it is. */

import type { Deadline } from '../../probe/deadline.ts'
import { openStored, type StoredFile } from '../../probe/files/stored-file.ts'
import type { Probes } from '../../probe/probes.ts'
import {
  countIdle,
  courseSeconds,
  fewestFailures,
  mostStretches,
  roundSeconds,
  type Stretch,
  shareOf,
  slowMs,
  sumPresent,
  sumStretches,
  type Traffic,
  type TrafficSource,
  type Usual,
  usualLimit,
} from './traffic.ts'

/** For a whole program. The name of a pool has no space. */
export const keyOfAll: string = 'all requests'

/** Servers have the key of their pool, a line break, and their own name. */
export function keyOfServer(pool: string, server: string): string {
  return `${pool}\n${server}`
}

/** The traffic of a real server in one virtual server. */
export interface ServerTraffic {
  /** As formatService() writes it. */
  readonly service: string
  /** `192.0.2.21:80` */
  readonly server: string
  readonly traffic: readonly Traffic[]
}

export function listByServer(all: Iterable<readonly [key: string, Traffic]>): ServerTraffic[] {
  return [...Map.groupBy(all, ([key]) => key)].map(([key, own]) => {
    const [service = '', server = ''] = key.split('\n')
    return { service, server, traffic: own.map(([, traffic]) => traffic) }
  })
}

interface Kept {
  /** Their ages count from the time of the file. */
  readonly stretches: readonly Stretch[]
  readonly usual?: Usual | undefined
}

interface Saved<Own> {
  readonly time: number
  readonly subjects: readonly (readonly [key: string, Kept])[]
  readonly own?: Own | undefined
}

export interface Memory<Own> {
  /** undefined if the network namespace is unknown. */
  readonly file: StoredFile<Saved<Own>> | undefined
  /** Milliseconds since the epoch. undefined without an earlier look. */
  readonly time?: number
  readonly subjects: ReadonlyMap<string, Kept>
  /** What the source itself has kept. */
  readonly own?: Own | undefined
}

/** The usual values follow a change within about so many seconds. */
const learningSeconds: number = 1_800
/** The requests that a look needs to change them. */
const fewestToLearn: number = 50

/** @param name tells this source from the others of its host */
export async function recallTraffic<Own = never>(
  name: string,
  probes: Probes,
  deadline: Deadline,
): Promise<Memory<Own>> {
  // Several network namespaces may share a store.
  const namespace = await probes.describeFile('/proc/self/ns/net')
  const file = namespace.ok
    ? openStored<Saved<Own>>('traffic', `${name}-${namespace.value.inode}`, probes)
    : undefined
  const saved: Saved<Own> | undefined = await file?.load()
  if (saved === undefined || !file?.isFresh(saved.time, deadline.today()))
    return { file, subjects: new Map() }
  return { file, time: saved.time, subjects: new Map(saved.subjects), own: saved.own }
}

/** What one look has seen. */
export interface News<Own> {
  readonly source: TrafficSource
  /** Their ages count from this time, in milliseconds since the epoch. */
  readonly time: number
  /** The newest first. A subject without any is forgotten. */
  readonly stretches: ReadonlyMap<string, readonly Stretch[]>
  readonly own?: Own | undefined
}

/** Joins the news with the past, and keeps both for the next look. */
export async function continueTraffic<Own>(
  memory: Memory<Own>,
  { source, time, stretches, own }: News<Own>,
): Promise<Map<string, Traffic>> {
  const pause: number = (time - (memory.time ?? time)) / 1000
  const all = [...stretches].map(([key, fresh]) => {
    const earlier: Kept | undefined = memory.subjects.get(key)
    return { key, stretches: addPast(fresh, earlier?.stretches ?? [], pause), usual: earlier?.usual }
  })
  const subjects = all.map(({ key, ...each }): [string, Kept] => [
    key,
    { stretches: joinCalm(each.stretches), usual: learn(each, pause) },
  ])
  await memory.file?.save({ time, subjects, own })
  // The judge compares the servers of a pool within the same seconds.
  const poolOf = (key: string): string | undefined => key.split('\n', 1)[0]
  const restless = new Set(all.flatMap(({ key, ...each }) => (isCalm(each) ? [] : poolOf(key))))
  return new Map(
    all.map(({ key, ...each }) => [
      key,
      {
        source,
        usual: each.usual,
        stretches: restless.has(poolOf(key)) ? each.stretches : condense(each),
      },
    ]),
  )
}

function addPast(fresh: readonly Stretch[], past: readonly Stretch[], pause: number): Stretch[] {
  const { age, seconds } = sumStretches(fresh)
  const older: Stretch[] = past
    .map(each => ({ ...each, age: roundSeconds(each.age + pause) }))
    .filter(each => each.age > age + seconds - 0.5 && each.age < courseSeconds)
  const all: Stretch[] = [...fresh, ...older]
  while (all.length > mostStretches) {
    const weights: number[] = all
      .slice(1)
      .map((each, at) => sumStretches([each, ...all.slice(at, at + 1)]))
      .map(pair => pair.seconds / (pair.age + 10))
    const at: number = weights.indexOf(Math.min(...weights))
    all.splice(at, 2, sumStretches(all.slice(at, at + 2)))
  }
  return all
}

/** No limit could make a fault of it. */
function isCalm({ stretches }: Kept): boolean {
  const { failed, denied = 0 } = sumStretches(stretches)
  const hasFailures: boolean = failed >= fewestFailures && stretches.some(each => shareOf(each) >= 0.005)
  return !hasFailures && denied < fewestFailures && stretches.every(({ ms = 0 }) => ms < slowMs)
}

/** About the last minute. It still shows whether the clients have stopped coming. */
function condense({ stretches }: Kept): Stretch[] {
  const end: number = countIdle({ stretches })
  return (end > 0 ? [stretches.slice(0, end), stretches.slice(end)] : [stretches]).map(part =>
    sumPresent({ stretches: part }),
  )
}

/** Keeps the file small. */
function joinCalm(all: readonly Stretch[]): Stretch[] {
  const joined: Stretch[] = []
  for (const each of all) {
    const pair: Stretch[] = [...joined.slice(-1), each]
    const sum: Stretch = sumStretches(pair)
    const isJoined: boolean = sum.failed === 0 && sum.seconds <= 30 && isCalm({ stretches: pair })
    if (isJoined) joined.splice(-1, 1, sum)
    else joined.push(each)
  }
  return joined
}

/** @param pause seconds since the last look */
function learn({ stretches, usual }: Kept, pause: number): Usual | undefined {
  const present: Stretch = sumPresent({ stretches })
  if (present.requests < fewestToLearn || shareOf(present) >= usualLimit) return usual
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
