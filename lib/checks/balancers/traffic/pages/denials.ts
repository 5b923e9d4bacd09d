/** Finds the requests that a page has rejected since its last success. lost.ts decides whether they prove a fault. */

import { groupAlike } from '#core/group-alike.ts'
import type { LoggedRequest } from '../logged-request.ts'
import { maxRunIntervalSeconds, tooLarge } from '../traffic.ts'
import { collectClients, minIfBusy, type Page, scopeOf } from './page.ts'

export interface Loss {
  readonly page: Page
  readonly request: LoggedRequest
}

export interface Denial extends Loss {
  /** Another server gives the same page to the same client. */
  readonly worksElsewhere: boolean
  /** The usual clients of this page would have got it by now. */
  readonly isOverdue: boolean
  /** This place has hardly ever rejected the page before. */
  readonly isSudden: boolean
  /** Its client gets other pages, unlike most scanners. */
  readonly isOfRegular: boolean
}

/** A client in a loop asks for the same path so often within so many milliseconds. */
const loop = { requests: 3, ms: 2_000 }
/** Milliseconds by which the lines of a log may be out of order. */
export const blur: number = 2_000
/** Browsers and bots ask each website for these paths, so their success on one means nothing for another. */
const universal: RegExp = /^\/(?:favicon\.|apple-touch-icon|robots\.txt|sitemap|\.well-known\/)|^$/

export function findDenials(pages: readonly Page[], served: readonly LoggedRequest[], now: number): Denial[] {
  const looping: ReadonlySet<LoggedRequest> = findLooping(pages, served)
  const regulars = collectClients([...served, ...looping])
  return pages.flatMap(page => {
    const own: LoggedRequest[] = page.unserved.filter(each => isRejected(each) || looping.has(each))
    if (own.length === 0 || universal.test(page.name)) return []
    return groupAlike(own, placeOf).flatMap(each => listDenials(page, each, regulars, now))
  })
}

/** Returns the scope in which the page has worked, if the request has not reached it. */
export function findHome({ page: { scopes }, request }: Loss): string | undefined {
  return scopes.includes(scopeOf(request)) || !mayBeMisled(request) ? undefined : scopes[0]
}

/** The proxy may have lost the way to the page. But another website may have the same path, and want a password. */
function mayBeMisled({ keys, status = 0, isOfProxy }: LoggedRequest): boolean {
  const isOfRule: boolean = isOfProxy === true && status !== 401 && status !== 429 && !tooLarge.has(status)
  return keys.length === 0 || isOfRule || status === 404 || status < 400
}

/** A 503 without a failure is an answer of the proxy itself. 499 stands for a client that gave up, and 410 is always meant. */
function isRejected({ status = 0 }: LoggedRequest): boolean {
  return status === 503 || (status >= 400 && status < 500 && status !== 410 && status !== 429)
}

/** Its server, or else the smallest subject that the log shows. */
export function placeOf({ keys }: LoggedRequest): string | undefined {
  return keys.at(-1)
}

/** Many clients behind one address repeat a redirect too, but then they also repeat the page to which it leads. */
function findLooping(pages: readonly Page[], served: readonly LoggedRequest[]): Set<LoggedRequest> {
  const listRepeated = (some: readonly LoggedRequest[]): LoggedRequest[] => {
    const bursts = groupAlike(some, each => `${each.client} ${each.path} ${Math.floor(each.time / loop.ms)}`)
    return bursts.filter(({ length }) => length >= loop.requests).flat()
  }
  const repeated: LoggedRequest[] = pages.flatMap(({ unserved }) => {
    const redirects = unserved.filter(({ status = 0 }) => status > 300 && status < 400 && status !== 304)
    const own: LoggedRequest[] = redirects.length < loop.requests ? [] : listRepeated(redirects)
    return own.length > redirects.length / 2 ? own : []
  })
  return new Set(repeated.length > 0 && repeated.length > 4 * listRepeated(served).length ? repeated : [])
}

/** @param rejected those of one place */
function listDenials(
  page: Page,
  rejected: readonly LoggedRequest[],
  regulars: ReadonlySet<string | undefined>,
  now: number,
): Denial[] {
  const { served, scopes } = page
  const newest = rejected.at(-1) as LoggedRequest
  const scope: string = scopeOf(newest)
  const isAtHome: boolean = scopes.includes(scope)
  // A limit of the size needs no past. A standby has none when it takes over.
  if (!isAtHome && findHome({ page, request: newest }) === undefined && !tooLarge.has(newest.status))
    return []
  const here = isAtHome ? served.filter(each => placeOf(each) === placeOf(newest)) : served
  const last: number = here.at(-1)?.time ?? 0
  const isOverdue: boolean = isMissed(page, here, now)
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
  const begin: number = (since[0]?.time ?? 0) + blur
  const lucky = collectClients(served.filter(each => each.time > begin && scopeOf(each) === scope))
  return since.map(request => ({
    page,
    request,
    isOverdue,
    isSudden,
    worksElsewhere: lucky.has(request.client),
    isOfRegular: regulars.has(request.client),
  }))
}

function beganAfter(rejected: readonly LoggedRequest[], success: number): boolean {
  const before: number = rejected.filter(({ time }) => time < success - blur).length
  return before <= rejected.filter(({ time }) => time > success).length / 5
}

/** @param served its answers in one place */
function isMissed({ known }: Page, served: readonly LoggedRequest[], now: number): boolean {
  const [first, last] = [served[0]?.time ?? 0, served.at(-1)?.time ?? 0]
  const begin: number = last - (now - blur - last)
  const wasBusy: boolean = now - (known?.busy ?? 0) < maxRunIntervalSeconds * 1000
  return (wasBusy && first > begin) || served.filter(({ time }) => time > begin).length >= minIfBusy
}
