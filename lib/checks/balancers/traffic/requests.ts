/** Turns the lines of a log into traffic. Addresses and paths only serve to recognize clients and pages, and stay on this host. */

import type { Deadline } from '@lvs/plugin'
import { groupAlike } from '#core/group-alike.ts'
import type { Probes } from '#probe/probes.ts'
import type { LoggedRequest } from './logged-request.ts'
import { continueTraffic, keyOfAll, loadTraffic } from './memory.ts'
import { findLosses, type Loss, markFailed } from './pages/lost.ts'
import {
  collectClients,
  type KnownPage,
  type LoadedConfig,
  listPages,
  type Page,
  scopeOf,
  selectKnown,
  selectPagesToSave,
} from './pages/page.ts'
import { rateWaits } from './pages/slow.ts'
import { summarizeSubjects } from './subjects.ts'
import { courseSeconds, slowMs, type Traffic, usualLimit } from './traffic.ts'
import { followVisitors } from './visitors/follow.ts'
import { type EarlierVisits, minSlotMs } from './visitors/visits.ts'

export interface ReadLog {
  /** A part of a file name. */
  readonly name: string
  /** Without our own requests, and without health checks. */
  readonly requests: readonly LoggedRequest[]
  /** Each subject that the log would show, with the time since which none of its requests is missing. */
  readonly since: ReadonlyMap<string, number>
  readonly earlier: EarlierVisits
  readonly config?: LoadedConfig | undefined
  /** The log does not mark our own requests, so `requests` has them after all. */
  readonly hasOwn?: boolean
  /** Its siblings have their own logs, so it cannot show that a page works there. */
  readonly isOfRealServer?: true | undefined
}

/** So many requests of a pool within so many milliseconds are a flood. */
const flood = { requests: 1_000, ms: 2_000 }

export async function followRequests(
  { name, requests: logged, since: shown, earlier, config, hasOwn = false, isOfRealServer }: ReadLog,
  probes: Probes,
  deadline: Deadline,
): Promise<Map<string, Traffic>> {
  const time: number = deadline.today()
  const memory = await loadTraffic<readonly KnownPage[]>(name, probes, deadline)
  const known: KnownPage[] = selectKnown(memory.own, time)
  const pages: Page[] = listPages(withoutOldDenials(sampleFloods(logged, hasUsualAnswers)), known, config)
  const losses: Loss[] = findLosses(pages, time)
  const failed = new Map(losses.map(each => [each.request, markFailed(each)]))
  // The log has no line for a pool that has lost its route.
  const since = new Map(shown)
  for (const { keys } of failed.values())
    for (const key of keys) since.getOrInsert(key, shown.get(keyOfAll) ?? time)
  const requests = logged
    .filter(each => each.keys.length > 0 || failed.has(each))
    .map(each => failed.get(each) ?? each)
  const { slow, slowed, isQuick } = rateWaits(
    pages,
    known.some(each => each.isQuick),
  )
  const pasts = await followVisitors(
    { earlier, requests: sampleFloods(requests), pages, known, slow, since, hasOwn },
    time,
  )
  const regulars = collectClients(isOfRealServer ? pages.flatMap(({ served }) => served) : [])
  const summaries = summarizeSubjects(requests, { since, pasts, slow, slowed, regulars, now: time })
  const buckets = new Map([...summaries].map(([key, each]) => [key, each.stretches]))
  const slowPages: Page[] =
    slowed.size === 0 ? [] : pages.filter(({ served }) => served.some(each => slowed.has(each)))
  const harmed = new Set([...losses.map(({ page }) => page), ...slowPages])
  const own: KnownPage[] = selectPagesToSave(pages, harmed, isQuick, known, time, config)
  const all = await continueTraffic(memory, { source: 'log', time, stretches: buckets, pasts, own })
  return new Map([...all].map(([key, traffic]) => [key, { ...traffic, ...summaries.get(key)?.details }]))
}

/** A run only sees a moment of a flood. A shorter moment shows the same shares, and costs less. */
function sampleFloods(
  all: readonly LoggedRequest[],
  isAllowed: (sample: readonly LoggedRequest[]) => boolean = () => true,
): readonly LoggedRequest[] {
  if (all.length <= 2 * flood.requests) return all
  return groupAlike(all, scopeOf).flatMap(own => {
    const newest: LoggedRequest[] = own.sort((one, other) => other.time - one.time).slice(0, flood.requests)
    return Number(newest[0]?.time) - Number(newest.at(-1)?.time) < flood.ms && isAllowed(newest)
      ? newest
      : own
  })
}

/** Otherwise each request needs its page, which may be lost or slow. */
function hasUsualAnswers(requests: readonly LoggedRequest[]): boolean {
  const unusual = requests.filter(
    ({ failure, status = 0, ms = 0 }) => !failure && (ms >= slowMs || (status > 300 && status !== 304)),
  )
  return unusual.length < usualLimit * requests.length
}

/** The log may reach back for hours. Within so much time, scanners get as many 4xx as a lost page causes in minutes. */
function withoutOldDenials(requests: readonly LoggedRequest[]): LoggedRequest[] {
  const newest: number = requests.reduce((max, { time }) => Math.max(max, time), 0)
  return requests.filter(
    ({ status = 0, time }) => status < 400 || newest - time <= courseSeconds * 1000 + minSlotMs,
  )
}
