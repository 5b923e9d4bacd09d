/**
 * Finds the main addresses of a pool. Behind a CDN, a NAT or a proxy, one address stands for all clients.
 * Unlike a crawler, such an address has brought most of the healthy traffic. That is measured in `minutes`: each time slot
 * is divided among its requests, so a flood earns no more than a quiet slot. A `visitor` is the hash of an address.
 */

import { groupAlike } from '@lvs/host/data'
import { presentSeconds } from '@lvs/host/network'
import { scopeOf } from '../pages/page.ts'
import { bucketRangeSeconds, defaultFailureThreshold, minFailures, testRequestsPerRun } from '../traffic.ts'
import { countRequests, isAffected, minSlotMs, unknownVisitor, type Visit } from './visits.ts'

/** The shares of the main addresses in the usual traffic. */
export type MainAddressShares = ReadonlyMap<number, number>

/** The affected visitors that behave like a crawler, or that only repeat a request that has never worked. */
export type SuspectedCrawlers = ReadonlySet<number>

/** A visit from one log line of this run. */
export interface FreshVisit extends Visit {
  readonly path: string | undefined
  /** True if the page works, and gets more than this request. A crawler requests most pages only once. */
  readonly isUsual: boolean
}

/** Affected addresses stand for all clients if they usually bring this share of the traffic. */
export const minMainShare: number = 0.4
/** The minimum share of the usual traffic for one main address. */
const minShare: number = 0.1
/** With at most so many regular clients, each of them stands for all. */
const maxRegulars: number = 2
/** The maximum number of affected visitors that are tested for crawling. If more are affected, single visitors do not matter. */
const maxJudged: number = 100
/** A request for an unusual page earns this part of the time. */
const unusualPart: number = 0.2
/** The usual traffic is that of the last so many minutes with requests. */
const maxMinutes: number = 240
/** Each visitor weighs like so many minutes, so no address among many becomes a main one quickly. */
const minutesOfVisitor: number = 1
/** Addresses that have brought this share for so many minutes are main ones, however many visitors bypass them. */
const established = { minShare: 0.9, minMinutes: 30 }
/** A move behind a proxy has at least so many visitors before it, and at most so many afterwards. */
const move = { minBefore: 18, maxAfter: 3, minMs: 10_000 }
/** The bounds for visitors that may be monitoring systems. They are few, and send requests rarely. */
const monitors = { maxCount: 5, maxPerMinute: 3 * testRequestsPerRun, maxShare: 0.15 }

function isServed({ outcome }: Visit): boolean {
  return outcome === 'quick' || outcome === 'served'
}

/**
 * Sets `minutes` of each visit, by dividing the time of each slot among its requests.
 * A visitor earns none while it is affected.
 */
export function addMinutes(visits: readonly FreshVisit[]): Visit[] {
  const affectedSince = new Map<number, number>()
  const affected = collectAffected(visits)
  const ofAffected: Visit[] = visits.filter(({ visitor }) => affected.has(visitor))
  for (const [visitor, own] of Map.groupBy(ofAffected, visit => visit.visitor)) {
    const impacts: Visit[] = own.filter(isAffected)
    if (impacts.length < defaultFailureThreshold * own.length) continue
    const first: number = impacts.reduce((min, { time }) => Math.min(min, time), Infinity)
    const hadPast: boolean = own.filter(({ time }) => time < first).length >= minFailures
    affectedSince.set(visitor, hadPast ? first : 0)
  }
  const isHealthy = (visit: Visit): boolean =>
    isServed(visit) && visit.time < (affectedSince.get(visit.visitor) ?? Infinity)
  return groupAlike(visits, scopeOf)
    .flatMap(visits => groupAlike(visits, ({ time }) => Math.floor(time / minSlotMs)))
    .flatMap(slot => {
      const minutes: number = minSlotMs / 60_000 / slot.length
      return slot.map(visit =>
        isHealthy(visit) ? { ...visit, minutes: minutes * (visit.isUsual ? 1 : unusualPart) } : visit,
      )
    })
}

export function findSuspectedCrawlers(visits: readonly FreshVisit[]): SuspectedCrawlers {
  const affected = collectAffected(visits)
  const crawlers = new Set<number>()
  if (affected.size > maxJudged) return crawlers
  for (const [visitor, own] of Map.groupBy(
    visits.filter(visit => affected.has(visit.visitor)),
    visit => visit.visitor,
  )) {
    if (own.filter(({ isUsual }) => isUsual).length >= own.length / 2) continue
    const paths = new Set(own.map(({ path }) => path))
    const repeats: boolean = paths.size === 1 && !paths.has(undefined)
    if (repeats || paths.size > own.length / 2) crawlers.add(visitor)
  }
  return crawlers
}

/**
 * Returns the main addresses with their shares of the usual traffic.
 * @param all the visits of one pool, website or program, the newest first
 * @param hasTestRequests one of the visitors may be the monitoring host
 */
