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
import { findLongPolls, findSlowed, type Slowed } from './pages/slow.ts'
import {
  borders,
  fewestFailures,
  ownRequests,
  presentSeconds,
  roundSeconds,
  type Stretch,
  slowMs,
  sumStretches,
  type Traffic,
} from './traffic.ts'

export interface ReadLog {
  /** A part of a file name. */
  readonly name: string
  /** Without our own requests, and without health checks. */
  readonly requests: readonly LoggedRequest[]
  /** Each subject that the log would show, with the time since which none of its requests is missing. */
  readonly since: ReadonlyMap<string, number>
  readonly config?: LoadedConfig | undefined
  /** The log does not mark our own requests, so `requests` has them after all. */
  readonly hasOwn?: boolean
  /** Its siblings have their own logs, so it cannot show that a page works there. */
  readonly isOfRealServer?: true | undefined
}

/** Nearly all, or nearly nothing. */
const bulk: number = 0.9

export async function followRequests(
  { name, requests: logged, since: shown, config, hasOwn = false, isOfRealServer }: ReadLog,
  probes: Probes,
  deadline: Deadline,
): Promise<Map<string, Traffic>> {
  const time: number = deadline.today()
  const memory = await recallTraffic<readonly KnownPage[]>(name, probes, deadline)
  const known: KnownPage[] = selectKnown(memory.own, time)
  const pages: Page[] = listPages(logged, known, config)
  const losses: Loss[] = findLosses(pages, time)
  const failed = new Map(losses.map(each => [each.request, markFailed(each)]))
  // The log has no line for a pool that has lost its route.
  const since = new Map(shown)
  for (const { keys } of failed.values())
    for (const key of keys) since.getOrInsert(key, shown.get(keyOfAll) ?? time)
  const requests = logged.flatMap(each => failed.get(each) ?? (each.keys.length > 0 ? each : []))
  const lone: ReadonlySet<LoggedRequest> = findLoneFailures(requests, hasOwn)
  const waiting: ReadonlySet<string | undefined> = findLongPolls(requests)
  const slowed: ReadonlyMap<string, Slowed> = findSlowed(pages)
  const byKey = new Map<string, LoggedRequest[]>([...since.keys()].map(key => [key, []]))
  for (const each of requests) for (const key of each.keys) byKey.get(key)?.push(each)
  // A lost page may have no pool left.
  const start: number | undefined = since.get(keyOfAll)
  if (start !== undefined)
    byKey.set(
      keyOfAll,
      requests.filter(each => each.time >= start),
    )
  const regulars = collectClients(isOfRealServer ? pages.flatMap(({ served }) => served) : [])
  const stretches = new Map(
    [...byKey].map(([key, own]) => {
      const counted: LoggedRequest[] = own.filter(each => !lone.has(each))
      const { late } = slowed.get(scopeOf({ keys: [key] })) ?? {}
      const isTimed = (each: LoggedRequest): boolean => late?.has(each) ?? !waiting.has(each.path)
      return [key, listStretches(counted, (time - (since.get(key) ?? time)) / 1000, time, isTimed, regulars)]
    }),
  )
  const harmed = new Set([...losses.map(({ page }) => page), ...slowed.values().flatMap(each => each.pages)])
  const own: KnownPage[] = rememberPages(pages, harmed, known, time, config)
  const all = await continueTraffic(memory, { source: 'log', time, stretches, own })
  const complete = (key: string, traffic: Traffic): Traffic => {
    const present = byKey.get(key)?.filter(each => time - each.time < presentSeconds * 1000) ?? []
    return {
      ...traffic,
      lone: present.filter(each => lone.has(each)).length || undefined,
      rejected: summarizeRejected(present),
      slowShare: slowed.get(scopeOf({ keys: [key] }))?.share,
    }
  }
  return new Map([...all].map(([key, traffic]) => [key, complete(key, traffic)]))
}

/** The failures of a scanner, or of a client that hammers a broken URL: it gets no page, and the fault is in its requests. */
function findLoneFailures(requests: readonly LoggedRequest[], hasOwn: boolean): Set<LoggedRequest> {
  const failed: LoggedRequest[] = requests.filter(({ failure }) => failure)
  const [own = []] = [...Map.groupBy(failed, ({ client }) => client).values()].toSorted(
    (one, other) => other.length - one.length,
  )
  const client: string | undefined = own[0]?.client
  if (client === undefined || own.length < fewestFailures) return new Set()
  const served: LoggedRequest[] = requests.filter(({ failure, status = 0 }) => !failure && status < 400)
  const paths = new Set(own.map(({ path }) => path))
  const isServed: boolean = served.filter(each => each.client === client).length > own.length * (1 - bulk)
  const others: LoggedRequest[] = served.filter(each => each.client !== client)
  const hasOthers: boolean = hasOwn ? exceedOwn(others) : others.length > 0
  // A limit of the proxy answers it with errors for pages that work.
  const isLimited: boolean = own.every(({ failure }) => failure?.kind === 'proxy') && hasOthers
  const hasWorked: boolean = served.some(({ path }) => paths.has(path))
  // Its parameters may break a page that works for others, on the same servers.
  const since: number = own.reduce((least, { time }) => Math.min(least, time), Number.POSITIVE_INFINITY)
  const working = new Set(others.flatMap(({ time, keys }) => (time > since ? [keys.at(-1)] : [])))
  const isStranger: boolean =
    hasOthers && others.length === served.length && own.every(({ keys }) => working.has(keys.at(-1)))
  const isAlone: boolean = own.length >= failed.length * 0.5 && (paths.size === 1 || hasOthers)
  return isAlone && (isLimited || isStranger || (!isServed && !hasWorked)) ? new Set(own) : new Set()
}

/** The monitoring hosts are few, and they ask rarely. */
function exceedOwn(requests: readonly LoggedRequest[]): boolean {
  const newest: number = requests.reduce((most, { time }) => Math.max(most, time), 0)
  const present: LoggedRequest[] = requests.filter(({ time }) => newest - time < presentSeconds * 1000)
  return present.length > 3 * ownRequests || new Set(requests.map(({ client }) => client)).size > 3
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
    const failures = own.flatMap(({ failure }): Stretch | [] =>
      failure ? { age, seconds: 0, requests: 1, failed: 1, failure } : [],
    )
    const times: number[] = own.filter(isTimed).flatMap(({ ms }) => ms ?? [])
    return {
      age,
      seconds: roundSeconds(Math.min(begin, reach) - age),
      requests: own.length,
      failed: failures.length,
      failure: sumStretches(failures).failure,
      denied: own.filter(each => isUncounted(each) && regulars.has(each.client)).length || undefined,
      late: times.filter(ms => ms >= slowMs).length || undefined,
      ms: Float64Array.from(times).sort()[Math.floor((times.length - 1) / 2)],
    }
  })
}
