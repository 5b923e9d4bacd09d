/** Measures the traffic of the pools and servers of HAProxy. Its counters are cheap and complete, but its log shows more. */

import { limits } from '@lvs/host/data'
import { inspect } from '@lvs/host/findings'
import { presentSeconds } from '@lvs/host/network'
import { type Failure, failure, type Probes } from '@lvs/host/probes'
import type { Deadline } from '@lvs/plugin'
import { reportSource } from '#pools/source.ts'
import {
  type ConfiguredPool,
  measureConfig,
  nameProxyStateFile,
  type ProxyObservation,
  type ProxyObservationRequest,
} from '#proxy/proxy.ts'
import { type CounterReading, countFailed, followCounters, type RequestCounts } from '#traffic/counters.ts'
import { findImpact } from '#traffic/impact.ts'
import { attachTraffic, keyOfAll, keyOfServer } from '#traffic/keys.ts'
import type { LoggedRequest } from '#traffic/logged-request.ts'
import { hasImpact, mayAlarm } from '#traffic/past.ts'
import { followRequests } from '#traffic/requests.ts'
import {
  bucketRangeSeconds,
  maxRunIntervalSeconds,
  minFailures,
  shareOf,
  slowMs,
  sumBuckets,
  sumPresent,
  type TimeBucket,
  type Traffic,
  testRequestsPerRun,
} from '#traffic/traffic.ts'
import { type EarlierVisits, loadVisits } from '#traffic/visitors/visits.ts'
import { measureBucket } from './counts.ts'
import { findDenial, readLastMessages } from './log.ts'
import { compileFormats, parseRequestLine } from './log-format.ts'
import type { HaproxyState } from './state.ts'

/** The share of failures from which more of the log is read. */
const suspiciousShare: number = 0.01
const silentLog: Failure = failure('missing', 'it has none of the requests that HAProxy has counted', [
  inspect('Check that syslog runs, that its disk has space, and that HAProxy logs its requests'),
])

/** Attaches the measured traffic to the pools and their servers. */
export function addTraffic(
  pools: readonly ConfiguredPool[],
  all: Traffics,
): Pick<ProxyObservation, 'pools' | 'traffic'> {
  const find = (key: string): Traffic[] | undefined => {
    const traffic: Traffic | undefined = all.get(key)
    return traffic?.buckets.length ? [traffic] : undefined
  }
  return attachTraffic(pools, find)
}

/**
 * Measures the traffic from the counters, and completes it from the log where that agrees with them.
 * `first` is the sample of the statistics that was just read.
 */
export async function followStatistics(
  request: ProxyObservationRequest,
  first: HaproxyState,
  readAgain: () => Promise<HaproxyState | undefined>,
  probes: Probes,
  deadline: Deadline,
): Promise<Traffics> {
  const follow = async (isHttp: boolean): Promise<[string, Traffic][]> => {
    const take = (state: HaproxyState): CounterReading =>
      takeReading(request, state, isHttp, deadline.today())
    const reading: CounterReading = take(first)
    if (reading.counts.size === 0) return []
    const source = {
      name: nameProxyStateFile(request, isHttp ? 'requests' : 'connections'),
      source: isHttp ? 'counters' : 'connections',
      first: reading,
      readAgain: () => readAgain().then(state => state && take(state)),
      measure: measureBucket,
    } as const
    return [...(await followCounters(source, probes, deadline))]
  }
  const counted: Traffics = new Map((await Promise.all([follow(true), follow(false)])).flat())
  const pools = request.pools.flatMap(({ name }) => {
    const { whole, servers, isHttp } = first.pools.get(name)?.counts ?? {}
    const keys: Keys = [name, ...(servers?.keys() ?? []).map(key => keyOfServer(name, key))]
    const isAffected: boolean =
      keys.some(key => seemsAffected(counted.get(key))) || hasUnseenFailures(whole, counted.get(name))
    // Only the log shows which pages work, and a later fault needs that.
    return isAffected || isHttp ? { keys, isAffected } : []
  })
  if (pools.length === 0) return counted
  const bytes: number = pools.some(({ isAffected }) => isAffected) ? limits.requestLog : limits.proxyLog
  const log: Log = await readRequests(request, bytes, probes, deadline)
  const isSilent: boolean = log.byPool
    .values()
    .every(([newest]) => deadline.today() - Number(newest?.time) > bucketRangeSeconds * 1000)
  if (isSilent && !request.config.requestLog?.isFiltered && counted.values().some(isBusy))
    request.noteSource?.({ ...reportSource(logName, silentLog), needsRequests: true })
  const logged: Traffics = await followLog(
    request,
    pools.map(({ keys }) => keys),
    log,
    probes,
    deadline,
  )
  const chosen = pools.flatMap(({ keys, isAffected }) => {
    const [own, seen] = [counted, logged].map(each => each.get(keys[0]))
    const isLogComplete: boolean =
      own?.source === 'counters' && agrees(own, keys[0], log, request, deadline.today())
    // The log replaces the counters only if it has all requests, and a fault is possible. Healthy traffic has few buckets.
    const mayHaveFault: boolean = isAffected || Number(seen?.buckets.length) > 1 || mayAlarm(seen?.past)
    const prefersLog: boolean = isLogComplete && mayHaveFault && showsClients(seen)
    return keys.flatMap((key): [[string, Traffic]] | [] => {
      const [ofCounters, ofLog] = [counted.get(key), logged.get(key)]
      if (ofCounters === undefined || ofLog === undefined) return []
      // The end of a log may be too short to learn what is usual.
      const usual = { share: ofCounters.usual?.share, ms: ofCounters.usual?.ms ?? ofLog.usual?.ms }
      // Only the log distinguishes visitors.
      const { past } = isLogComplete ? ofLog : ofCounters
      return [[key, prefersLog ? { ...ofLog, usual } : { ...addDetails(ofCounters, ofLog), past }]]
    })
  })
  return new Map([...counted, ...chosen, ...listUnplaced(request, logged)])
}

