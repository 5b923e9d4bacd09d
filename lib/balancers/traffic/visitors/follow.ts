/**
 * Adds the log lines of one run to the visits of the earlier runs, and returns the history of each subject
 * (a program, a website, a pool or a server). A visitor is a client address, and a visit is its requests with one outcome.
 * A page is "broken" if it has failed or was slow repeatedly.
 */

import { checksum } from '@lvs/host/data'
import { keyOfAll, poolOf } from '../keys.ts'
import type { LoggedRequest } from '../logged-request.ts'
import { memoizeByItems } from '../memoize-lists.ts'
import { type AffectedPage, countImpacts, findLastBreak, matchBroken } from '../pages/broken.ts'
import { type LoggedPage, namePage, type SavedPage } from '../pages/page.ts'
import { bucketRangeSeconds, type HistoryBucket, maxImpactAge, slowMs } from '../traffic.ts'
import { countVisits } from './count.ts'
import {
  addMinutes,
  type FreshVisit,
  findMainAddresses,
  findSuspectedCrawlers,
  type MainAddressShares,
  type SuspectedCrawlers,
} from './main-addresses.ts'
import {
  type EarlierVisits,
  identifyVisitor,
  isAffected,
  saveVisits,
  type Visit,
  type VisitOutcome,
} from './visits.ts'

export interface RatedLog {
  readonly earlier: EarlierVisits
  /** The requests, in which those for lost pages are marked as failed. */
  readonly requests: readonly LoggedRequest[]
  readonly pages: readonly LoggedPage[]
  /** The pages that earlier runs have seen working. */
  readonly known: readonly SavedPage[]
  readonly slow: ReadonlySet<LoggedRequest>
  /** For the key of each subject, the time since which the log has all its requests. */
  readonly since: ReadonlyMap<string, number>
  /** True if `requests` may contain the test requests of the monitoring host. */
  readonly hasOwn: boolean
}

/** Returns the history of each subject in `since`, and saves the visits for the next run. */
export async function followVisitors(log: RatedLog, now: number): Promise<Map<string, HistoryBucket[]>> {
  const { earlier, requests, slow, since, hasOwn } = log
  // The lines replace the visits of their time, because a later line may change what they mean.
  const older: Visit[] = earlier.visits.filter(
    ({ time, keys }) => time < (since.get(keys.at(-1) ?? keyOfAll) ?? earlier.start),
  )
  const pages: AffectedPage[] = countImpacts(
    earlier.pages,
    requests.filter(request => request.failure || slow.has(request)),
  )
  const fresh: FreshVisit[] = listVisits(log, matchBroken(pages), now)
  const all: Visit[] = [...addMinutes(fresh), ...older].sort((one, other) => other.time - one.time)
  await saveVisits({ ...earlier, pages }, all, now)
  const byKey = new Map<string, Visit[]>(since.keys().map(key => [key, []]))
  for (const visit of all) for (const key of visit.keys) byKey.get(key)?.push(visit)
  if (byKey.has(keyOfAll)) byKey.set(keyOfAll, all)
  const crawlers: SuspectedCrawlers = findSuspectedCrawlers(fresh)
  const hasBrokenPages: boolean = now - findLastBreak(pages) < maxImpactAge * 1000
  const findShares = memoizeByItems((visits: readonly Visit[]) => findMainAddresses(visits, crawlers, hasOwn))
  const count = memoizeByItems((visits: readonly Visit[], main: MainAddressShares | undefined) =>
    countVisits(visits, { main: main ?? new Map(), hasBrokenPages }, now),
  )
  return new Map(
    byKey.entries().map(([key, own]) => {
      // With persistence, a crawler may bring most requests of one server.
      const ofPool: readonly Visit[] = byKey.get(poolOf(key)) ?? own
      return [key, count(own, own.some(isAffected) ? findShares(ofPool) : undefined)]
    }),
  )
}

/**
 * Converts requests to visits.
 * A 4xx for a page that has worked is omitted: it shows neither an impact nor a repair, until the page is proven to be lost.
 */
function listVisits(
  { requests, pages, known, slow }: RatedLog,
  isBroken: (name: string) => boolean,
  now: number,
): FreshVisit[] {
  const ofWorking = new Set(pages.flatMap(({ scopes, unserved }) => (scopes.length > 0 ? unserved : [])))
  const working = new Set(pages.flatMap(({ name, served }) => (served.length > 0 ? name : [])))
  const old = new Set(
    known.flatMap(page => (now - (page.first ?? 0) > 2 * bucketRangeSeconds * 1000 ? page.checksum : [])),
  )
  const visitors = new Map<string | undefined, number>()
  const visits: FreshVisit[] = []
  for (const [page, own] of Map.groupBy(requests, namePage)) {
    const isOfBrokenPage: true | undefined = isBroken(page) || undefined
    const isUsual: boolean =
      (own.length > 1 && working.has(page)) || (old.size > 0 && old.has(checksum(page)))
    for (const request of own) {
      const { keys, time, failure, client, status, ms = 0 } = request
      const outcome: VisitOutcome = failure ? 'failed' : slow.has(request) ? 'slow' : rateAnswer(request)
      if (outcome === 'rejected' && (status === 499 || ofWorking.has(request))) continue
      const visitor: number = visitors.getOrInsertComputed(client, identifyVisitor)
      visits.push({
        keys,
        outcome,
        failure,
        isOfBrokenPage,
        time,
        visitor,
        requests: 1,
        ms,
        minutes: 0,
        path: request.path,
        isUsual,
      })
    }
  }
  return visits
}

function rateAnswer({ status = 0, ms = slowMs }: LoggedRequest): VisitOutcome {
  // 410 is the answer for a page that was removed on purpose.
  if (status >= 400 && status !== 410) return 'rejected'
  return ms < slowMs ? 'quick' : 'served'
}
