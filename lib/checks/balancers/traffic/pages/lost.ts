/** A 4xx is usually a mistake of its client. But it has failed if the page has worked before, and nobody gets it there any more. */

import { groupAlike } from '#core/group-alike.ts'
import type { LoggedRequest } from '../logged-request.ts'
import { keyOfAll } from '../memory.ts'
import type { RequestFailure } from '../traffic.ts'
import { blur, type Denial, findDenials, findHome, type Loss, placeOf } from './denials.ts'
import {
  collectClients,
  findFirstSuccess,
  findLastSuccess,
  minClients,
  minIfBusy,
  type Page,
  scopeOf,
} from './page.ts'

export type { Loss }

/** The end of so many paths is more than a removed article, or a closed door for bots. */
const minPaths: number = 5
const minNumbers: number = 3
/** A main page has so many clients, and so many requests for each of another page. */
const main = { clients: 8, share: 0.2 }
const script: RegExp = /\.(?:m?js|css)$/
const asset: RegExp = /\.(?:m?js|css|png|jpe?g|gif|svg|webp|avif|woff2?|ttf)$/

export function findLosses(pages: readonly Page[], now: number): Loss[] {
  const served: LoggedRequest[] = pages.flatMap(page => page.served)
  const denials: Denial[] = findDenials(pages, served, now)
  const byHome = Map.groupBy(withoutRenamed(denials, pages), each => findHome(each) ?? placeOf(each.request))
  const servedByHome = new Map([...byHome.keys()].map(home => [home, [] as LoggedRequest[]]))
  for (const each of served) for (const key of each.keys) servedByHome.get(key)?.push(each)
  const proven = [...byHome].flatMap(([home, own]) => selectProven(own, servedByHome.get(home) ?? []))
  return [...proven, ...listThrottled(pages, served)]
}

/** A request that has missed its pool counts for that pool, because the repair will show there. */
export function markFailed(loss: Loss): LoggedRequest {
  const { request, page } = loss
  const home: string | undefined = findHome(loss)
  const failure: RequestFailure = describeLoss(request)
  if (home === undefined || (request.keys.length === 0 && page.scopes.length > 1))
    return { ...request, failure }
  // A log without the name of the website may not show where a request has gone.
  const isMisrouted: boolean = request.status === 404 && ![home, scopeOf(request)].includes(keyOfAll)
  return {
    ...request,
    keys: [home],
    failure: isMisrouted ? { ...failure, kind: 'proxy', isMisrouted } : failure,
  }
}

function describeLoss({ status, isOfProxy }: LoggedRequest): RequestFailure {
  if (status === 499) return { kind: 'timeout', code: status }
  return { kind: isOfProxy || status === 503 ? 'proxy' : 'status', code: status }
}

/** A deployment gives the assets new names, and pages in caches still ask for the old ones. */
function withoutRenamed(all: readonly Denial[], pages: readonly Page[]): readonly Denial[] {
  const { missing = [], others = [] } = Object.groupBy(all, each =>
    each.request.status === 404 && asset.test(each.page.name) && !each.worksElsewhere && !findHome(each)
      ? 'missing'
      : 'others',
  )
  const unreplaced = [...Map.groupBy(missing, ({ page }) => script.test(page.name))].flatMap(
    ([isScript, own]) => {
      const end: number = own.reduce(
        (least, { page }) => Math.min(least, findLastSuccess(page)),
        Number.POSITIVE_INFINITY,
      )
      const successors: Page[] = pages.filter(
        page => findFirstSuccess(page) > end && asset.test(page.name) && script.test(page.name) === isScript,
      )
      const first: number = findFirst(own)
      const { length } = successors.flatMap(({ served }) => served.filter(({ time }) => time > first))
      return length > own.length / 4 ? [] : own
    },
  )
  return [...others, ...unreplaced]
}

/** Both lists are about the place in which these pages have worked. */
function selectProven(denials: readonly Denial[], served: readonly LoggedRequest[]): readonly Denial[] {
  if (isOutage(denials, served) || lacksManyPages(denials, served)) return denials
  // Another website may never have had a rare page.
  const suspects = denials.filter(each => each.isOverdue || each.request.keys.length === 0 || !findHome(each))
  const isMany: boolean = countPaths(suspects.filter(({ isOverdue }) => isOverdue)) >= minPaths
  const all = groupAlike(suspects, ({ page }) => page).flatMap(own => {
    const isBusy: boolean = own.some(({ isOverdue }) => isOverdue)
    // Several numbers of one page, such as /orders/17, only vanish together with their route.
    if (isBusy && (isMany || countPaths(own) >= minNumbers)) return own
    const isMain: boolean =
      isBusy && countClients(own) >= main.clients && own.length >= main.share * countSince(own, served)
    return withoutScanners(own).filter(each => isMany || !mayBeIntended(each, isMain))
  })
  const isWide: boolean = countClients(all) >= minClients
  return isWide ? all : all.filter(each => each.worksElsewhere || wasLost(each))
}

