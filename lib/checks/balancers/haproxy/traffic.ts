/** The traffic of the pools and servers of HAProxy. Its counters are cheap and complete, but its log shows more. */

import type { Deadline } from '@lvs/plugin'
import { inspect } from '#core/action.ts'
import { limits } from '#core/limits.ts'
import { type Failure, failure } from '#probe/outcome.ts'
import type { Probes } from '#probe/probes.ts'
import { type ConfiguredPool, nameMemory, type Watched, type WatchRequest } from '../proxy/proxy.ts'
import { reportSource } from '../source.ts'
import { type Counts, countFailed, followCounters, type Reading } from '../traffic/counters.ts'
import { findHarm } from '../traffic/harm.ts'
import { attachTraffic, keyOfAll, keyOfServer } from '../traffic/memory.ts'
import { hasHarm, mayAlarm } from '../traffic/past.ts'
import {
  courseSeconds,
  maxRunIntervalSeconds,
  minFailures,
  ownRequests,
  presentSeconds,
  slowMs,
  sumBuckets,
  sumPresent,
  type Traffic,
} from '../traffic/traffic.ts'
import { measureBucket } from './counts.ts'
import {
  agrees,
  followLog,
  type Keys,
  type Log,
  logName,
  minServed,
  readRequests,
  type Traffics,
} from './requests.ts'
import type { HaproxyState } from './state.ts'

/** A smaller share of failures is not worth more of the log. */
const suspiciousShare: number = 0.01
const silentLog: Failure = failure('missing', 'it has none of the requests that HAProxy has counted', [
  inspect('Check that syslog runs, that its disk has space, and that HAProxy logs its requests'),
])

export function addTraffic(
  pools: readonly ConfiguredPool[],
  all: Traffics,
): Pick<Watched, 'pools' | 'traffic'> {
  const find = (key: string): Traffic[] | undefined => {
    const traffic: Traffic | undefined = all.get(key)
    return traffic?.stretches.length ? [traffic] : undefined
  }
  return attachTraffic(pools, find)
}

/** @param first just read */
export async function followStatistics(
  request: WatchRequest,
  first: HaproxyState,
  readAgain: () => Promise<HaproxyState | undefined>,
  probes: Probes,
  deadline: Deadline,
): Promise<Traffics> {
  const follow = async (isHttp: boolean): Promise<[string, Traffic][]> => {
    const take = (state: HaproxyState): Reading => takeReading(request, state, isHttp, deadline.today())
    const reading: Reading = take(first)
    if (reading.counts.size === 0) return []
    const source = {
      name: nameMemory(request, isHttp ? 'requests' : 'connections'),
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
    const keys: Keys = [name, ...(servers?.keys() ?? []).map(each => keyOfServer(name, each))]
    const isHarmed: boolean =
      keys.some(key => looksHarmed(counted.get(key))) || hasUnseenFailures(whole, counted.get(name))
    // Only the log shows which pages work, and a later fault needs that.
    return isHarmed || isHttp ? { keys, isHarmed } : []
  })
  if (pools.length === 0) return counted
  const bytes: number = pools.some(({ isHarmed }) => isHarmed) ? limits.requestLog : limits.proxyLog
  const log: Log = await readRequests(request, bytes, probes, deadline)
  const isSilent: boolean = log.byPool
    .values()
    .every(([newest]) => deadline.today() - Number(newest?.time) > courseSeconds * 1000)
  if (isSilent && !request.config.requestLog?.isFiltered && counted.values().some(isBusy))
    request.noteSource?.({ ...reportSource(logName, silentLog), needsRequests: true })
  const logged: Traffics = await followLog(
    request,
    pools.map(({ keys }) => keys),
    log,
    probes,
    deadline,
  )
  const chosen = pools.flatMap(({ keys, isHarmed }) => {
    const [own, seen] = [counted, logged].map(each => each.get(keys[0]))
    const isComplete: boolean =
      own?.source === 'counters' && agrees(own, keys[0], log, request, deadline.today())
    const isRestless: boolean = isHarmed || Number(seen?.stretches.length) > 1 || mayAlarm(seen?.past)
    const isBetter: boolean = isComplete && isRestless && showsClients(seen)
    return keys.flatMap((key): [[string, Traffic]] | [] => {
      const [ofCounters, ofLog] = [counted.get(key), logged.get(key)]
      if (ofCounters === undefined || ofLog === undefined) return []
      // The end of a log may be too short to learn what is usual.
      const usual = { share: ofCounters.usual?.share, ms: ofCounters.usual?.ms ?? ofLog.usual?.ms }
      // Only the log tells visitors apart.
      const { past } = isComplete ? ofLog : ofCounters
      return [[key, isBetter ? { ...ofLog, usual } : { ...addDetails(ofCounters, ofLog), past }]]
    })
  })
  return new Map([...counted, ...chosen, ...listUnplaced(request, logged)])
}

