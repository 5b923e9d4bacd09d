/**
 * Saves and loads the outcomes of the last visitors' requests, because thin traffic needs hours to show enough visitors.
 * This data never leaves the host.
 */

import { groupAlike } from '@lvs/host/data'
import type { Probes } from '@lvs/host/probes'
import { type StoredFile, storedFiles } from '@lvs/host/state'
import type { Deadline } from '@lvs/plugin'
import { sumBy } from 'es-toolkit/math'
import type { AffectedPage } from '../pages/broken.ts'
import { scopeOf } from '../pages/page.ts'
import { openOfNamespace } from '../saved-traffic.ts'
import { bucketRangeSeconds, maxPastSeconds, type RequestFailure } from '../traffic.ts'

export type VisitOutcome =
  | 'failed'
  | 'slow'
  | 'quick'
  | 'served' // in an unknown time, or slowly by design
  | 'rejected' // with a 4xx for a page that has never worked

/** The requests of one visitor that have the same outcome. */
export interface Visit {
  /** The subjects for which they count, such as a website, a pool and a server. The smallest comes last. */
  readonly keys: readonly string[]
  readonly outcome: VisitOutcome
  readonly failure?: RequestFailure | undefined
  /** True if the page has failed or was slow repeatedly. */
  readonly isOfBrokenPage?: boolean | undefined
  /** The time of the last request, in milliseconds since the epoch. */
  readonly time: number
  /** From identifyVisitor(). */
  readonly visitor: number
  readonly requests: number
  readonly ms: number
  /** The weight of the visit: it equals so many minutes of all healthy traffic of its pool. */
  readonly minutes: number
}

type Row = readonly [time: number, visitor: number, requests: number, ms: number, minutes: number]

type Kind = Pick<Visit, 'keys' | 'outcome' | 'failure' | 'isOfBrokenPage'>

interface Group extends Kind {
  readonly rows: Row[]
}

interface VisitsFileContent {
  readonly time: number
  readonly groups: readonly Group[]
  readonly pages: readonly AffectedPage[]
}

export interface EarlierVisits {
  readonly file: StoredFile<VisitsFileContent> | undefined
  readonly visits: readonly Visit[]
  readonly pages: readonly AffectedPage[]
  /** The time from which this run needs the log lines, in milliseconds since the epoch. */
  readonly start: number
}

/** The visitor id for a log line without an address. */
export const unknownVisitor: number = 0
/** The length of the newest time slots. The state file joins the equal visits of a visitor within a slot. */
export const minSlotMs: number = 30_000

const dayMs: number = 86_400_000
/** The maximum rows in the state file: for one pool, and for all together. */
const maxRows = { ofPool: 500, ofLog: 4_000 }
/** A pool with failed or slow requests gets so many times the rows of another one. */
const weightOfImpact: number = 10

/** Returns a visitor id: 20 bits of the FNV-1a hash of the address. Thousands of addresses have the same id. */
export function identifyVisitor(address: string | undefined): number {
  if (address === undefined) return unknownVisitor
  let hash: number = 0x811c9dc5
  for (let at = 0; at < address.length; at++) hash = Math.imul(hash ^ address.charCodeAt(at), 0x01000193)
  return 1 + ((hash ^ (hash >>> 20)) & 0xfffff)
}

export function countRequests(visits: readonly Visit[]): number {
  return sumBy(visits, visit => visit.requests)
}

export function isAffected({ outcome }: Pick<Visit, 'outcome'>): boolean {
  return outcome === 'failed' || outcome === 'slow'
}

/** Returns the start of the slot to which a time belongs. Slots double with their age, so two old ones always make a new one. */
function findSlot(time: number, now: number): number {
  const findBegin = (size: number): number => Math.floor(time / size) * size
  const isOld = (size: number): boolean =>
    now - findBegin(size) - size >= Math.max(size, bucketRangeSeconds * 1000 + minSlotMs)
  let size: number = minSlotMs
  while (isOld(2 * size)) size *= 2
  return findBegin(size)
}

/**
 * Splits visits into their time slots. The last failed or slow visit splits its slot, because a repair begins there.
 * @param visits the newest first
 * @param findBegin may choose another start for the slot of a time
 */
export function* splitIntoSlots(
  visits: readonly Visit[],
  now: number,
  findBegin?: (time: number) => number | undefined,
): Generator<Visit[]> {
  const lastImpact: number = visits.findIndex(isAffected)
  for (let first = 0; first < visits.length; ) {
    const { time } = visits[first] as Visit
    const begin: number = findBegin?.(time) ?? findSlot(time, now)
    let end: number = first + 1
    while (end < visits.length && end !== lastImpact && (visits[end] as Visit).time >= begin) end++
    yield visits.slice(first, end)
    first = end
  }
}

