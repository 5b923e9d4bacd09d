/**
 * Decides which slow responses are a fault.
 * Long polls, downloads and reports take long by design, so each page is compared with its own history.
 */

import type { LoggedRequest } from '../logged-request.ts'
import { slowMs } from '../traffic.ts'
import { collectClients, type LoggedPage, minRequestsOfBusyPage } from './page.ts'

export interface SlowResponses {
  readonly slow: ReadonlySet<LoggedRequest>
  /** The requests of `slow` whose page was fast before. */
  readonly slowed: ReadonlySet<LoggedRequest>
  /** Whether each page is usually fast, for the next run. A page is absent while nothing shows its usual time. */
  readonly isQuick: ReadonlyMap<LoggedPage, boolean>
}

/** The responses of one server for one page, the oldest first. */
interface Series {
  readonly page: LoggedPage
  /** The server, or else the smallest subject that the log shows, such as a pool. */
  readonly place: string | undefined
  readonly answers: readonly LoggedRequest[]
  /** The slow responses that count: see `selectLate`. */
  readonly late: readonly LoggedRequest[]
}

/** Matches downloads. Their time depends on the connection of the client. */
const download: RegExp =
  /\.(?:zip|t?gz|xz|bz2|zst|7z|rar|tar|iso|img|bin|exe|msi|dmg|apk|deb|rpm|pdf|mp[34]|mkv|mov|webm)$/i
const poll: RegExp = /[/_-](?:(?:long-?)?poll(?:ing)?|sse|cometd?|signalr|sockjs|socket\.io)(?:\/|$)/i
/** A slow response counts if `minShare` of the `count` responses around it, within `maxMs`, are slow too. */
const neighbours = { count: 9, maxMs: 60_000, minShare: 0.6 }
/** The newest responses also count if at least so many in a row are slow. */
const minInRow: number = 4
/** A response of so many milliseconds is a stall. No healthy website has stalls on several of its fast pages. */
const stallMs: number = 5_000
/** The maximum number of pages that can be slow by design. */
const maxSlowByDesign: number = 3
/** The milliseconds within which a polling worker sends its next request. */
const maxWorkerPauseMs: number = 1_500

/**
 * Returns the responses that are slow, and not by design.
 * @param hasQuickPast other pages of this log were fast in earlier runs
 */
export function findSlowResponses(pages: readonly LoggedPage[], hasQuickPast: boolean): SlowResponses {
  if (!pages.some(({ served, unserved }) => served.some(isLate) || unserved.some(isLate)))
    return rateQuick(pages)
  const all: Series[] = pages.flatMap(listSeries)
  const places = new Map(
    [...Map.groupBy(all, ({ place }) => place)].map(([place, own]) => [place, countKinds(own)]),
  )
  const hasQuickPage: boolean = places.values().some(({ quick }) => quick > 0)
  const workers = findWorkers(hasQuickPage && all.some(({ late }) => late.length > 0) ? pages : [])
  const slow = new Set<LoggedRequest>()
  const slowed = new Set<LoggedRequest>()
  const isQuick = new Map<LoggedPage, boolean>()
  for (const [page, own] of Map.groupBy(all, each => each.page)) {
    const wasQuick: boolean | undefined = wasPageFast(page, own)
    const before: number = slow.size
    for (const series of isPolled(page, workers) ? [] : own) {
      const { late = 0, quick = 0 } = places.get(series.place) ?? {}
      const areMostPagesSlow: boolean = late > Math.max(maxSlowByDesign, quick)
      const lacksFastPages: boolean = !hasQuickPage && (wasQuick === undefined || !hasQuickPast)
      if (wasQuick || areMostPagesSlow || lacksFastPages) for (const request of series.late) slow.add(request)
      if (wasQuick) for (const request of series.late) slowed.add(request)
    }
    const next: boolean | undefined = slow.size > before ? wasQuick : (wasQuick ?? false)
    if (next !== undefined) isQuick.set(page, next)
  }
  const stalls = new Set<LoggedRequest>(
    listStalls(all.filter(({ page }) => isQuick.get(page) && !isPolled(page, workers))),
  )
  return { slow: slow.union(stalls), slowed: slowed.union(stalls), isQuick }
}

/** The fast path for a log without slow responses. Most logs have none, and a busy one must stay cheap. */
function rateQuick(pages: readonly LoggedPage[]): SlowResponses {
  const timed: LoggedPage[] = pages.filter(({ served }) => served.some(({ ms }) => ms !== undefined))
  const isQuick = new Map(
    timed.map(page => [page, !page.known?.isSlowByDesign || page.served.length >= minRequestsOfBusyPage]),
  )
  return { slow: new Set(), slowed: new Set(), isQuick }
}

