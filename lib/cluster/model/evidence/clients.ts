/**
 * Converts the traffic of real clients to evidence entries: whether it shows that a service or a website works, fails, or
 * neither.
 */

import { listPoolNames, listServing, type Pool, type Server, type Website } from '@lvs/balancers/pools'
import {
  chooseTraffic,
  countIdle,
  defaultFailureThreshold,
  freshSeconds,
  maxRunIntervalSeconds,
  minFailures,
  shareOf,
  sumPresent,
  type TimeBucket,
  type Traffic,
  testRequestsPerRun,
} from '@lvs/balancers/traffic'
import { presentSeconds } from '@lvs/host/network'
import { uniq } from 'es-toolkit/array'
import type { DirectorTree } from '../parts.ts'
import { listPoolTraffic, listTreeTraffic, type ServiceTraffic } from '../traffic.ts'
import { type EvidenceEntry, isSuspicious, type KeyedEntry } from './evidence.ts'
import { countOwnRequests, findRecentDrop } from './silence.ts'

/** What the entries of one tree have in common. */
export interface TrafficContext {
  readonly director: string
  readonly time: number
  /** Seconds since the proxy has loaded its configuration. */
  readonly loadAge?: number | undefined
  /** The number of test requests to websites in the last minute. Counters contain them too. */
  readonly visits: number
}

/**
 * The longest time bucket, in seconds, that proves that a website works.
 * Counters do not show when within a longer time its clients have come.
 */
const maxWebsiteWindow: number = 100

/** Rates the last minute of one source. `maxWindow` is the longest time bucket, in seconds, that can prove success. */
export function readTraffic(
  traffic: Traffic,
  context: TrafficContext,
  maxWindow: number = maxRunIntervalSeconds,
): EvidenceEntry {
  const { requests, failed, seconds } = sumPresent(traffic)
  const layer = traffic.source === 'connections' ? 'connection' : 'answer'
  return {
    source: 'real clients',
    time: context.time - sumBusy(traffic).age * 1000,
    covers: { path: 'VIP', director: context.director, layer },
    counts: { requests, failed, seconds },
    ...rateTraffic(traffic, context, maxWindow),
  }
}

/**
 * Rates the last minute of a source. The first that applies decides: the data is old; more than the test requests fail; there are
 * signs of failures; the clients have stopped; the successes are too few or old; they precede a reload. Otherwise it
 * `works`.
 * `rejected` is the most frequent 4xx that has not counted as a failure. It `isWide` if many clients get it.
 */
function rateTraffic(
  traffic: Traffic,
  context: TrafficContext,
  maxWindow: number,
): Pick<EvidenceEntry, 'result' | 'reason'> {
  const { source, rejected, buckets } = traffic
  const present: TimeBucket = sumPresent(traffic)
  if (present.age >= presentSeconds) return { result: 'unknown', reason: 'expired' }
  if (present.requests > testRequestsPerRun && isFailing(present)) return { result: 'fails' }
  if (
    isFailing(present) ||
    isFailing(sumPresent(traffic, freshSeconds)) ||
    (rejected?.isWide && rejected.share > 0.5)
  )
    return { result: 'unknown', reason: 'some fail' }
  if (findRecentDrop([traffic])) return { result: 'unknown', reason: 'clients stopped' }
  const succeeded: number = present.requests * (1 - (rejected?.share ?? 0)) - present.failed
  const ownPerMinute: number = countOwnRequests(source, context.visits)
  const { age } = sumBusy(traffic)
  // countIdle() counts the newest buckets that are nearly empty, so it is the index of the newest busy one.
  const isRecent: boolean = age <= freshSeconds && Number(buckets[countIdle(traffic)]?.seconds) <= maxWindow
  if (succeeded <= ownPerMinute * Math.max(1, present.seconds / 60) || !isRecent)
    return { result: 'unknown', reason: 'no visitors' }
  // Requests from before the last reload say nothing about the present configuration.
  return age > (context.loadAge ?? age) ? { result: 'unknown', reason: 'expired' } : { result: 'works' }
}

export function isFailing(bucket: TimeBucket): boolean {
  return bucket.failed >= minFailures && shareOf(bucket) >= defaultFailureThreshold
}

/** Sums the last minute without its newest idle buckets, so the `age` of the sum is that of the last requests. */
function sumBusy(traffic: Traffic): TimeBucket {
  return sumPresent({ buckets: traffic.buckets.slice(countIdle(traffic)) })
}

/**
 * Returns the traffic entries of each service.
 * The sum of a service may hide a small part that fails, or that no source shows. Such a part adds an unknown entry.
 */
export function listServiceTraffic(tree: DirectorTree, context: TrafficContext): KeyedEntry[] {
  const serviceTraffic = listTreeTraffic(tree)
  const sums = new Set<Traffic>(serviceTraffic.map(({ traffic }) => traffic))
  const listSuspicious = (all: readonly Traffic[] = []): EvidenceEntry[] =>
    all
      .flatMap(traffic => (sums.has(traffic) ? [] : readTraffic(traffic, context)))
      .filter(isSuspicious)
      .map(entry => ({ ...entry, result: 'unknown', reason: entry.reason ?? 'some fail', counts: undefined }))
  const listUnseen = (pool: Pool): EvidenceEntry[] =>
    listUnseenServers(pool).length === 0 ? [] : [makeUnknown('no result', context)]
  const assign = (keys: readonly string[], entries: readonly EvidenceEntry[]): KeyedEntry[] =>
    uniq(keys).flatMap(key => entries.map(entry => ({ key, entry })))
  return [
    ...serviceTraffic.flatMap(traffic => assign(traffic.services, [readTraffic(traffic.traffic, context)])),
    ...tree.websites.flatMap(website => assign(website.services, listSuspicious(website.traffic))),
    ...tree.pools.flatMap(pool =>
      assign(pool.services, [...listSuspicious(listPoolTraffic(pool)), ...listUnseen(pool)]),
    ),
  ]
}