/** The place hardly serves anything any more. Its clients then get no page, so they look like scanners. */
function isOutage(denials: readonly Denial[], served: readonly LoggedRequest[]): boolean {
  const isMost: boolean = denials.length > 2 * countSince(denials, served)
  // A proven outage needs no new proof when the traffic becomes thin.
  if (denials.some(each => wasLost(each) && (isMost || findHome(each)))) return true
  const sudden: Denial[] = denials.filter(({ isSudden }) => isSudden)
  const isAway: boolean = sudden.every(findHome)
  // Our own requests may still reach a pool that has lost its route.
  const factor: number = isAway ? 2 : 10
  if (sudden.length < minIfBusy || sudden.length <= factor * countSince(sudden, served)) return false
  const overdue: Denial[] = sudden.filter(({ isOverdue }) => isOverdue)
  // Behind a CDN, one address is everybody.
  if (isAway && withoutScanners(overdue).length >= minIfBusy) return true
  return countClients([...overdue, ...withoutScanners(sudden)]) >= minClients || isSpread(sudden)
}

/** Several websites may share a place, if the log does not name them. The loss of one then leaves the place busy. */
function lacksManyPages(denials: readonly Denial[], served: readonly LoggedRequest[]): boolean {
  const missing: Denial[] = denials.filter(({ request, isSudden }) => isSudden && request.status === 404)
  if (countPaths(missing.filter(wasLost)) > 1) return true
  const isLarge: boolean = missing.length >= main.share * countSince(missing, served)
  return isLarge && countPaths(missing) >= 2 * minPaths && isSpread(missing)
}

/** Many paths are affected, and not only for one crawler. */
function isSpread(denials: readonly Denial[]): boolean {
  const clients: Denial[][] = groupAlike(denials, ({ request }) => request.client)
  const others: Denial[] = clients
    .sort((one, other) => other.length - one.length)
    .slice(1)
    .flat()
  return clients.length >= minClients && countPaths(others) >= minPaths
}

function wasLost({ page }: Loss): boolean {
  return page.known?.isLost === true && findLastSuccess(page) <= page.known.time
}

/** People remove a page, or put it behind a login. But a client only asks for a script because a page needs it. */
function mayBeIntended({ page, request, worksElsewhere }: Denial, isMain: boolean): boolean {
  if (worksElsewhere || script.test(page.name)) return false
  const needsLogin: boolean = request.status === 401 || (request.status === 403 && !request.isOfProxy)
  return request.status === 404 || (needsLogin && !isMain && !wasLost({ page, request }))
}

function withoutScanners(all: readonly Denial[]): readonly Denial[] {
  const ofRegulars: Denial[] = all.filter(({ isOfRegular }) => isOfRegular)
  // The other requests of a client may have gone to another real server.
  const isCommon: boolean = countClients(ofRegulars) >= minClients && ofRegulars.length >= all.length / 4
  return isCommon ? all : ofRegulars
}

/** Counts the answers since the first of these losses. */
function countSince(some: readonly Loss[], served: readonly LoggedRequest[]): number {
  const first: number = findFirst(some)
  return served.filter(({ time }) => time >= first).length
}

function countClients(some: readonly Loss[]): number {
  return collectClients(some.map(({ request }) => request)).size
}

function countPaths(some: readonly Loss[]): number {
  return new Set(some.map(({ request }) => request.path)).size
}

function findFirst(some: readonly Loss[]): number {
  return some.reduce((least, { request }) => Math.min(least, request.time), Number.POSITIVE_INFINITY)
}

/** A limit of the rate is too tight if it meets most of the clients that get pages, or if hardly anybody else gets one. */
function listThrottled(pages: readonly Page[], served: readonly LoggedRequest[]): Loss[] {
  const throttled: Loss[] = pages.flatMap(page =>
    page.unserved.flatMap(request => (request.status === 429 ? { page, request } : [])),
  )
  if (throttled.length === 0) return []
  const since: number = findFirst(throttled) + blur
  const met = collectClients(throttled.map(({ request }) => request))
  const others: number = collectClients(served.filter(({ time }) => time > since)).difference(met).size
  // One of them may be the monitoring host.
  const { size } = others <= 1 ? met : met.intersection(collectClients(served))
  return size > Math.max(1, others) ? throttled : []
}
