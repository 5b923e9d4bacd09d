/** Reads the requests in the log of HAProxy, and tests whether the log has all that the counters show. */

import type { Deadline } from '@lvs/plugin'
import type { Failure } from '#probe/outcome.ts'
import type { Probes } from '#probe/probes.ts'
import { measureConfig, nameMemory, type WatchRequest } from '../proxy/proxy.ts'
import { reportSource } from '../source.ts'
import type { LoggedRequest } from '../traffic/logged-request.ts'
import { keyOfAll, keyOfServer } from '../traffic/memory.ts'
import { followRequests } from '../traffic/requests.ts'
import { presentSeconds, shareOf, sumBuckets, type TimeBucket, type Traffic } from '../traffic/traffic.ts'
import { type EarlierVisits, loadVisits } from '../traffic/visitors/visits.ts'
import { findDenial, readLastMessages } from './log.ts'
import { compileFormats, parseRequestLine } from './log-format.ts'

/** The counters must have so many requests that have succeeded, to show that a filtered log has them too. */
export const minServed: number = 20

export const logName: string = 'the log of HAProxy'

/** By the names of pools, and by keyOfServer(). */
export type Traffics = ReadonlyMap<string, Traffic>

/** That of a pool, then those of its servers. */
export type Keys = readonly [pool: string, ...servers: string[]]

export interface Log {
  readonly name: string
  readonly earlier: EarlierVisits
  readonly byPool: ReadonlyMap<string | undefined, readonly LoggedRequest[]>
  /** The time of its oldest line, in milliseconds since the epoch. */
  readonly since: number
}

export async function readRequests(
  { proxy, services, config, pools, noteSource }: WatchRequest,
  bytes: number,
  probes: Probes,
  deadline: Deadline,
): Promise<Log> {
  // The past of a filtered log must not outlast its filter.
  const name: string = nameMemory({ proxy, services }, config.requestLog?.isFiltered ? 'filtered-log' : 'log')
  const earlier: EarlierVisits = await loadVisits({ name }, probes, deadline)
  const patterns = compileFormats(config.requestLog?.formats ?? [])
  const messages =
    patterns.length * pools.length > 0
      ? await readLastMessages(proxy, bytes, probes, deadline, earlier.start)
      : []
  const now: number = deadline.today()
  const since: number = Math.max((messages.at(-1)?.time ?? now) - 500, earlier.start)
  const names = new Set(pools.map(({ name }) => name))
  const requests: LoggedRequest[] = []
  for (const { time, text } of messages) {
    const line = time < since ? undefined : parseRequestLine(text, patterns)
    if (line === undefined) continue
    const { pool, server, status, failure, ms, client, path } = line
    // The line of a request that a frontend has rejected has no pool.
    if (!names.has(pool) && (server !== undefined || Number(status) < 300)) continue
    const own: string[] = server === undefined ? [pool] : [pool, keyOfServer(pool, server)]
    const keys: string[] = names.has(pool) ? own : []
    requests.push({
      time,
      keys,
      status,
      isOfProxy: server === undefined,
      failure: keys.length > 0 ? failure : undefined,
      ms,
      client,
      path,
    })
  }
  const denial: Failure | undefined = messages.length === 0 ? await findDenial(probes) : undefined
  // Without a line, an idle log looks like one that goes to another host.
  if (requests.length > 0 || denial)
    noteSource?.({ ...reportSource(logName, denial), hidesRequests: denial && true })
  return { name, earlier, byPool: Map.groupBy(requests, ({ keys }) => keys[0]), since }
}

export async function followLog(
  request: WatchRequest,
  pools: readonly Keys[],
  { name, earlier, byPool, since }: Log,
  probes: Probes,
  deadline: Deadline,
): Promise<Traffics> {
  if (byPool.size + earlier.visits.length === 0) return new Map()
  const log = {
    name,
    earlier,
    requests: [...byPool.values()].flat(),
    since: new Map([keyOfAll, ...pools.flat()].map(key => [key, since])),
    hasOwn: true,
    config: measureConfig(request.proxy, request.config),
  }
  return followRequests(log, probes, deadline)
}

/** A filter, a second log host or the rate limit of journald may have removed lines. */
export function agrees(
  { stretches }: Traffic,
  pool: string,
  log: Log,
  request: WatchRequest,
  now: number,
): boolean {
  const reach: number = (now - log.since) / 1000
  const present: TimeBucket[] = stretches.filter(
    ({ age }, at) => at === 0 || age < Math.min(presentSeconds, reach),
  )
  // The log may begin within the oldest bucket, before or after its requests.
  const whole: TimeBucket[] = present.filter(({ age, seconds }, at) => at === 0 || age + seconds <= reach)
  return [whole, present].some(each => agreesWith(sumBuckets(each), pool, log, request, now))
}

function agreesWith(
  counted: TimeBucket,
  pool: string,
  { byPool, since }: Log,
  { config }: WatchRequest,
  now: number,
): boolean {
  const reach: number = (now - since) / 1000
  // The time of a line is only exact to a second.
  const lines = byPool.get(pool)?.filter(({ time }) => now - time <= (counted.seconds + 1) * 1000) ?? []
  const covered: number = reach > counted.seconds ? 1 : Math.max(0, reach - 1) / counted.seconds
  const failed: number = lines.filter(({ failure }) => failure).length
  const expected: number = shareOf(counted) * lines.length
  return (
    lines.every(({ status }) => status !== undefined) &&
    lines.length >= (covered * counted.requests) / 2 - 2 &&
    Math.abs(failed - expected) <= 2 + expected / 4 + 2 * Math.sqrt(expected) &&
    (!config.requestLog?.isFiltered || hasAllServed(lines.length - failed, counted, covered))
  )
}

function hasAllServed(logged: number, { requests, failed }: TimeBucket, covered: number): boolean {
  const served: number = covered * (requests - failed)
  return served >= minServed && logged >= 0.8 * served
}