/**
 * Returns the client traffic of the services that the monitoring host cannot connect to, unless another service shares it.
 * `findNetwork` returns the network of the monitoring host for such a service, and undefined for any other.
 */
export function listOwnTraffic(
  tree: DirectorTree,
  context: TrafficContext,
  findNetwork: (key: string) => string | undefined,
): KeyedEntry[] {
  const all: ServiceTraffic[] = tree.balancer.proxy
    ? listTreeTraffic(tree)
    : tree.pools.flatMap(listNewConnections)
  return all.flatMap(({ services, traffic }) =>
    services.every(findNetwork)
      ? services.map(key => ({ key, entry: { ...readTraffic(traffic, context), detail: findNetwork(key) } }))
      : [],
  )
}

/**
 * Returns the connections that IPVS has forwarded to each real server. Its log may have the clients of other VIPs too.
 * A server has no entry if more than a quarter of its connections stay open, because these count again in each minute.
 */
function listNewConnections({ services, servers, traffic: ofPool = [] }: Pool): ServiceTraffic[] {
  const sources = [...ofPool, ...servers.flatMap(({ traffic = [] }) => traffic)].map(({ source }) => source)
  // The source `handshakes` only exists while most clients get no answer, so the other connections prove nothing.
  if (sources.includes('handshakes')) return []
  return servers.flatMap(({ traffic: all = [], connections = 0 }) =>
    all.flatMap(traffic =>
      traffic.source === 'connections' && connections <= sumPresent(traffic).requests / 4
        ? { services, traffic }
        : [],
    ),
  )
}

/** Returns an entry which says that nothing is known about the real clients, and why. */
export function makeUnknown(
  reason: EvidenceEntry['reason'],
  { director, time }: { readonly director: string | undefined; readonly time: number },
): EvidenceEntry {
  return {
    source: 'real clients',
    result: 'unknown',
    reason,
    time,
    covers: { path: 'VIP', director, layer: 'answer' },
  }
}

/** Lists the serving real servers that show no responses (no agent, or no log), in a pool in which others do. */
export function listUnseenServers(pool: Pool): Server[] {
  const showsAnswers = ({ traffic = [] }: Server): boolean =>
    traffic.some(({ source }) => source === 'log' || source === 'counters')
  return pool.traffic === undefined && pool.servers.some(showsAnswers)
    ? listServing(pool).filter(server => !showsAnswers(server))
    : []
}

/**
 * Returns the traffic entry of each website. A website only gets traffic that cannot belong to another one.
 * Its worst part decides.
 * One website may have several blocks in the configuration of the proxy, such as for ports 80 and 443. Its first name joins them.
 */
export function listWebsiteTraffic(tree: DirectorTree, context: TrafficContext): KeyedEntry[] {
  const hasPool = (block: Website): boolean => listPoolNames([block]).length > 0
  const pooled = new Set(tree.websites.filter(hasPool).flatMap(({ names }) => names))
  // Omit a block without a pool if another one of that name has one: redirects on port 80 succeed although the website fails.
  const serving: Website[] = tree.websites.filter(
    website => hasPool(website) || !website.names.some(name => pooled.has(name)),
  )
  const byName = Map.groupBy(serving, ({ names }) => names[0])
  const uses = Map.groupBy([...byName.values()].flatMap(listPoolNames), name => name)
  const pools = new Map(tree.pools.map(pool => [pool.name, pool]))
  const findTraffic = (blocks: readonly Website[]): Traffic[] => {
    const names: string[] = listPoolNames(blocks)
    const isOnlyUser: boolean = names.every(name => uses.get(name)?.length === 1)
    // The first that exists: the traffic of the website, of the pools that only it uses, or of a proxy with only this website.
    const choices: Traffic[][] = [
      blocks.flatMap(block => chooseTraffic(block.traffic) ?? []),
      isOnlyUser ? names.flatMap(name => pools.get(name) ?? []).flatMap(listPoolTraffic) : [],
      byName.size === 1 ? [chooseTraffic(tree.traffic) ?? []].flat() : [],
    ]
    return choices.find(({ length }) => length > 0) ?? []
  }
  return [...byName].flatMap(([name, blocks]) => {
    if (name === undefined) return []
    const entries: EvidenceEntry[] = findTraffic(blocks)
      .filter(({ source }) => source !== 'connections')
      .map(traffic => readTraffic(traffic, context, maxWebsiteWindow))
    const entry: EvidenceEntry | undefined =
      entries.find(isSuspicious) ?? entries.find(({ result }) => result === 'works') ?? entries[0]
    return entry ? uniq(blocks.flatMap(({ names }) => names)).map(key => ({ key, entry })) : []
  })
}
