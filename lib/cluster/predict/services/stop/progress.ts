/** Computes how far the drain of a server has come, from the IPVS tables, the pools of the proxies and its agent. */

import { ipvs } from '@lvs/balancers/ipvs'
import { type Balancer, listChosen, listServing } from '@lvs/balancers/pools'
import { addressesOf } from '@lvs/host/addresses'
import { findMax } from '@lvs/host/data'
import {
  countOpen,
  hasHealthCheck,
  isServing,
  type PlacedPool,
  type PredictedServiceImpact,
  type SimulatedServer,
} from '@lvs/host/simulation'
import { uniq } from 'es-toolkit/array'
import { sumBy } from 'es-toolkit/math'
import type { Cluster } from '#model/cluster.ts'
import { findBrokenCheck } from '../../broken.ts'
import { addUpKnown } from '../../prediction.ts'
import { listPlaces } from '../places.ts'
import { findWebsites, listMemberships, type Membership, type ServerOrHost } from '../subjects.ts'

/** A virtual server on one director, with the entries of the real server in it. */
export interface VirtualServerMembership extends PlacedPool {
  readonly own: readonly SimulatedServer[]
}

/** One pool of one director that contains the server, with any balancer. */
export interface PoolUse {
  readonly director: string
  readonly isActive: boolean
  readonly balancer: Balancer
  readonly services: readonly Pick<PredictedServiceImpact, 'key' | 'vip' | 'websites'>[]
  /** True if the server gets new clients there, or may. */
  readonly isServing: boolean
  /** The established connections. undefined if they are unknown. */
  readonly open: number | undefined
  /** Either `share` or `membership` is set: the entries in an IPVS table, or the pool of a proxy. */
  readonly share?: VirtualServerMembership
  readonly membership?: Membership
}

/** How far the removal of a server has come. */
export interface DrainProgress {
  readonly host: ServerOrHost
  readonly uses: readonly PoolUse[]
  /** The pools for writers in which the server is the leader, or may be. */
  readonly leading: readonly (Pick<PoolUse, 'services'> & { readonly isCertain: boolean })[]
  /** The virtual servers that contain the server. This and the following fields are about IPVS, apart from `open`. */
  readonly shares: readonly VirtualServerMembership[]
  /** The virtual servers with clients in which the server has a weight above 0. */
  readonly serving: readonly VirtualServerMembership[]
  /** The number of established connections. undefined if it is unknown which entries are established. */
  readonly open: number | undefined
  /** The number of UDP entries. Their clients stay until they have been silent for some minutes. */
  readonly flows: number
  /** The virtual servers whose persistent clients still come, although the server has weight 0. */
  readonly sticky: readonly VirtualServerMembership[]
  /** The number of persistent clients, and the longest time that is left for one. undefined if they are unknown. */
  readonly remembered?: { readonly clients: number; readonly seconds: number }
  /**
   * The number of entries that have ended.
   * With conn_reuse_mode 0, each leads a new connection from the same port to the server.
   */
  readonly reusable: number
  readonly service: 'runs' | 'stopped' | 'unknown'
  /** The VIPs that the server needs on lo. `binding` says whether it has them. */
  readonly vips: readonly string[]
  readonly binding: 'bound' | 'partly removed' | 'removed' | 'unknown'
}

/** Collects the pools, connections and VIPs that a server still has, on all directors. */
export function findDrainProgress(cluster: Cluster, host: ServerOrHost): DrainProgress {
  const shares = listPlaces(cluster, host).map(place => ({
    ...place,
    own: place.pool.members.filter(({ address }) => host.addresses.includes(address)),
  }))
  const active = shares.filter(({ isActive }) => isActive)
  const drained = active.filter(({ own }) => own.some(({ weight }) => weight === 0))
  const udp = active.filter(({ pool }) => pool.key.startsWith('UDP'))
  const memberships: Membership[] = listMemberships(cluster, host)
  const uses: PoolUse[] = [
    ...shares.map(describeShare),
    ...memberships.flatMap(membership =>
      membership.tree.balancer.proxy ? describeMembership(membership, cluster) : [],
    ),
  ]
  const reusing = drained.filter(({ director }) => director.kernel?.settings.conn_reuse_mode === 0)
  return {
    host,
    uses,
    leading: memberships.flatMap(membership => findLeading(membership, cluster)),
    shares,
    serving: active.filter(({ own }) => own.some(isServing)),
    open: addUpKnown(uses.flatMap(({ isActive, open }) => (isActive ? [open] : []))),
    flows: Math.max(
      sumBy(udp, ({ own, pool }) => (pool.block.onePacket ? 0 : countEntries(own))),
      countMarkedFlows(active, host),
    ),
    ...findPersistentClients(drained, host),
    reusable: sumBy(reusing, ({ own, pool }) =>
      pool.key.startsWith('UDP') ? 0 : countEntries(own) - (countOpen(own) ?? 0),
    ),
    ...readAgent(cluster, host, active),
  }
}

/** Describes a virtual server as a `PoolUse`. It has no open connection with UDP, or if the server has no entry at all. */
function describeShare(share: VirtualServerMembership): PoolUse {
  const { director, isActive, pool, own } = share
  const isIdle: boolean =
    pool.key.startsWith('UDP') || (countOpen(own) === undefined && countEntries(own) === 0)
  const open: number | undefined = isIdle ? 0 : countOpen(own)
  return {
    director: director.name,
    isActive,
    balancer: ipvs,
    services: [pool],
    isServing: own.some(isServing),
    open,
    share,
  }
}