/** The whole log, but only if its past has failures that belong to no pool. */
function listUnplaced({ pools, config }: WatchRequest, logged: Traffics): [string, Traffic][] {
  const count = (key: string): number => sumBuckets(logged.get(key)?.past ?? []).failed
  const unplaced: number = pools.reduce((left, { name }) => left - count(name), count(keyOfAll))
  const whole: Traffic | undefined = logged.get(keyOfAll)
  return whole && unplaced >= minFailures && !config.requestLog?.isFiltered ? [[keyOfAll, whole]] : []
}

/** Nothing shows what a filter has removed. */
export async function followLogAlone(
  request: WatchRequest,
  probes: Probes,
  deadline: Deadline,
): Promise<Traffics> {
  if (request.config.requestLog?.isFiltered) return new Map()
  const log: Log = await readRequests(request, limits.proxyLog, probes, deadline)
  const pools = request.pools.map(
    ({ name, servers }): Keys => [name, ...servers.map(each => keyOfServer(name, each.name))],
  )
  const logged: Traffics = await followLog(request, pools, log, probes, deadline)
  const shown = pools.flatMap(keys => {
    const isHttp = log.byPool.get(keys[0])?.some(({ status }) => status !== undefined) ?? true
    return (showsClients(logged.get(keys[0])) ? keys : []).flatMap((key): [[string, Traffic]] | [] => {
      const traffic: Traffic | undefined = logged.get(key)
      return traffic === undefined ? [] : [[key, isHttp ? traffic : { ...traffic, source: 'connections' }]]
    })
  })
  return new Map([...shown, ...listUnplaced(request, logged)])
}

function takeReading(request: WatchRequest, state: HaproxyState, isHttp: boolean, now: number): Reading {
  const counts = new Map<string, Counts>()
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

function isBusy(traffic: Traffic): boolean {
  const { requests, seconds } = sumPresent(traffic)
  return (
    traffic.source === 'counters' &&
    requests >= minServed &&
    requests >= seconds &&
    seconds <= maxRunIntervalSeconds
  )
}

function looksHarmed(traffic: Traffic | undefined): boolean {
  if (traffic === undefined) return false
  const isSlow: boolean = traffic.stretches.some(({ age, ms = 0 }) => age < presentSeconds && ms >= slowMs)
  return isSlow || findHarm({ ...traffic, past: undefined }, { limit: suspiciousShare }) !== undefined
}

/** A first look only sees a few seconds. The log shows whether the earlier failures are recent. */
function hasUnseenFailures(whole: Counts | undefined, traffic: Traffic | undefined): boolean {
  const { seconds, failed } = sumBuckets(traffic?.stretches ?? [])
  const all: number = whole === undefined ? 0 : countFailed(whole)
  return seconds < presentSeconds / 2 && all >= minFailures && all > failed
}

/** Our own requests are not marked in this log. So a few good ones must not pass for those of clients. */
function showsClients(traffic: Traffic | undefined): boolean {
  if (traffic === undefined) return false
  const { requests, failed } = sumPresent(traffic)
  return (
    requests > ownRequests || failed > 0 || traffic.lone !== undefined || traffic.past?.some(hasHarm) === true
  )
}

/** Even a part of the log shows the status and the kind of the failures. */
function addDetails(counted: Traffic, logged: Traffic): Traffic {
  const { failure } = sumPresent(logged)
  // The counters cannot tell a timeout from a closed connection, and a queue from a refusal.
  const fits = (kind: string | undefined): boolean =>
    kind !== undefined && failure !== undefined && (kind === 'status') === (failure.kind === 'status')
  const buckets = counted.stretches.map(each => (fits(each.failure?.kind) ? { ...each, failure } : each))
  return { ...counted, stretches: buckets, rejected: logged.rejected }
}