export function findMainAddresses(
  all: readonly Visit[],
  crawlers: SuspectedCrawlers,
  hasTestRequests: boolean,
): MainAddressShares {
  const visits: readonly Visit[] = selectSinceMove(all)
  const weights = new Map<number, number>()
  const affected = new Set<number>()
  let left: number = maxMinutes
  for (const visit of visits) {
    const { visitor, minutes } = visit
    if (isAffected(visit)) affected.add(visitor)
    if (minutes > 0) weights.set(visitor, (weights.get(visitor) ?? 0) + minutes)
    left -= minutes
    if (left < 0) break
  }
  // An affected visitor earns no minutes. It still counts as a visitor, so that a crawler stays one among many during a fault.
  const { size: others } = affected.difference(weights)
  const earned: number = maxMinutes - left
  const bonus: number = isEstablished(weights, earned) ? 0 : minutesOfVisitor
  const total: number = earned + (weights.size + others) * bonus
  const isFew: boolean = weights.size + others <= maxRegulars + Number(hasTestRequests)
  // In a log without addresses, the unknown visitor stands for all clients.
  const shares = new Map<number, number>([[unknownVisitor, 1]])
  for (const [visitor, minutes] of weights) {
    const weight: number = minutes + bonus
    const min: number = isFew && !crawlers.has(visitor) ? minMainShare : 0
    if (weight >= minShare * total && visitor !== unknownVisitor)
      shares.set(visitor, Math.max(min, weight / total))
  }
  for (const [visitor, share] of findSoleVisitors(visits, crawlers, hasTestRequests))
    if (share >= minShare) shares.set(visitor, Math.max(share, shares.get(visitor) ?? 0))
  return shares
}

function isEstablished(minutes: ReadonlyMap<number, number>, total: number): boolean {
  const ofLarge: number = minutes
    .values()
    .filter(each => each >= minShare * total)
    .reduce((sum, each) => sum + each, 0)
  return ofLarge >= Math.max(established.minMinutes, established.minShare * total)
}

/**
 * Returns the visits since a website moved behind a proxy, or else all.
 * After a move, a few new addresses suddenly replace many, and the earlier history says nothing.
 */
function selectSinceMove(visits: readonly Visit[]): readonly Visit[] {
  const newest = new Set<number>()
  const end: number = visits.findIndex(({ visitor }) => newest.add(visitor).size > move.maxAfter)
  const time: number = visits[end]?.time ?? 0
  const span: number = Math.min(Number(visits[0]?.time) - time, bucketRangeSeconds * 1000)
  const before = new Set(
    visits
      .slice(end)
      .filter(visit => time - visit.time < span)
      .map(({ visitor }) => visitor),
  )
  const after: Visit[] = visits.slice(0, end).filter(({ visitor }) => !before.has(visitor))
  return before.size >= move.minBefore && span >= move.minMs && after.some(isAffected) ? after : visits
}

/**
 * Returns the shares of the affected visitors in the last minutes, if all others may be monitoring systems.
 * They need no healthy history.
 */
function findSoleVisitors(
  visits: readonly Visit[],
  crawlers: SuspectedCrawlers,
  hasTestRequests: boolean,
): [visitor: number, share: number][] {
  const newest: number = visits[0]?.time ?? 0
  const recent: Visit[] = visits.filter(({ time }) => newest - time < bucketRangeSeconds * 1000)
  const affected = collectAffected(recent)
  const others: Visit[] = recent.filter(visit => isServed(visit) && !affected.has(visit.visitor))
  const ofAffected: Visit[] = recent.filter(({ visitor }) => affected.has(visitor))
  const requests: number = countRequests(ofAffected)
  const { size } = new Set(visits.filter(isServed).map(({ visitor }) => visitor)).difference(affected)
  const isAlone: boolean = size <= Number(hasTestRequests)
  const isBusy: boolean = requests >= 2 * minFailures
  const isSole: boolean =
    (isAlone || isBusy) &&
    size <= monitors.maxCount &&
    affected.size <= monitors.maxCount + maxRegulars &&
    countRequests(others.filter(({ time }) => newest - time < presentSeconds * 1000)) <=
      monitors.maxPerMinute &&
    countRequests(others) <= monitors.maxShare * requests + (hasTestRequests ? testRequestsPerRun : 0)
  if (!isSole) return []
  // A CDN only requests the pages that its cache lacks, and an API may have one path. So both may look like crawlers.
  return [...Map.groupBy(ofAffected, visit => visit.visitor)]
    .filter(([visitor]) => !crawlers.has(visitor) || (isAlone && isBusy))
    .map(([visitor, own]) => [visitor, countRequests(own) / requests])
}

/** The visitors who have had a failed or slow request. */
function collectAffected(visits: readonly Visit[]): Set<number> {
  return new Set(visits.filter(isAffected).map(({ visitor }) => visitor))
}
