/** Turns our requests to websites into entries. Most answers come from earlier snapshots. */

import type { Snapshot } from '#wire/snapshot.ts'
import { findLoss, intervals, ratePage } from '#wire/website-answers.ts'
import type { Visit, WebsiteAnswer } from '#wire/websites.ts'
import type { Coverage, Entry, KeyedEntry } from './evidence.ts'

export function listVisitEntries(
  { websites, ended }: Snapshot,
  findHolder: (vip: string) => string | undefined,
): KeyedEntry[] {
  const { visits = [], skipped = [], unreached = [] } = websites ?? {}
  const failures = new Map(unreached.map(each => [`${each.service} ${each.standby}`, each.reason]))
  const common = { source: 'our request', result: 'unknown', time: ended } as const
  const readVisit = (visit: Visit, layer: 'answer' | 'certificate'): Entry => {
    const { service, vip, standby, answer, isPaused } = visit
    const covers: Coverage = {
      path: standby ? 'direct' : 'VIP',
      director: standby ?? findHolder(vip),
      layer,
      page: visit.path,
    }
    const detail: string | undefined = failures.get(`${service} ${standby}`)
    if (isPaused) return { ...common, covers, reason: 'not asked', detail: 'its pool or its service is down' }
    const entry: Entry = {
      ...common,
      covers,
      ...(answer ? rateAnswer(visit, answer, layer, ended) : { reason: 'no result' }),
    }
    return detail === undefined || entry.result === 'fails'
      ? entry
      : { ...common, covers, reason: 'source failed', detail }
  }
  return [
    ...visits.flatMap(visit =>
      [
        ...(visit.path === undefined ? [] : [readVisit(visit, 'answer')]),
        ...(visit.path === undefined || visit.answer?.certificate ? [readVisit(visit, 'certificate')] : []),
      ].map(entry => ({ key: visit.name, entry })),
    ),
    ...skipped.map(
      ({ name, reason }): KeyedEntry => ({
        key: name,
        entry: {
          ...common,
          covers: { path: 'VIP', layer: 'answer' },
          reason: reason === 'limit' ? 'no result' : 'not asked',
          detail: reason,
        },
      }),
    ),
  ]
}

/** A good answer expires if a turn to repeat it was missed, and at a reload or a failover. A bad one lasts until a better one comes. */
function rateAnswer(
  visit: Visit,
  answer: WebsiteAnswer,
  layer: 'answer' | 'certificate',
  now: number,
): Pick<Entry, 'result' | 'reason' | 'detail' | 'time'> {
  const { certificate, failure, status } = answer
  const isPage: boolean = layer === 'answer'
  const { time, generation } = (isPage && answer.page) || answer
  const end: number =
    isPage || !certificate || certificate.isForeign ? Number.POSITIVE_INFINITY : certificate.end
  const detail: string | undefined = isPage ? (failure ?? `status ${status}`) : undefined
  const rating = isPage || !certificate ? ratePage(visit) : findLoss(visit) || end < time ? 'bad' : 'good'
  if (rating === 'bad') return { result: 'fails', time, detail }
  if (rating === 'unproven') return { result: 'unknown', reason: 'never worked', time, detail }
  if (isPage && answer.hasWorked && Number(status) >= 400)
    return { result: 'unknown', reason: 'refused', time, detail }
  const isOld: boolean = now - time > 2 * intervals[isPage ? 'page' : 'certificate']
  return isOld || generation !== visit.generation || end < now
    ? { result: 'unknown', reason: 'expired', time, detail }
    : { result: 'works', time, detail }
}
