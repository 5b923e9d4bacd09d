/** Adds the lines of one run to the visits of the earlier ones, and counts the visitors of each subject. */

import { checksum } from '#core/checksum.ts'
import type { LoggedRequest } from '../logged-request.ts'
import { keyOfAll, poolOf } from '../memory.ts'
import { countHarms, findLastBreak, type HarmedPage, matchBroken } from '../pages/broken.ts'
import { type KnownPage, namePage, type Page } from '../pages/page.ts'
import { shareResults } from '../share-results.ts'
import { courseSeconds, maxHarmAge, type PastBucket, slowMs } from '../traffic.ts'
import { countVisits } from './count.ts'
import {
  addMinutes,
  type FreshVisit,
  findMain,
  findStrangers,
  type MainShares,
  type Strangers,
} from './main.ts'
import {
  type EarlierVisits,
  identifyVisitor,
  isHarmed,
  type Outcome,
  saveVisits,
  type Visit,
} from './visits.ts'

export interface RatedLog {
  readonly earlier: EarlierVisits
  /** With the failures of lost pages. */
  readonly requests: readonly LoggedRequest[]
  readonly pages: readonly Page[]
  readonly known: readonly KnownPage[]
  readonly slow: ReadonlySet<LoggedRequest>
  readonly since: ReadonlyMap<string, number>
  readonly hasOwn: boolean
}

/** Returns the past of each subject of `since`. */
export async function followVisitors(log: RatedLog, now: number): Promise<Map<string, PastBucket[]>> {
  const { earlier, requests, slow, since, hasOwn } = log
  // The lines replace the visits of their time, because a later line may change what they mean.
  const older: Visit[] = earlier.visits.filter(
    ({ time, keys }) => time < (since.get(keys.at(-1) ?? keyOfAll) ?? earlier.start),
  )
  const pages: HarmedPage[] = countHarms(
    earlier.pages,
    requests.filter(each => each.failure || slow.has(each)),
  )
  const fresh: FreshVisit[] = listVisits(log, matchBroken(pages), now)
  const all: Visit[] = [...addMinutes(fresh), ...older].sort((one, other) => other.time - one.time)
  await saveVisits({ ...earlier, pages }, all, now)
  const byKey = new Map<string, Visit[]>(since.keys().map(key => [key, []]))
  for (const visit of all) for (const key of visit.keys) byKey.get(key)?.push(visit)
  if (byKey.has(keyOfAll)) byKey.set(keyOfAll, all)
  const strangers: Strangers = findStrangers(fresh)
  const hasBrokenPages: boolean = now - findLastBreak(pages) < maxHarmAge * 1000
  const findShares = shareResults((own: readonly Visit[]) => findMain(own, strangers, hasOwn))
  const count = shareResults((own: readonly Visit[], main: MainShares | undefined) =>
    countVisits(own, { main: main ?? new Map(), hasBrokenPages }, now),
  )
  return new Map(
    byKey.entries().map(([key, own]) => {
      // With persistence, a crawler may bring most requests of one server.
      const ofPool: readonly Visit[] = byKey.get(poolOf(key)) ?? own
      return [key, count(own, own.some(isHarmed) ? findShares(ofPool) : undefined)]
    }),
  )
}

/** A 4xx for a page that has worked shows neither harm nor a repair, until the page is proven to be lost. */
function listVisits(
  { requests, pages, known, slow }: RatedLog,
  isBroken: (name: string) => boolean,
  now: number,
): FreshVisit[] {
  const ofWorking = new Set(pages.flatMap(({ scopes, unserved }) => (scopes.length > 0 ? unserved : [])))
  const working = new Set(pages.flatMap(({ name, served }) => (served.length > 0 ? name : [])))
  const old = new Set(
    known.flatMap(each => (now - (each.first ?? 0) > 2 * courseSeconds * 1000 ? each.checksum : [])),
  )
  const visitors = new Map<string | undefined, number>()
  const visits: FreshVisit[] = []
  for (const [page, own] of Map.groupBy(requests, namePage)) {
    const isOfBrokenPage: true | undefined = isBroken(page) || undefined
    const isUsual: boolean =
      (own.length > 1 && working.has(page)) || (old.size > 0 && old.has(checksum(page)))
    for (const request of own) {
      const { keys, time, failure, client, status, ms = 0 } = request
      const outcome: Outcome = failure ? 'failed' : slow.has(request) ? 'slow' : rateAnswer(request)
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

function rateAnswer({ status = 0, ms = slowMs }: LoggedRequest): Outcome {
  // 410 is the answer for a page that was removed on purpose.
  if (status >= 400 && status !== 410) return 'rejected'
  return ms < slowMs ? 'quick' : 'served'
}
