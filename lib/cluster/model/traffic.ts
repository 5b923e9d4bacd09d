/** Selects the traffic of the directors that have the clients, and finds the thresholds that the site file sets for it. */

import type { Pool, Server } from '@lvs/balancers/pools'
import {
  chooseTraffic,
  defaultLimits,
  type Traffic,
  type TrafficLimits,
  type TrafficVerdict,
} from '@lvs/balancers/traffic'
import type { TrafficSetting } from '#wire/traffic.ts'
import type { ClusterParts, DirectorTree } from './parts.ts'

/** Caches `listActiveTrees`, which the rules and each output call. */
const knownActive = new WeakMap<ClusterParts['trees'], readonly DirectorTree[]>()

/** Returns each tree with only the websites and pools that get clients at present. */
export function listActiveTrees(parts: ClusterParts): readonly DirectorTree[] {
  return knownActive.getOrInsertComputed(parts.trees, () => selectActive(parts))
}

function selectActive(parts: ClusterParts): DirectorTree[] {
  return parts.trees.flatMap(tree => {
    const { director } = tree
    const held = new Set([...listHeldSockets(director, parts), ...listActiveServices(director, parts)])
    const select = <Part extends Pick<Pool, 'services'>>(all: readonly Part[]): Part[] =>
      all.flatMap(part => {
        const own: string[] = part.services.filter(key => held.has(key))
        return own.length === 0 ? [] : { ...part, services: own }
      })
    const own = { websites: select(tree.websites), pools: select(tree.pools) }
    return own.websites.length + own.pools.length === 0 ? [] : { ...tree, ...own }
  })
}

/** Returns the traffic of a pool: its own, or that of each of its servers. chooseTraffic() prefers a log, then counters. */
export function listPoolTraffic({ traffic, servers }: Pool): Traffic[] {
  const ofServers: Traffic[] = servers.flatMap(server => server.traffic ?? [])
  const best: Traffic | undefined = chooseTraffic([...(traffic ?? []), ...ofServers])
  return best !== undefined && traffic?.includes(best)
    ? [best]
    : ofServers.filter(({ source }) => source === best?.source)
}

/** The traffic of some services, from one source. */
export interface ServiceTraffic {
  readonly services: readonly string[]
  readonly traffic: Traffic
}

/**
 * Merges the entries that have the same traffic.
 * Several virtual servers may share the log of a real server, even if different directors have their VIPs.
 */
export function mergeServiceTraffic(all: readonly ServiceTraffic[]): ServiceTraffic[] {
  return [...Map.groupBy(all, traffic => traffic.traffic)].map(([traffic, same]) => ({
    services: same.flatMap(({ services }) => services),
    traffic,
  }))
}

/**
 * Returns the traffic of one balancer on one director, with the services that each entry covers.
 * It prefers the total of the whole program to the traffic of single pools.
 */
export function listTreeTraffic({ traffic, websites, pools }: DirectorTree): ServiceTraffic[] {
  const whole: Traffic | undefined = chooseTraffic(traffic)
  const ofPools = pools.flatMap(pool =>
    listPoolTraffic(pool).map(traffic => ({ services: pool.services, traffic })),
  )
  if (whole === undefined) return mergeServiceTraffic(ofPools)
  // The total covers the parts that have traffic of their own, because some ports may have no log.
  // If no part has any, it covers all websites whose HTTP the proxy sees: `tls` is only passed through.
  const withOwnTraffic = [...websites, ...pools].filter(each => each.traffic !== undefined)
  const parts =
    withOwnTraffic.length > 0
      ? withOwnTraffic
      : websites.filter(({ access }) => access?.some(access => access.protocol !== 'tls'))
  // A pool that only shows connections is not in the total.
  const connectionsOnly: ServiceTraffic[] = ofPools.filter(each => each.traffic.source === 'connections')
  const outsideTotal = new Set(connectionsOnly.flatMap(({ services }) => services))
  return [
    { services: parts.flatMap(part => part.services).filter(key => !outsideTotal.has(key)), traffic: whole },
    ...connectionsOnly,
  ]
}

/**
 * Returns the traffic thresholds for a subject; undefined if the site file has turned them off. `places` are lists of names, the
 * most specific first: those of the subject, then the keys of its services. The cluster-wide setting comes last. If several names
 * of one list have a threshold, as websites that share a pool may, the loosest one applies.
 */
export function findTrafficThresholds(
  settings: readonly TrafficSetting[] = [],
  ...places: readonly (readonly string[])[]
): TrafficLimits | undefined {
  if (settings.length === 0) return defaultLimits
  // `of` is the name that a setting applies to, and undefined for the whole cluster.
  const levels: TrafficSetting[][] = [...places, [undefined]].map((names: readonly (string | undefined)[]) =>
    settings.filter(({ of }) => names.includes(of)),
  )
  if (levels.find(({ length }) => length > 0)?.some(({ isOff }) => isOff)) return undefined
  const find = (key: keyof TrafficLimits): number | undefined => {
    const given = levels.map(own => own.flatMap(each => each[key] ?? [])).find(({ length }) => length > 0)
    return given && Math.max(...given)
  }
  // Both thresholds are shares from 0 to 1. A default gives way, so that `warning` never exceeds `critical`.
  const critical: number | undefined = find('critical')
  const warning: number = find('warning') ?? Math.min(defaultLimits.warning, critical ?? 1)
  return { warning, critical: Math.max(warning, critical ?? defaultLimits.critical), slowMs: find('slowMs') }
}

/** The services whose VIP a director holds, among those that it serves itself. */
export function listHeldSockets(director: string, { findDirector }: ClusterParts): string[] {
  return findDirector(director)?.sockets.flatMap(({ key, isHeld }) => (isHeld ? key : [])) ?? []
}

/** Returns the keys of the services whose clients a director balances at present. */
export function listActiveServices(director: string, { services }: ClusterParts): string[] {
  return services.flatMap(({ key, branches }) =>
    branches.some(branch => branch.director === director && branch.isActive) ? key : [],
  )
}

/** The servers that do worse than the others of their pool. Undefined if none stands out. */
export function findOutliers({ outliers }: Pick<TrafficVerdict, 'outliers'>): Server[] | undefined {
  return outliers.length > 0 ? outliers.map(({ server }) => server) : undefined
}
