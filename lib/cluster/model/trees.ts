/**
 * Builds a tree of websites, pools and servers for each balancer (IPVS or a proxy) on each director, and finds the host of
 * each server.
 */

import { ipvs, readVirtualServer } from '@lvs/balancers/ipvs'
import { findBalancer, type Pool, splitAddress, type Tree } from '@lvs/balancers/pools'
import type { ObservedFacts } from '@lvs/checks/facts'
import { isLoopbackAddress, parseAddress } from '@lvs/host/addresses'
import type { AddressIndex } from '#load/plan/address-index.ts'
import type { HostView } from '#wire/answer.ts'
import type { VirtualService } from '#wire/layout.ts'
import type { Report } from '#wire/report.ts'
import type { Snapshot } from '#wire/snapshot.ts'
import { joinFacts } from './hosts.ts'
import type { ClusterParts, Director, DirectorTree, Service, ServiceBranch, Vip } from './parts.ts'
import { addServedTraffic } from './served-traffic.ts'

interface Sources extends Pick<ClusterParts, 'directors' | 'realServers'> {
  readonly index: AddressIndex
  readonly findDirect: (key: string) => Service['findDirect']
}

/** Returns the trees of all directors: that of IPVS if its table is known, and one for each proxy with websites or pools. */
export function listTrees(snapshot: Snapshot, sources: Sources): DirectorTree[] {
  const findHost = indexHosts(snapshot, sources)
  return sources.directors.flatMap(director => {
    const view: HostView | undefined = snapshot.views.find(({ host }) => host === director.name)
    const reports: Report[] = snapshot.reports.filter(({ host }) => host === director.name)
    const proxies = (view?.programs ?? []).flatMap((program): DirectorTree | [] => {
      const { name, socket, reload, traffic, websites, pools } = program
      const placed: Pool[] = pools.map(pool => ({
        ...pool,
        servers: pool.servers.map(server => ({ ...server, host: findHost(server.address, director.name) })),
      }))
      const own = { director: director.name, balancer: findBalancer(name), socket, reload }
      return websites.length + pools.length === 0 ? [] : { ...own, websites, pools: placed, traffic }
    })
    const ofIpvs: DirectorTree[] = readIpvs(view, snapshot, reports, director, sources)
    return [...ofIpvs.map(tree => addServedTraffic(tree, snapshot)), ...proxies]
  })
}

/**
 * Returns a function that finds the host of a server address. Each director has its own loopback and its own sockets.
 * It prefers the director that asks, then another director, then a real server. An unknown address stands for itself.
 */
function indexHosts(
  { views }: Snapshot,
  { directors, realServers }: Sources,
): (address: string, director: string) => string {
  const hosts = new Map<string | undefined, string>()
  for (const { name, addresses } of realServers) for (const address of addresses) hosts.set(address, name)
  // All directors may have a floating address, or the address of a bridge for containers.
  const claims = directors.flatMap(({ name, addresses, description }) => {
    const seen = views.find(({ host }) => host === name)?.addresses ?? []
    const { hostName, addresses: described = [] } = description ?? {}
    const own = new Set([name, hostName, ...addresses, ...described, ...seen])
    return [...own].map(each => ({ address: each, name }))
  })
  const owners = Map.groupBy(claims, ({ address }) => address)
  return (address, director) => {
    const { host } = splitAddress(address)
    if (host === undefined || host === 'localhost' || isLoopbackAddress(host)) return director
    // A host name also matches by its first label: `lvs1.example.com` is `lvs1`.
    const same =
      owners.get(host) ?? (parseAddress(host) === undefined ? owners.get(host.split('.')[0]) : undefined)
    return (same?.find(({ name }) => name === director) ?? same?.[0])?.name ?? hosts.get(host) ?? host
  }
}

