/**
 * Finds lost pages in an access log. A 4xx is usually a mistake of the client.
 * But it counts as a failure if the page has worked before, and nobody gets it any more.
 * The `keys` of a request name its program, website, pool and server, as far as the log shows them; empty if it reached none.
 * Its "place" is the last key, and its "scope" is the same with the pool instead of a server. A page has worked in its `scopes`.
 * Its "home" is the place of the request, or the scope that it should have reached. `known` is what earlier runs have saved.
 */

import { groupAlike } from '@lvs/host/data'
import { keyOfAll } from '../keys.ts'
import type { LoggedRequest } from '../logged-request.ts'
import { maxRunIntervalSeconds, type RequestFailure, tooLarge } from '../traffic.ts'
import {
  collectClients,
  findFirstSuccess,
  findLastSuccess,
  type LoggedPage,
  minClients,
  minRequestsOfBusyPage,
  scopeOf,
} from './page.ts'

/** A request that a page has rejected since its last success. */
interface LostPageRequest {
  readonly page: LoggedPage
  readonly request: LoggedRequest
}

/** A rejected request, with the evidence for whether its page is lost. */
interface Denial extends LostPageRequest {
  /** True if another server gives the same page to the same client. */
  readonly worksElsewhere: boolean
  /** True if the usual clients of this page would have got it by now. */
  readonly isOverdue: boolean
  /** True if this place has hardly ever rejected the page before. */
  readonly isSudden: boolean
  /** True if the client gets other pages, unlike most scanners. */
  readonly isOfRegular: boolean
}

/** A client is in a redirect loop if it requests the same path so often within so many milliseconds. */
const loop = { requests: 3, ms: 2_000 }
/** Milliseconds by which the lines of a log may be out of order. */
const logDisorderMs: number = 2_000
/** The paths that browsers and bots request from each website. Their success on one website means nothing for another. */
const universalPaths: RegExp = /^\/(?:favicon\.|apple-touch-icon|robots\.txt|sitemap|\.well-known\/)|^$/

function findDenials(pages: readonly LoggedPage[], served: readonly LoggedRequest[], now: number): Denial[] {
  const looping: ReadonlySet<LoggedRequest> = findLooping(pages, served)
  const regulars = collectClients([...served, ...looping])
  return pages.flatMap(page => {
    const requests: LoggedRequest[] = page.unserved.filter(
      request => isRejected(request) || looping.has(request),
    )
    if (requests.length === 0 || universalPaths.test(page.name)) return []
    return groupAlike(requests, placeOf).flatMap(each => listDenials(page, each, regulars, now))
  })
}

/** Returns the scope in which the page has worked, if the request has not reached it. */
function findMissedScope({ page: { scopes }, request }: LostPageRequest): string | undefined {
  return scopes.includes(scopeOf(request)) || !mayBeMisrouted(request) ? undefined : scopes[0]
}

/**
 * True if the proxy may have lost the route to the page: the request reached nothing, or got a 404 or a redirect, or the
 * proxy refused it itself. A 401 does not count, because another website may have the same path, and want a password.
 */
function mayBeMisrouted({ keys, status = 0, isOfProxy }: LoggedRequest): boolean {
  const isOfRule: boolean = isOfProxy === true && status !== 401 && status !== 429 && !tooLarge.has(status)
  return keys.length === 0 || isOfRule || status === 404 || status < 400
}

/**
 * True for a status that may show a lost page. Failed requests never get here, so a 503 comes from the proxy itself.
 * 499 stands for a client that gave up. 410 is always intended, and `listThrottled` judges 429.
 */
function isRejected({ status = 0 }: LoggedRequest): boolean {
  return status === 503 || (status >= 400 && status < 500 && status !== 410 && status !== 429)
}

/** Returns the server of a request, or else the smallest subject that the log shows. */
function placeOf({ keys }: LoggedRequest): string | undefined {
  return keys.at(-1)
}

/**
 * Returns the requests that are in a redirect loop.
 * Many clients behind one address repeat a redirect too, but then they also repeat the page to which it leads.
 */