function describeMembership(membership: Membership, cluster: Cluster): PoolUse {
  const { tree, pool, own, active } = membership
  const chosen = new Set(listChosen(pool))
  const counts = own.map(({ connections, alive }) => connections ?? (alive === 'no' ? 0 : undefined))
  return {
    director: tree.director,
    isActive: active.length > 0,
    balancer: tree.balancer,
    services: listServices(membership, cluster),
    isServing: own.some(server => chosen.has(server)),
    open: addUpKnown(counts),
    membership,
  }
}

function listServices({ tree, pool }: Membership, { index }: Cluster): PoolUse['services'] {
  const named = pool.name === '' ? {} : findWebsites(tree, pool)
  return pool.services.map(key => ({ key, vip: index.findServices(key)[0]?.vip, ...named }))
}

/**
 * Returns the pool if the server is its leader, or may be, and a director sends clients there (`active`, `unseen`).
 * Another leader can only be chosen if the pool has another server. `isCertain`: the balancer is known to use this one.
 */
function findLeading(membership: Membership, cluster: Cluster): DrainProgress['leading'] {
  const { pool, own, active, unseen } = membership
  const serving = new Set(listServing(pool))
  const leaders = own.filter(server => serving.has(server) && server.role !== 'follower')
  const isLeading: boolean = pool.needs === 'leader' && leaders.length > 0 && own.length < pool.servers.length
  if (!isLeading || active.length + unseen.length === 0) return []
  return [
    { services: listServices(membership, cluster), isCertain: leaders.some(({ inUse }) => inUse === 'yes') },
  ]
}

function countEntries(members: readonly SimulatedServer[]): number {
  return sumBy(members, ({ entries }) => entries)
}

/** Counts the UDP entries of the server in the virtual servers of firewall marks, which have no protocol in their key. */
function countMarkedFlows(active: readonly VirtualServerMembership[], { addresses }: ServerOrHost): number {
  const marks = active.filter(({ pool, own }) => pool.vip === undefined && countEntries(own) > 0)
  const flows = uniq(marks.map(({ director }) => director)).flatMap(
    ({ kernel }) => kernel?.sample?.flows ?? [],
  )
  return sumBy(flows, ([address, entries]) => (addresses.includes(address) ? entries : 0))
}

/** True if persistent clients may keep coming to a server with weight 0. */
export function keepsClients({ director, pool }: VirtualServerMembership): boolean {
  return pool.block.persistence !== undefined && director.kernel?.settings.expire_quiescent_template !== 1
}

/** Counts the persistent clients. Unless each director has read its whole list of connections, their number is unknown. */
function findPersistentClients(
  drained: readonly VirtualServerMembership[],
  { addresses }: ServerOrHost,
): Pick<DrainProgress, 'sticky' | 'remembered'> {
  const sticky = drained.filter(keepsClients)
  const samples = uniq(sticky.map(({ director }) => director.kernel?.sample))
  const found = samples.flatMap(
    sample => sample?.remembered.filter(([address]) => addresses.includes(address)) ?? [],
  )
  if (!samples.every(sample => sample?.isWhole)) return { sticky }
  const seconds = findMax(found, ([, , left]) => left)
  return {
    sticky: found.length > 0 ? sticky : [],
    remembered: { clients: sumBy(found, ([, clients]) => clients), seconds },
  }
}

/**
 * Returns whether the service of the server runs, the VIPs that it needs (with DR and TUN), and whether they are bound.
 * Without an agent, the service counts as running if the server gets clients and has a health check that is not broken.
 */
function readAgent(
  cluster: Cluster,
  host: ServerOrHost,
  active: readonly VirtualServerMembership[],
): Pick<DrainProgress, 'service' | 'vips' | 'binding'> {
  const { services, isFilesOnly } = cluster
  const isDirect = ({ real, isSorry }: SimulatedServer, { pool }: VirtualServerMembership) =>
    (isSorry ? pool.block.sorryServer : real)?.method !== 'NAT'
  const vipOfService = new Map(services.map(({ key, vip }) => [key, vip]))
  const direct = active.filter(share => share.own.some(server => isDirect(server, share)))
  const vips = uniq(direct.flatMap(({ pool }) => pool.vip ?? vipOfService.get(pool.key) ?? []))
  const isChecked = (member: SimulatedServer, { director, pool }: VirtualServerMembership) =>
    hasHealthCheck(member) && !findBrokenCheck(cluster, director.name, pool.key, member)
  const passes =
    !isFilesOnly &&
    active.some(share => share.own.some(server => isChecked(server, share) && isServing(server)))
  const listens = host.listens?.or(undefined) ?? (passes || undefined)
  return {
    service: listens === undefined ? 'unknown' : listens ? 'runs' : 'stopped',
    vips,
    binding: host.binding?.or('unknown') ?? 'unknown',
  }
}

/** Returns the command that lists the connections of a proxy to each port of the server, including the idle ones. */
export function formatConnections(uses: readonly PoolUse[]): string | undefined {
  const addresses: string[] = uses
    .flatMap(({ membership }) => addressesOf(membership?.own ?? []))
    .filter(address => /^[\w.:[\]-]+$/.test(address))
  const filter: string = uniq(addresses)
    .map(address => `dst ${address}`)
    .join(' or ')
  return filter === '' ? undefined : `ss -Htn state established ${filter}`
}
