/** Selects the source that shows how many clients a service has: the log or the counters of a proxy, or IPVS. */

import { ownConnections } from '@lvs/balancers/ipvs'
import type { Pool, Server, SourceReport, Website } from '@lvs/balancers/pools'
import { chooseTraffic, sumPresent, type Traffic, testRequestsPerRun } from '@lvs/balancers/traffic'
import { findNamed } from '@lvs/host/data'
import { uniq } from 'es-toolkit/array'
import { sumBy } from 'es-toolkit/math'
import type { HostView } from '#wire/answer.ts'
import type { ClientRate } from '#wire/occurrences.ts'
import type { Snapshot } from '#wire/snapshot.ts'
import type { DirectorTree, Service, ServiceBranch } from '../parts.ts'
import { listPoolTraffic } from '../traffic.ts'
import { countOwnRequests, countVisits, listRecentRuns, type TimeSeries } from './silence.ts'

/** What the director with the VIP shows of the clients of one service. */
export interface ClientReading extends Pick<ClientRate, 'unit' | 'shared' | 'totals'> {
  readonly series: readonly TimeSeries[]
  /** How many test requests one minute of it may contain. */
  readonly own: number
  /** Set if `series` also counts the connections that get no response. It shows which of them have got one. */
  readonly answered?: readonly TimeSeries[] | undefined
}

/**
 * Returns what shows the clients of a service, or undefined if no source does. `trees` only have the parts with clients.
 * `last` is what the previous run has saved.
 * A branch is the part of one balancer for this service. For IPVS, it prefers the counter to the connection list.
 */
export function readClients(
  service: Service,
  trees: readonly DirectorTree[],
  last: ClientRate | undefined,
  snapshot: Snapshot,
): ClientReading | undefined {
  const [branch, other] = service.branches.filter(({ isActive }) => isActive)
  const view: HostView | undefined = snapshot.views.find(({ host }) => host === branch?.director)
  // In a split brain, each director only sees a part.
  if (branch === undefined || view === undefined || (other && other.director !== branch.director))
    return undefined
  const tree = trees.find(
    ({ director, balancer }) => director === branch.director && balancer === branch.balancer,
  )
  if (branch.balancer.proxy) return tree && readProxy(service, tree, view, last, snapshot)
  const servers: Server[] = branch.pools.flatMap(pool => pool.servers)
  // `ownConnections` allows for two runs a minute. More runs send more test connections.
  const own: number = ownConnections * servers.length * Math.max(1, listRecentRuns(snapshot).length / 2)
  const counted: ClientReading | undefined = readCounters(service.branches, view, own, last, snapshot.ended)
  const listed = service.key.startsWith('TCP') ? readConnectionList(servers, view, own) : undefined
  if (counted?.series.length) return { ...counted, answered: listed }
  return listed ? { ...counted, unit: 'connection', series: listed, own } : counted
}

/** Returns the seconds within which so many clients from other networks have got a response. Infinity if no source shows them. */
export function measureRemoteClients(
  { key }: Service,
  trees: readonly DirectorTree[],
  count: number,
): number {
  const all: Traffic[] = trees.flatMap(({ pools, websites, traffic = [] }) => {
    const isOwn = ({ services }: Pool | Website): boolean => services.includes(key)
    const parts = [...pools.filter(isOwn).flatMap(pool => [pool, ...pool.servers]), ...websites.filter(isOwn)]
    const ofParts: Traffic[] = parts.flatMap(part => part.traffic ?? [])
    // Use the total of the program if the parts of this service have no traffic of their own.
    return parts.length > 0 && ofParts.length === 0 ? traffic : ofParts
  })
  // `remote` has the seconds since each of the last such clients has got a response, the newest first.
  return all.reduce((min, { remote }) => Math.min(min, remote?.[count - 1] ?? min), Infinity)
}

/** Reads the list of TCP connections of IPVS. It needs neither root nor an earlier run. */
function readConnectionList(
  servers: readonly Server[],
  view: HostView,
  own: number,
): TimeSeries[] | undefined {
  // The agent has not sent the list, or has shortened it.
  if (!view.hasAllTraffic) return undefined
  const all = servers.flatMap(({ traffic = [] }) => traffic.filter(({ source }) => source === 'connections'))
  // The agent omits a virtual server that has no more connections than the test requests.
  if (all.length === 0) return [toSeries(own, 60)]
  // The list is useless if more than a quarter of the connections stay open: each counts again in every minute, even after its
  // client was cut off, and not at all after a failover.
  const open: number = sumBy(servers, ({ connections = 0 }) => connections)
  return open > sumBy(all, traffic => sumPresent(traffic).requests) / 4 ? undefined : all
}