/** Returns the traffic of the whole log, but only if its history has failures that belong to no pool. */
function listUnplaced({ pools, config }: ProxyObservationRequest, logged: Traffics): [string, Traffic][] {
  const count = (key: string): number => sumBuckets(logged.get(key)?.past ?? []).failed
  const unplaced: number = pools.reduce((left, { name }) => left - count(name), count(keyOfAll))
  const whole: Traffic | undefined = logged.get(keyOfAll)
  return whole && unplaced >= minFailures && !config.requestLog?.isFiltered ? [[keyOfAll, whole]] : []
}

/**
 * Measures the traffic from the log, for a HAProxy without statistics.
 * A filtered log is not used, because nothing shows what the filter has removed.
 */
export async function followLogAlone(
  request: ProxyObservationRequest,
  probes: Probes,
  deadline: Deadline,
): Promise<Traffics> {
  if (request.config.requestLog?.isFiltered) return new Map()
  const log: Log = await readRequests(request, limits.proxyLog, probes, deadline)
  const pools = request.pools.map(
    ({ name, servers }): Keys => [name, ...servers.map(server => keyOfServer(name, server.name))],
  )
  const logged: Traffics = await followLog(request, pools, log, probes, deadline)
  const shown = pools.flatMap(keys => {
    const isHttp = log.byPool.get(keys[0])?.some(({ status }) => status !== undefined) ?? true
    const whole: Traffic | undefined = logged.get(keys[0])
    return (showsClients(whole) || whole?.remote ? keys : []).flatMap((key): [[string, Traffic]] | [] => {
      const traffic: Traffic | undefined = logged.get(key)
      return traffic === undefined ? [] : [[key, isHttp ? traffic : { ...traffic, source: 'connections' }]]
    })
  })
  return new Map([...shown, ...listUnplaced(request, logged)])
}

/** Selects the counters of the pools in HTTP mode, or of those in TCP mode. `run` changes with each start or reload. */
function takeReading(
  request: ProxyObservationRequest,
  state: HaproxyState,
  isHttp: boolean,
  now: number,
): CounterReading {
  const counts = new Map<string, RequestCounts>()
  for (const { name } of request.pools) {
    const own = state.pools.get(name)?.counts
    if (own?.isHttp !== isHttp) continue
    counts.set(name, own.whole)
    for (const [server, each] of own.servers) counts.set(keyOfServer(name, server), each)
  }
  const { proxy, config } = request
  return {
    counts,
    run: `${state.pid ?? proxy.worker} ${proxy.started}`,
    seconds: config.keepsCounters ? undefined : Math.max(0, (now - proxy.loaded) / 1000),
  }
}

/** True if the counters show at least one request a second, so a working log cannot be empty. */
function isBusy(traffic: Traffic): boolean {
  const { requests, seconds } = sumPresent(traffic)
  return (
    traffic.source === 'counters' &&
    requests >= minServed &&
    requests >= seconds &&
    seconds <= maxRunIntervalSeconds
  )
}