function findLooping(pages: readonly LoggedPage[], served: readonly LoggedRequest[]): Set<LoggedRequest> {
  const listRepeated = (some: readonly LoggedRequest[]): LoggedRequest[] => {
    const bursts = groupAlike(
      some,
      request => `${request.client} ${request.path} ${Math.floor(request.time / loop.ms)}`,
    )
    return bursts.filter(({ length }) => length >= loop.requests).flat()
  }
  const repeated: LoggedRequest[] = pages.flatMap(({ unserved }) => {
    const redirects = unserved.filter(({ status = 0 }) => status > 300 && status < 400 && status !== 304)
    const requests: LoggedRequest[] = redirects.length < loop.requests ? [] : listRepeated(redirects)
    return requests.length > redirects.length / 2 ? requests : []
  })
  return new Set(repeated.length > 0 && repeated.length > 4 * listRepeated(served).length ? repeated : [])
}

/**
 * Returns the rejections of a page since its last success, unless they are normal for it.
 * @param rejected the rejected requests of one place
 */
function listDenials(
  page: LoggedPage,
  rejected: readonly LoggedRequest[],
  regulars: ReadonlySet<string | undefined>,
  now: number,
): Denial[] {
  const { served, scopes } = page
  const newest = rejected.at(-1) as LoggedRequest
  const scope: string = scopeOf(newest)
  const hasWorkedInScope: boolean = scopes.includes(scope)
  // A request that is too large (such as 413) counts even if the page has never worked here: a standby has no history.
  if (
    !hasWorkedInScope &&
    findMissedScope({ page, request: newest }) === undefined &&
    !tooLarge.has(newest.status)
  )
    return []
  const here = hasWorkedInScope ? served.filter(request => placeOf(request) === placeOf(newest)) : served
  const last: number = here.at(-1)?.time ?? 0
  const isOverdue: boolean = isSuccessOverdue(page, here, now)
  const isSudden: boolean = beganAfter(rejected, last)
  // Some pages reject a part of their requests all the time.
  if (
    isOverdue
      ? !isSudden
      : !beganAfter(
          rejected.filter(({ client }) => regulars.has(client)),
          last,
        )
  )
    return []
  const since: LoggedRequest[] = rejected.filter(({ time }) => time > last)
  const begin: number = (since[0]?.time ?? 0) + logDisorderMs
  const stillServed = collectClients(
    served.filter(request => request.time > begin && scopeOf(request) === scope),
  )
  return since.map(request => ({
    page,
    request,
    isOverdue,
    isSudden,
    worksElsewhere: stillServed.has(request.client),
    isOfRegular: regulars.has(request.client),
  }))
}

/** True if the rejections began after the time `success`: at most a fifth as many came before it as after it. */
function beganAfter(rejected: readonly LoggedRequest[], success: number): boolean {
  const before: number = rejected.filter(({ time }) => time < success - logDisorderMs).length
  return before <= rejected.filter(({ time }) => time > success).length / 5
}

/**
 * True if a page was busy enough that it should have been served again by now.
 * @param served its successful requests in one place
 */
function isSuccessOverdue({ known }: LoggedPage, served: readonly LoggedRequest[], now: number): boolean {
  const [first, last] = [served[0]?.time ?? 0, served.at(-1)?.time ?? 0]
  const begin: number = last - (now - logDisorderMs - last)
  const wasBusy: boolean = now - (known?.busy ?? 0) < maxRunIntervalSeconds * 1000
  return (
    (wasBusy && first > begin) || served.filter(({ time }) => time > begin).length >= minRequestsOfBusyPage
  )
}

export type { LostPageRequest }

/** The number of lost paths that is more than a removed article, or a ban of bots. */
const minPaths: number = 5
/** The number of lost paths of one page, such as /orders/17 and /orders/18, that shows that its route is gone. */
const minNumbers: number = 3
/** A main page has at least so many rejected clients, and its rejections are this share of the successes of its place. */
const mainPage = { clients: 8, share: 0.2 }
const script: RegExp = /\.(?:m?js|css)$/
const asset: RegExp = /\.(?:m?js|css|png|jpe?g|gif|svg|webp|avif|woff2?|ttf)$/