/** Reads the most exact parts of a proxy that cover its traffic: pools with counters, websites, or else the whole program. */
function readProxy(
  { key }: Service,
  tree: DirectorTree,
  view: HostView,
  last: ClientRate | undefined,
  snapshot: Snapshot,
): ClientReading | undefined {
  const { sources: ofProgram = [] } = findNamed(view.programs ?? [], tree.balancer.name) ?? {}
  // The sources of this proxy, except those that lack some websites, and the other sources of the host that may hide requests.
  const sources: SourceReport[] = [
    ...ofProgram.filter(({ isPartial }) => !isPartial),
    ...(view.sources?.filter(({ hidesRequests }) => hidesRequests) ?? []),
  ]
  // A source that hides requests although it is readable is a buffered log. It lacks its last lines, so it looks like a silence.
  if (sources.some(({ hidesRequests, isReadable }) => hidesRequests && isReadable)) return undefined
  const pools = tree.pools.map(pool => ({ ...pool, all: listPoolTraffic(pool) }))
  const websites = tree.websites.map(website => ({
    ...website,
    all: [chooseTraffic(website.traffic) ?? []].flat(),
  }))
  const whole: Traffic | undefined = chooseTraffic(tree.traffic)
  const count = (all: readonly Traffic[]): number => sumBy(uniq(all), traffic => sumPresent(traffic).requests)
  const hasCounters = tree.pools.some(({ traffic }) => traffic?.some(({ source }) => source !== 'log'))
  const choose = (): readonly { services: readonly string[]; all: Traffic[] }[] => {
    if (whole === undefined || hasCounters) return pools
    // The websites are enough if they have nearly all requests of the program.
    const isExact: boolean = count(websites.flatMap(({ all }) => all)) >= 0.9 * count([whole])
    return isExact ? websites : [{ services: websites.flatMap(({ services }) => services), all: [whole] }]
  }
  const parts = choose().filter(({ services }) => services.includes(key))
  const series: Traffic[] = uniq(parts.flatMap(({ all }) => all))
  // Counters also contain the test requests. countOwnRequests() allows for three runs a minute, and more runs send more.
  const own: number = hasCounters
    ? countOwnRequests('counters', countVisits(snapshot)) * Math.max(1, listRecentRuns(snapshot).length / 3)
    : testRequestsPerRun
  // `shared` counts the services that this source cannot tell apart.
  if (series.length > 0)
    return { unit: 'request', series, own, shared: uniq(parts.flatMap(({ services }) => services)).length }
  // The agent omits a part without any line in the log. So no series means no clients, if no source has a problem (`reason`).
  const isIdle: boolean =
    !hasCounters &&
    sources.length > 0 &&
    [...ofProgram, ...sources].every(({ reason }) => reason === undefined)
  return isIdle ? { unit: 'request', series: [toSeries(0, 60)], own, shared: last?.shared } : undefined
}

/** Reads the connection counter of IPVS. It needs an earlier run, and root or the privileged helper. */
function readCounters(
  branches: readonly ServiceBranch[],
  { host: active }: HostView,
  own: number,
  last: ClientRate | undefined,
  now: number,
): ClientReading | undefined {
  const totals = branches.flatMap(({ director: host, pools: [pool] }) =>
    pool?.forwarded ? { host, total: pool.forwarded.connections } : [],
  )
  const [after, before] = [totals, last?.totals].map(all => all?.find(({ host }) => host === active)?.total)
  if (after === undefined) return undefined
  // The rise is negative if the last run has no total of this director, or if its counter was reset. Then there is no series.
  const rise: number = after - (before ?? Infinity)
  const series = last && rise >= 0 ? [toSeries(rise, (now - last.time) / 1000)] : []
  return { unit: 'connection', series, own, totals }
}

function toSeries(requests: number, seconds: number): TimeSeries {
  return { buckets: [{ age: 0, seconds, requests, failed: 0 }] }
}
