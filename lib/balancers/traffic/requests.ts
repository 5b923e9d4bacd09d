/** Turns the lines of a log into traffic. Addresses and paths only serve to recognize clients and pages, and stay on this host. */

import { groupAlike } from '@lvs/host/data'
import type { Probes } from '@lvs/host/probes'
import type { Deadline } from '@lvs/plugin'
import { keyOfAll } from './keys.ts'
import type { LoggedRequest } from './logged-request.ts'
import { findLostPageRequests, type LostPageRequest, markFailed } from './pages/lost.ts'
import {
  collectClients,
  type LoadedConfig,
  type LoggedPage,
  listPages,
  type SavedPage,
  scopeOf,
  selectPagesToSave,
  selectValidSavedPages,
} from './pages/page.ts'
import { findSlowResponses } from './pages/slow.ts'
import { continueTraffic, loadTraffic } from './saved-traffic.ts'
import { summarizeSubjects } from './subjects.ts'
import { bucketRangeSeconds, defaultFailureThreshold, slowMs, type Traffic } from './traffic.ts'
import { followVisitors } from './visitors/follow.ts'
import { type EarlierVisits, minSlotMs } from './visitors/visits.ts'

/** The recent requests of an access log. A "subject" is a program, a website, a pool or a server, and has a key. */
export interface ParsedAccessLog {
  /** A part of the name of the state file. */
  readonly name: string
  /** The logged requests, without test requests and health checks. */
  readonly requests: readonly LoggedRequest[]
  /** Each subject that the log would show, with the time since which none of its requests is missing. */
  readonly since: ReadonlyMap<string, number>
  /** The outcomes of the visitors' requests that earlier runs have saved. */
  readonly earlier: EarlierVisits
  readonly config?: LoadedConfig | undefined
  /** True if the log does not mark test requests, so that `requests` contains them after all. */
  readonly hasOwn?: boolean
  /** Set for the log of one real server. The other servers have their own logs, so this one cannot show that a page works there. */
  readonly isOfRealServer?: true | undefined
}

/** A pool is flooded if it gets so many requests within so many milliseconds. */
const flood = { requests: 1_000, ms: 2_000 }

/** Returns the traffic of each subject of an access log, and saves what the next run needs. */
export async function followRequests(
  { name, requests: logged, since: shown, earlier, config, hasOwn = false, isOfRealServer }: ParsedAccessLog,
  probes: Probes,
  deadline: Deadline,
): Promise<Map<string, Traffic>> {
  const time: number = deadline.today()
  const saved = await loadTraffic<readonly SavedPage[]>(name, probes, deadline)
  const known: SavedPage[] = selectValidSavedPages(saved.own, time)
  const pages: LoggedPage[] = listPages(
    withoutOldDenials(sampleFloods(logged, hasUsualAnswers)),
    known,
    config,
  )
  // A lost page has worked before, but now only gets 4xx. Such requests count as failed.
  const losses: LostPageRequest[] = findLostPageRequests(pages, time)
  const failed = new Map(losses.map(loss => [loss.request, markFailed(loss)]))
  // A request for a lost page may count for a pool that has lost its route. The log has no line of that pool, so it is added.
  const since = new Map(shown)
  for (const { keys } of failed.values())
    for (const key of keys) since.getOrInsert(key, shown.get(keyOfAll) ?? time)
  const requests = logged
    .filter(request => request.keys.length > 0 || failed.has(request))
    .map(request => failed.get(request) ?? request)
  const { slow, slowed, isQuick } = findSlowResponses(
    pages,
    known.some(page => page.isQuick),
  )
  const pasts = await followVisitors(
    { earlier, requests: sampleFloods(requests), pages, known, slow, since, hasOwn },
    time,
  )
  // Only real servers are compared by the 4xx of their regular clients, so the set is empty on a director.
  const regulars = collectClients(isOfRealServer ? pages.flatMap(({ served }) => served) : [])
  const networks = await probes.attachedNetworks?.()
  const summaries = summarizeSubjects(requests, { since, pasts, slow, slowed, regulars, networks, now: time })
  const buckets = new Map([...summaries].map(([key, each]) => [key, each.buckets]))
  const slowPages: LoggedPage[] =
    slowed.size === 0 ? [] : pages.filter(({ served }) => served.some(request => slowed.has(request)))
  const affected = new Set([...losses.map(({ page }) => page), ...slowPages])
  const own: SavedPage[] = selectPagesToSave(pages, affected, isQuick, known, time, config)
  const all = await continueTraffic(saved, { source: 'log', time, buckets, pasts, own })
  return new Map([...all].map(([key, traffic]) => [key, { ...traffic, ...summaries.get(key)?.details }]))
}

/**
 * Keeps only the newest requests of each flooded pool. A run only sees a moment of a flood anyway.
 * A shorter moment shows the same shares, and costs less.
 */
function sampleFloods(
  all: readonly LoggedRequest[],
  isAllowed: (sample: readonly LoggedRequest[]) => boolean = () => true,
): readonly LoggedRequest[] {
  if (all.length <= 2 * flood.requests) return all
  return groupAlike(all, scopeOf).flatMap(requests => {
    const newest: LoggedRequest[] = requests
      .sort((one, other) => other.time - one.time)
      .slice(0, flood.requests)
    return Number(newest[0]?.time) - Number(newest.at(-1)?.time) < flood.ms && isAllowed(newest)
      ? newest
      : requests
  })
}

/**
 * True if few responses are slow, redirects or rejections.
 * Otherwise each request is needed for its page, which may be lost or slow.
 */
function hasUsualAnswers(requests: readonly LoggedRequest[]): boolean {
  const unusual = requests.filter(
    ({ failure, status = 0, ms = 0 }) => !failure && (ms >= slowMs || (status > 300 && status !== 304)),
  )
  return unusual.length < defaultFailureThreshold * requests.length
}

/**
 * Removes old requests with an error status. The log may reach back for hours.
 * Within so much time, scanners get as many 4xx as a lost page causes in minutes.
 */
function withoutOldDenials(requests: readonly LoggedRequest[]): LoggedRequest[] {
  const newest: number = requests.reduce((max, { time }) => Math.max(max, time), 0)
  return requests.filter(
    ({ status = 0, time }) => status < 400 || newest - time <= bucketRangeSeconds * 1000 + minSlotMs,
  )
}