function seemsAffected(traffic: Traffic | undefined): boolean {
  if (traffic === undefined) return false
  const isSlow: boolean = traffic.buckets.some(({ age, ms = 0 }) => age < presentSeconds && ms >= slowMs)
  return isSlow || findImpact({ ...traffic, past: undefined }, { limit: suspiciousShare }) !== undefined
}

/**
 * True if the total counters have failures that the measured period lacks.
 * A first run only sees a few seconds, and the log shows whether the earlier failures are recent.
 */
function hasUnseenFailures(whole: RequestCounts | undefined, traffic: Traffic | undefined): boolean {
  const { seconds, failed } = sumBuckets(traffic?.buckets ?? [])
  const all: number = whole === undefined ? 0 : countFailed(whole)
  return seconds < presentSeconds / 2 && all >= minFailures && all > failed
}

/**
 * True if the traffic comes from real clients.
 * Test requests are not marked in this log, so a few good ones must not pass for those of clients.
 */
function showsClients(traffic: Traffic | undefined): boolean {
  if (traffic === undefined) return false
  const { requests, failed } = sumPresent(traffic)
  return (
    requests > testRequestsPerRun ||
    failed > 0 ||
    traffic.lone !== undefined ||
    traffic.past?.some(hasImpact) === true
  )
}

/** Adds the status and the kind of the failures from the log to the counted traffic. Even a part of the log shows them. */
function addDetails(counted: Traffic, logged: Traffic): Traffic {
  const { failure } = sumPresent(logged)
  // The counters cannot tell a timeout from a closed connection, and a queue from a refusal.
  const fits = (kind: string | undefined): boolean =>
    kind !== undefined && failure !== undefined && (kind === 'status') === (failure.kind === 'status')
  const buckets = counted.buckets.map(bucket =>
    fits(bucket.failure?.kind) ? { ...bucket, failure } : bucket,
  )
  return { ...counted, buckets, rejected: logged.rejected, remote: logged.remote }
}

/** The number of successful requests that the counters must have, to show that a filtered log has them too. */
const minServed: number = 20

const logName: string = 'the log of HAProxy'

/** The traffic by the names of pools, and by keyOfServer(). */
type Traffics = ReadonlyMap<string, Traffic>

/** The key of a pool, then those of its servers. */
type Keys = readonly [pool: string, ...servers: string[]]

interface Log {
  readonly name: string
  readonly earlier: EarlierVisits
  readonly byPool: ReadonlyMap<string | undefined, readonly LoggedRequest[]>
  /** The time of its oldest line, in milliseconds since the epoch. */
  readonly since: number
}

async function readRequests(
  { proxy, services, config, pools, noteSource }: ProxyObservationRequest,
  bytes: number,
  probes: Probes,
  deadline: Deadline,
): Promise<Log> {
  // A filtered log has a state file of its own, so that its incomplete history does not count after the filter is removed.
  const name: string = nameProxyStateFile(
    { proxy, services },
    config.requestLog?.isFiltered ? 'filtered-log' : 'log',
  )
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
    // A request without keys only serves to find pages that have lost their route.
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

async function followLog(
  request: ProxyObservationRequest,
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
    // This log does not mark the test requests.
    hasOwn: true,
    config: measureConfig(request.proxy, request.config),
  }
  return followRequests(log, probes, deadline)
}

/**
 * True if the log has all requests that the counters show for a pool.
 * A filter, a second log host or the rate limit of journald may have removed lines.
 */
function agrees(
  { buckets }: Traffic,
  pool: string,
  log: Log,
  request: ProxyObservationRequest,
  now: number,
): boolean {
  const reach: number = (now - log.since) / 1000
  const present: TimeBucket[] = buckets.filter(
    ({ age }, at) => at === 0 || age < Math.min(presentSeconds, reach),
  )
  // The log may begin within the oldest bucket, before or after its requests.
  const whole: TimeBucket[] = present.filter(({ age, seconds }, at) => at === 0 || age + seconds <= reach)
  return [whole, present].some(each => agreesWith(sumBuckets(each), pool, log, request, now))
}

/**
 * True if the log has at least about half of the counted requests, and the same share of failures, apart from chance.
 * `covered` is the part of the counted time that the log reaches.
 */
function agreesWith(
  counted: TimeBucket,
  pool: string,
  { byPool, since }: Log,
  { config }: ProxyObservationRequest,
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