/** Builds the tree of IPVS on a director: one pool for each virtual server that is configured or in its table. */
function readIpvs(
  view: HostView | undefined,
  { layout: { services }, timings = [] }: Snapshot,
  reports: readonly Report[],
  director: Director,
  { index, findDirect }: Sources,
): DirectorTree[] {
  const table = director.table.or(undefined)
  if (table === undefined) return []
  const connections = view?.kernel?.services
  // The established connections of each virtual server. The agent omits the virtual servers that have none.
  const open = connections && new Map(connections.map(load => [load.key, load.open]))
  const counters = new Map(view?.counters?.map(counter => [counter.key, counter]))
  // `forwarded` comes from the connection list of IPVS, and `timings` from the direct test requests to the real servers.
  const trafficByServer = Map.groupBy(
    [...(view?.forwarded ?? []), ...timings],
    each => `${each.service} ${each.server}`,
  )
  const facts: ObservedFacts = joinFacts(reports)
  // The real servers that work, but fail a health check for another database role, each as `SERVICE ADDRESS:PORT`.
  const withOtherRole = new Set(facts.withOtherRole)
  const configured = new Map(services.map(service => [service.key, service]))
  // Only a service of IPVS has a `scheduler`.
  const keys = new Set([
    ...services.flatMap(({ key, scheduler }) => (scheduler === undefined ? [] : key)),
    ...table.keys(),
  ])
  const pools: Pool[] = [...keys].map(key =>
    readVirtualServer({
      key,
      scheduler: configured.get(key)?.scheduler,
      configured: configured.get(key)?.servers ?? [],
      row: table.get(key) ?? 'missing',
      hasEntries: connections !== undefined || facts.countsConnections === true,
      open: open && (open.get(key) ?? []),
      totals: counters.get(key)?.connections,
      forwarded: counters.get(key)?.traffic,
      hasOtherRole: endpoint => withOtherRole.has(`${key} ${endpoint}`),
      findDirect: findDirect(key),
      findTraffic: endpoint => trafficByServer.get(`${key} ${endpoint}`)?.flatMap(each => each.traffic),
      nameOf: address => index.nameOf(address),
    }),
  )
  return [{ director: director.name, balancer: ipvs, ...addWebsites(pools) }]
}

/** Completes the pools of IPVS to a tree: each gets one website without a name. */
function addWebsites(pools: readonly Pool[]): Tree {
  return {
    pools,
    websites: pools.map(({ name, services }) => ({ names: [], services, routes: [{ pool: name }] })),
  }
}

/** Builds the tree of a virtual server from its configuration alone, if no director has reported it. */
export function readConfigured(
  { key, scheduler, servers }: VirtualService,
  findDirect: Service['findDirect'],
  index: AddressIndex,
): Tree {
  if (scheduler === undefined && servers.length === 0) return addWebsites([])
  const nameOf = (address: string): string => index.nameOf(address)
  const finders = { hasOtherRole: () => false, findDirect, nameOf }
  return addWebsites([readVirtualServer({ key, scheduler, configured: servers, row: undefined, ...finders })])
}

/** Returns a function that finds the parts of all trees that belong to a service. The director with its clients comes first. */
export function indexBranches(
  trees: readonly DirectorTree[],
  findDirector: ClusterParts['findDirector'],
): (key: string, vip: Vip) => ServiceBranch[] {
  const indexed = trees.map(tree => ({
    tree,
    websites: groupByService(tree.websites),
    pools: groupByService(tree.pools),
  }))
  return (key, { holders, instances }) => {
    const isActiveDirector = (director: string): boolean => findDirector(director)?.isActive === true
    const rankOf = ({ director }: ServiceBranch): number =>
      holders.includes(director) ? 0 : isActiveDirector(director) ? 1 : 2
    const branches = indexed.flatMap(({ tree, websites, pools }): ServiceBranch | [] => {
      // If the VIP belongs to a VRRP instance, only its holders have the clients. Otherwise each active director does.
      const isActive: boolean =
        instances.size > 0 ? holders.includes(tree.director) : isActiveDirector(tree.director)
      const own = { websites: websites.get(key) ?? [], pools: pools.get(key) ?? [] }
      return own.websites.length + own.pools.length === 0 ? [] : { ...tree, ...own, isActive }
    })
    return branches.toSorted((one, other) => rankOf(one) - rankOf(other))
  }
}

export function groupByService<Part extends Pick<Pool, 'services'>>(
  parts: readonly Part[],
): Map<string, Part[]> {
  const groups = new Map<string, Part[]>()
  for (const part of parts) for (const key of part.services) groups.getOrInsert(key, []).push(part)
  return groups
}

/** Returns what the manuals of these balancers call their servers. */
export function chooseServerNoun(trees: readonly Pick<DirectorTree, 'balancer' | 'pools'>[]): string {
  const [noun = ipvs.noun, other] = new Set(
    trees.flatMap(({ balancer, pools }) => (pools.length > 0 ? balancer.noun : [])),
  )
  return other === undefined ? noun : 'server'
}

export function listProxyTrees({ trees }: Pick<ClusterParts, 'trees'>): DirectorTree[] {
  return trees.filter(({ balancer }) => balancer.proxy)
}