/**
 * Loads the visits of earlier runs.
 * @param isDelayed old lines may still appear in the log, because they have waited in a buffer
 */
export async function loadVisits(
  { name, isDelayed }: { readonly name: string; readonly isDelayed?: boolean },
  probes: Probes,
  deadline: Deadline,
): Promise<EarlierVisits> {
  const now: number = deadline.today()
  const file = await openOfNamespace<VisitsFileContent>(storedFiles.visitors, name, probes)
  const saved: VisitsFileContent | undefined = await file?.load()
  const visits: Visit[] = (saved?.groups ?? [])
    .flatMap(({ keys, outcome, failure, isOfBrokenPage, rows }) =>
      rows.map(
        ([time, visitor, requests, ms, minutes]): Visit => ({
          keys,
          outcome,
          failure,
          isOfBrokenPage,
          time,
          visitor,
          requests,
          ms,
          minutes,
        }),
      ),
    )
    .filter(({ time }) => time <= now && now - time < maxPastSeconds * 1000)
  const lastRun: number = Math.max(now - dayMs, isDelayed ? 0 : (saved?.time ?? 0))
  const start: number = Math.min(lastRun, now - bucketRangeSeconds * 1000)
  return { file, visits, pages: saved?.pages ?? [], start: Math.floor(start / minSlotMs) * minSlotMs }
}

/**
 * Saves the visits, reduced to a bounded number of rows.
 * @param visits the newest first
 */
export async function saveVisits(
  { file, pages }: EarlierVisits,
  visits: readonly Visit[],
  now: number,
): Promise<void> {
  // The small pools come first, and leave their unused rows to the others.
  const pools: Visit[][] = groupAlike(visits, scopeOf).sort((one, other) => one.length - other.length)
  const weigh = (visits: readonly Visit[]): number => (visits.some(isAffected) ? weightOfImpact : 1)
  let weights: number = sumBy(pools, visits => weigh(visits))
  const kept: Visit[] = []
  for (const visits of pools) {
    const rows: number = ((maxRows.ofLog - kept.length) * weigh(visits)) / weights
    kept.push(...condense(visits, Math.min(maxRows.ofPool, rows), now))
    weights -= weigh(visits)
  }
  const groups = new Map<string | undefined, Group[]>()
  for (const visit of kept) {
    const { keys, outcome, failure, isOfBrokenPage } = visit
    const own: Group[] = groups.getOrInsert(keys.at(-1), [])
    const group: Group | undefined = own.find(group => isSameKind(group, visit))
    if (group === undefined) own.push({ keys, outcome, failure, isOfBrokenPage, rows: [toRow(visit)] })
    else group.rows.push(toRow(visit))
  }
  await file?.save({ time: now, pages, groups: [...groups.values()].flat() })
}

function toRow({ time, visitor, requests, ms, minutes }: Visit): Row {
  return [Math.floor(time), visitor, requests, Math.round(ms), Math.round(minutes * 1000) / 1000]
}

function isSameKind(one: Kind, other: Kind): boolean {
  return (
    one.outcome === other.outcome &&
    one.isOfBrokenPage === other.isOfBrokenPage &&
    one.failure?.kind === other.failure?.kind &&
    one.failure?.code === other.failure?.code &&
    one.keys.length === other.keys.length &&
    one.keys.every((key, at) => key === other.keys[at])
  )
}

/** Joins equal visits within each slot. It only keeps whole slots, because a part would have other shares. */
function condense(visits: readonly Visit[], maxCount: number, now: number): Visit[] {
  const kept: Visit[] = []
  for (const slot of splitIntoSlots(visits, now)) {
    const before: number = kept.length
    const placesOf = new Map<number, number[]>()
    for (const visit of slot) {
      const places: number[] = placesOf.getOrInsert(visit.visitor, [])
      const at: number = places.find(place => isSameKind(kept[place] as Visit, visit)) ?? kept.length
      if (at >= maxCount) return kept.slice(0, before)
      const newer: Visit | undefined = kept[at]
      if (newer === undefined) places.push(at)
      kept[at] = newer
        ? { ...newer, requests: newer.requests + visit.requests, minutes: newer.minutes + visit.minutes }
        : visit
    }
  }
  return kept
}