/** Returns the rejected requests that count as failures, because their page is lost or a rate limit is too tight. */
export function findLostPageRequests(pages: readonly LoggedPage[], now: number): LostPageRequest[] {
  const served: LoggedRequest[] = pages.flatMap(page => page.served)
  const denials: Denial[] = findDenials(pages, served, now)
  const byHome = Map.groupBy(
    withoutRenamed(denials, pages),
    denial => findMissedScope(denial) ?? placeOf(denial.request),
  )
  const servedByHome = new Map([...byHome.keys()].map(home => [home, [] as LoggedRequest[]]))
  for (const request of served) for (const key of request.keys) servedByHome.get(key)?.push(request)
  const proven = [...byHome].flatMap(([home, own]) => selectProven(own, servedByHome.get(home) ?? []))
  return [...proven, ...listThrottled(pages, served)]
}

/**
 * Returns the request of a lost page as a failed one.
 * A request that has missed its pool counts for that pool, because the repair will show there.
 */
export function markFailed(loss: LostPageRequest): LoggedRequest {
  const { request, page } = loss
  const home: string | undefined = findMissedScope(loss)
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

/**
 * Removes the 404s of assets that were replaced.
 * A deployment gives the assets new names, and cached pages still request the old ones.
 */
function withoutRenamed(all: readonly Denial[], pages: readonly LoggedPage[]): readonly Denial[] {
  const { missing = [], others = [] } = Object.groupBy(all, each =>
    each.request.status === 404 &&
    asset.test(each.page.name) &&
    !each.worksElsewhere &&
    !findMissedScope(each)
      ? 'missing'
      : 'others',
  )
  const unreplaced = [...Map.groupBy(missing, ({ page }) => script.test(page.name))].flatMap(
    ([isScript, own]) => {
      const end: number = own.reduce((min, { page }) => Math.min(min, findLastSuccess(page)), Infinity)
      const successors: LoggedPage[] = pages.filter(
        page => findFirstSuccess(page) > end && asset.test(page.name) && script.test(page.name) === isScript,
      )
      const first: number = findFirst(own)
      const { length } = successors.flatMap(({ served }) => served.filter(({ time }) => time > first))
      return length > own.length / 4 ? [] : own
    },
  )
  return [...others, ...unreplaced]
}

/** Returns the rejections that prove a fault. Both lists are about the place in which these pages have worked. */
function selectProven(denials: readonly Denial[], served: readonly LoggedRequest[]): readonly Denial[] {
  if (isOutage(denials, served) || lacksManyPages(denials, served)) return denials
  // Another website may never have had a rare page.
  const suspects = denials.filter(
    denial => denial.isOverdue || denial.request.keys.length === 0 || !findMissedScope(denial),
  )
  const isMany: boolean = countPaths(suspects.filter(({ isOverdue }) => isOverdue)) >= minPaths
  const all = groupAlike(suspects, ({ page }) => page).flatMap(denials => {
    const isBusy: boolean = denials.some(({ isOverdue }) => isOverdue)
    if (isBusy && (isMany || countPaths(denials) >= minNumbers)) return denials
    const isMain: boolean =
      isBusy &&
      countClients(denials) >= mainPage.clients &&
      denials.length >= mainPage.share * countSince(denials, served)
    return withoutScanners(denials).filter(denial => isMany || !mayBeIntended(denial, isMain))
  })
  const isWide: boolean = countClients(all) >= minClients
  return isWide ? all : all.filter(denial => denial.worksElsewhere || wasLost(denial))
}

/** True if the place hardly serves anything any more. Its clients then get no page, so they look like scanners. */
function isOutage(denials: readonly Denial[], served: readonly LoggedRequest[]): boolean {
  const isMost: boolean = denials.length > 2 * countSince(denials, served)
  // A proven outage needs no new proof when the traffic becomes thin.
  if (denials.some(denial => wasLost(denial) && (isMost || findMissedScope(denial)))) return true
  const sudden: Denial[] = denials.filter(({ isSudden }) => isSudden)
  const isMisroutedOnly: boolean = sudden.every(findMissedScope)
  // Test requests may still reach a pool that has lost its route.
  const factor: number = isMisroutedOnly ? 2 : 10
  if (sudden.length < minRequestsOfBusyPage || sudden.length <= factor * countSince(sudden, served))
    return false
  const overdue: Denial[] = sudden.filter(({ isOverdue }) => isOverdue)
  // Behind a CDN, one address is everybody.
  if (isMisroutedOnly && withoutScanners(overdue).length >= minRequestsOfBusyPage) return true
  return countClients([...overdue, ...withoutScanners(sudden)]) >= minClients || isSpread(sudden)
}

/**
 * True if many pages are missing while the place is still busy.
 * Several websites may share a place if the log does not name them, and only one may be lost.
 */
function lacksManyPages(denials: readonly Denial[], served: readonly LoggedRequest[]): boolean {
  const missing: Denial[] = denials.filter(({ request, isSudden }) => isSudden && request.status === 404)
  if (countPaths(missing.filter(wasLost)) > 1) return true
  const isLarge: boolean = missing.length >= mainPage.share * countSince(missing, served)
  return isLarge && countPaths(missing) >= 2 * minPaths && isSpread(missing)
}

/** True if many paths are affected, and not only for one crawler. */
function isSpread(denials: readonly Denial[]): boolean {
  const clients: Denial[][] = groupAlike(denials, ({ request }) => request.client)
  const others: Denial[] = clients
    .sort((one, other) => other.length - one.length)
    .slice(1)
    .flat()
  return clients.length >= minClients && countPaths(others) >= minPaths
}

/** True if an earlier run has found the page lost, and it has not worked since. */
function wasLost({ page }: LostPageRequest): boolean {
  return page.known?.isLost === true && findLastSuccess(page) <= page.known.time
}

/**
 * True if the rejection may be intended: people remove a page, or put it behind a login.
 * But a client only requests a script because a page needs it.
 */
function mayBeIntended({ page, request, worksElsewhere }: Denial, isMain: boolean): boolean {
  if (worksElsewhere || script.test(page.name)) return false
  const needsLogin: boolean = request.status === 401 || (request.status === 403 && !request.isOfProxy)
  return request.status === 404 || (needsLogin && !isMain && !wasLost({ page, request }))
}

/** Keeps only the rejections of clients that get other pages. If such clients are common among them, it keeps all. */
function withoutScanners(all: readonly Denial[]): readonly Denial[] {
  const ofRegulars: Denial[] = all.filter(({ isOfRegular }) => isOfRegular)
  // The other requests of a client may have gone to another real server.
  const isCommon: boolean = countClients(ofRegulars) >= minClients && ofRegulars.length >= all.length / 4
  return isCommon ? all : ofRegulars
}

/** Counts the successful requests since the first of these rejections. */
function countSince(some: readonly LostPageRequest[], served: readonly LoggedRequest[]): number {
  const first: number = findFirst(some)
  return served.filter(({ time }) => time >= first).length
}

function countClients(some: readonly LostPageRequest[]): number {
  return collectClients(some.map(({ request }) => request)).size
}

function countPaths(some: readonly LostPageRequest[]): number {
  return new Set(some.map(({ request }) => request.path)).size
}

function findFirst(some: readonly LostPageRequest[]): number {
  return some.reduce((min, { request }) => Math.min(min, request.time), Infinity)
}

/**
 * Returns the 429s of a rate limit that is too tight: it hits most of the clients that get pages, or hardly anybody else
 * gets one.
 */
function listThrottled(pages: readonly LoggedPage[], served: readonly LoggedRequest[]): LostPageRequest[] {
  const throttled: LostPageRequest[] = pages.flatMap(page =>
    page.unserved.flatMap(request => (request.status === 429 ? { page, request } : [])),
  )
  if (throttled.length === 0) return []
  const since: number = findFirst(throttled) + logDisorderMs
  const throttledClients = collectClients(throttled.map(({ request }) => request))
  const others: number = collectClients(served.filter(({ time }) => time > since)).difference(
    throttledClients,
  ).size
  // One other client does not count, because it may be the monitoring host.
  const { size } = others <= 1 ? throttledClients : throttledClients.intersection(collectClients(served))
  return size > Math.max(1, others) ? throttled : []
}