/** Returns the very slow responses, also between fast ones, if many pages have them. */
function listStalls(all: readonly Series[]): LoggedRequest[] {
  const isStall = ({ ms = 0 }: LoggedRequest): boolean => ms >= stallMs
  const stalled: Series[] = all.filter(({ answers }) => answers.some(isStall))
  return new Set(stalled.map(({ page }) => page)).size > maxSlowByDesign
    ? stalled.flatMap(({ answers }) => answers.filter(isStall))
    : []
}

function isLate({ ms = 0 }: LoggedRequest): boolean {
  return ms >= slowMs
}

function listSeries(page: LoggedPage): Series[] {
  if (download.test(page.name) || poll.test(page.name)) return []
  const timed: LoggedRequest[] = [...page.served, ...page.unserved]
    .filter(
      ({ ms, status = 0, keys }) => ms !== undefined && status >= 200 && status !== 206 && keys.length > 0,
    )
    .sort((one, other) => one.time - other.time)
  return [...Map.groupBy(timed, ({ keys }) => keys.at(-1))].map(([place, answers]) => {
    return { page, place, answers, late: answers.some(isLate) ? selectLate(answers) : [] }
  })
}

/**
 * Returns the slow responses that count.
 * Each page is slow now and then, so one only counts if most around it are slow too, or if all since it are.
 */
function selectLate(answers: readonly LoggedRequest[]): LoggedRequest[] {
  const lastQuick: number = answers.findLastIndex(answer => !isLate(answer))
  return answers.filter((answer, at) => {
    if (!isLate(answer)) return false
    if (at > lastQuick && answers.length - lastQuick > minInRow) return true
    const first: number = Math.max(
      0,
      Math.min(at - (neighbours.count - 1) / 2, answers.length - neighbours.count),
    )
    const around: LoggedRequest[] = answers
      .slice(first, first + neighbours.count)
      .filter(({ time }) => Math.abs(time - answer.time) < neighbours.maxMs)
    return around.filter(isLate).length >= around.length * neighbours.minShare
  })
}

/**
 * True if a page was fast before its slow responses, or is fast on another server. undefined if that is unclear: a long poll
 * has fast responses between slow ones.
 */
function wasPageFast({ known }: LoggedPage, series: readonly Series[]): boolean | undefined {
  const earlier: LoggedRequest[] = series.flatMap(({ answers, late: [first] }) =>
    first ? answers.slice(0, answers.indexOf(first)) : answers,
  )
  const isClear: boolean = earlier.length >= minRequestsOfBusyPage
  const isQuick: boolean = earlier.filter(isLate).length <= earlier.length / 10
  // `known` is from earlier runs. A page that was fast then still counts as fast, so that a lasting fault never becomes normal.
  if (known?.isQuick || (known?.isSlowByDesign && !isClear)) return known.isQuick === true
  const isMixed: boolean = series.some(
    ({ answers, late: [first] }) => first && !answers.slice(answers.indexOf(first)).every(isLate),
  )
  return earlier.length === 0 || (isMixed && !isClear) ? undefined : isQuick
}

/**
 * Counts the top-level directories with slow pages on one server, and those whose pages have been fast meanwhile.
 * The start page does not count as fast, because a cache may serve it.
 */
function countKinds(series: readonly Series[]): { readonly late: number; readonly quick: number } {
  const { late = [], quick = [] } = Object.groupBy(series, each => (each.late.length > 0 ? 'late' : 'quick'))
  const first: number = late.reduce((min, each) => Math.min(min, Number(each.late[0]?.time)), Infinity)
  const isMeanwhile = ({ page, answers }: Series): boolean =>
    page.name !== '/' && (late.length === 0 || Number(answers.at(-1)?.time) >= first)
  // The last part of a path is often the id of a session.
  const count = (some: readonly Series[]): number =>
    new Set(some.map(({ page }) => page.name.split('/', 2)[1])).size
  return { late: count(late), quick: count(quick.filter(isMeanwhile)) }
}

/** Returns the clients that only request one page. */
function findWorkers(pages: readonly LoggedPage[]): Set<string | undefined> {
  const counts = new Map<string | undefined, number>()
  for (const { served } of pages)
    for (const client of collectClients(served)) counts.set(client, (counts.get(client) ?? 0) + 1)
  return new Set(counts.keys().filter(client => counts.get(client) === 1))
}

/**
 * True if workers use the page for long polling. Such a poll is fast until the queue is empty.
 * But the worker sends its next request as soon as it has a response.
 */
function isPolled({ served }: LoggedPage, workers: ReadonlySet<string | undefined>): boolean {
  const lastEnds = new Map<string | undefined, number>()
  let balance: number = 0
  for (const { client, time, ms = 0 } of workers.size > 0 ? served : []) {
    const pause: number = time - ms - (lastEnds.get(client) ?? 0)
    if (ms >= slowMs) balance += workers.has(client) && Math.abs(pause) <= maxWorkerPauseMs ? 1 : -2
    lastEnds.set(client, time)
  }
  return balance > 0
}
