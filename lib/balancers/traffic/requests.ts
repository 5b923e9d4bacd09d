/** Turns the lines of a log into traffic. Addresses and paths only serve to recognize clients and pages, and stay on this host. */

import type { Deadline } from '../../probe/deadline.ts'
import type { Probes } from '../../probe/probes.ts'
import type { LoggedRequest } from './logged-request.ts'
import { continueTraffic, keyOfAll, recallTraffic } from './memory.ts'
import { findLosses, type Loss, markFailed } from './pages/lost.ts'
import {
  collectClients,
  type KnownPage,
  type LoadedConfig,
  listPages,
  type Page,
  rememberPages,
  scopeOf,
  selectKnown,
} from './pages/page.ts'
import { isUncounted, summarizeRejected } from './pages/rejected.ts'
import { rateWaits } from './pages/slow.ts'
import { sumPast } from './past.ts'
import {
  borders,
  courseSeconds,
  fewestFailures,
  findFrequent,
  type PastStretch,
  presentSeconds,
  roundSeconds,
  type Stretch,
  slowMs,
  type Traffic,
  usualLimit,
} from './traffic.ts'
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
  const memory = await recallTraffic<readonly KnownPage[]>(name, probes, deadline)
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
  const byKey = groupBySubject(
    requests.filter(each => time - each.time < courseSeconds * 1000),
    since,
  )
  const regulars = collectClients(isOfRealServer ? pages.flatMap(({ served }) => served) : [])
  const stretches = new Map<string, Stretch[]>()
  const details = new Map<string, Pick<Traffic, 'lone' | 'rejected' | 'slowShare'>>()
  for (const [key, own] of byKey) {
    const isLone: boolean = hasLoneFailures(pasts.get(key))
    const slowShare: number | undefined = measureSlowShare(own, slowed)
    const isTimed = (each: LoggedRequest): boolean => slow.has(each) || Number(each.ms) < slowMs
    const reach: number = (time - (since.get(key) ?? time)) / 1000
    stretches.set(
      key,
      listStretches(isLone ? own.filter(each => !each.failure) : own, reach, time, isTimed, regulars),
    )
    const present = own.filter(each => time - each.time < presentSeconds * 1000)
    const lone: number = isLone ? present.filter(each => each.failure).length : 0
    details.set(key, { lone: lone || undefined, rejected: summarizeRejected(present), slowShare })
  }
  const slowPages: Page[] =
    slowed.size === 0 ? [] : pages.filter(({ served }) => served.some(each => slowed.has(each)))
  const harmed = new Set([...losses.map(({ page }) => page), ...slowPages])
  const own: KnownPage[] = rememberPages(pages, harmed, isQuick, known, time, config)
  const all = await continueTraffic(memory, { source: 'log', time, stretches, pasts, own })
  return new Map([...all].map(([key, traffic]) => [key, { ...traffic, ...details.get(key) }]))
}

/** A run only sees a moment of a flood. A shorter moment shows the same shares, and costs less. */
function sampleFloods(
  all: readonly LoggedRequest[],
  isAllowed: (sample: readonly LoggedRequest[]) => boolean = () => true,
): readonly LoggedRequest[] {
  if (all.length <= 2 * flood.requests) return all
  return [...Map.groupBy(all, scopeOf).values()].flatMap(own => {
    const newest: LoggedRequest[] = own
      .toSorted((one, other) => other.time - one.time)
      .slice(0, flood.requests)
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
  const newest: number = requests.reduce((most, { time }) => Math.max(most, time), 0)
  return requests.filter(
    ({ status = 0, time }) => status < 400 || newest - time <= courseSeconds * 1000 + minSlotMs,
  )
}

function groupBySubject(
  requests: readonly LoggedRequest[],
  since: ReadLog['since'],
): Map<string, LoggedRequest[]> {
  const byKey = new Map<string, LoggedRequest[]>(since.keys().map(key => [key, []]))
  for (const each of requests) for (const key of each.keys) byKey.get(key)?.push(each)
  // A lost page may have no pool left.
  const start: number | undefined = since.get(keyOfAll)
  if (start !== undefined)
    byKey.set(
      keyOfAll,
      requests.filter(each => each.time >= start),
    )
  return byKey
}

/** Whether all failures of the last minutes belong to one or two visitors, such as a crawler. */
function hasLoneFailures(past: readonly PastStretch[] = []): boolean {
  const { failed, visitors } = sumPast(past.filter(({ age }) => age < courseSeconds))
  return failed >= fewestFailures && !visitors?.main?.failed && !visitors?.equal
}

/** Returns the share of the requests for pages that used to be quick, since the first of them. */
function measureSlowShare(
  requests: readonly LoggedRequest[],
  slowed: ReadonlySet<LoggedRequest>,
): number | undefined {
  const late: LoggedRequest[] = slowed.size === 0 ? [] : requests.filter(each => slowed.has(each))
  if (late.length < fewestFailures) return undefined
  const since: number = late.reduce((least, { time }) => Math.min(least, time), Number.POSITIVE_INFINITY)
  const share: number = late.length / requests.filter(({ time }) => time >= since).length
  return share >= usualLimit ? share : undefined
}

/** @param reach seconds that the log reaches back */
function listStretches(
  requests: readonly LoggedRequest[],
  reach: number,
  now: number,
  isTimed: (request: LoggedRequest) => boolean,
  regulars: ReadonlySet<string | undefined>,
): Stretch[] {
  const groups = Map.groupBy(requests, ({ time }) => {
    const age: number = Math.min((now - time) / 1000, reach - 0.01)
    return borders.findIndex(each => each > Math.max(0, age))
  })
  return borders.slice(1).flatMap((begin, at): Stretch | [] => {
    const age: number = borders[at] ?? 0
    if (age >= reach) return []
    const own: LoggedRequest[] = groups.get(at + 1) ?? []
    const failures = own.filter(each => each.failure).map(({ failure }) => ({ failure, failed: 1 }))
    const times: number[] = own.filter(isTimed).map(({ ms = 0 }) => ms)
    return {
      age,
      seconds: roundSeconds(Math.min(begin, reach) - age),
      requests: own.length,
      failed: failures.length,
      failure: findFrequent(failures),
      denied: own.filter(each => isUncounted(each) && regulars.has(each.client)).length || undefined,
      late: times.filter(ms => ms >= slowMs).length || undefined,
      ms: new Float64Array(times).sort()[Math.floor((times.length - 1) / 2)],
    }
  })
}
