/**
 * Lists the servers to which a new file sends other clients than the loaded one.
 * A health check does not show that they can serve them.
 */

import { portsOf } from '@lvs/checks/facts'
import {
  type Endpoint,
  familyOf,
  isInSubnet,
  isLoopbackAddress,
  parseEndpoint,
  type ServiceId,
  type ServicePort,
} from '@lvs/host/addresses'
import type { Tunnel } from '@lvs/host/ipvs'
import {
  type DescribedModel,
  type DescribedRealServer,
  gatewaysOf,
  usualPrefix,
} from '@lvs/host/keepalived-conf'
import {
  isServing,
  poolsOf,
  type SimulatedDirector,
  type SimulatedPool,
  type SimulatedServer,
} from '@lvs/host/simulation'
import { type Site, toSiteKey } from '@lvs/objects/site'
import { uniq } from 'es-toolkit/array'
import type { Cluster } from '#model/cluster.ts'
import { listVipAddresses } from '../moves.ts'
import { hasKeyword, listHeld, type PendingReload } from './pending.ts'
import type { ServicePlan } from './simulation/services.ts'

/** A real server or a sorry server, as the file has it. */
type Entry = Pick<DescribedRealServer, 'address' | 'port' | 'method'>

/** A server that gets new clients in one service. */
export interface NewServer extends Entry {
  readonly service: Pick<ServicePlan, 'key' | 'vip'>
  readonly member: SimulatedServer
  /** The VIP of the service. For a firewall mark: all VIPs that it may stand for. */
  readonly vips: readonly string[]
  readonly ports: readonly ServicePort[]
  /** With NAT: the addresses of the directors to which the responses of the server may return. */
  readonly gateways: readonly string[]
  /** The tunnel, with TUN. Only known if the file was read on this host. */
  readonly tunnel: Tunnel | undefined
  /** True if the server already gets clients of this VIP, with the same method. With NAT, any VIP counts. */
  readonly servesAlready: boolean
  /** True if the server is the director that loads the file, so that it only gets these clients while it has the VIP. */
  readonly isLocal: boolean
}

/** A server to which a director sends clients at present. */
interface UsedServer {
  readonly address: string
  readonly method: string
  readonly key: string
  readonly vip: string | undefined
}

/**
 * Lists the servers that get new clients after a reload. `named` are the services of the site file.
 * `before` and `after` of a service are its pool with the loaded and with the new file. `source` is the director that reloads.
 */
export function listNewServers(
  pending: PendingReload,
  cluster: Cluster,
  named: Site['services'] = {},
): NewServer[] {
  const { plan, next, source } = pending
  const used = Map.groupBy(listUsedServers(cluster), ({ address, method }) => `${method} ${address}`)
  const ownAddresses: string[] = listAddresses(source)
  return plan.services.flatMap(({ key, vip, before, after }) => {
    const members: SimulatedServer[] = after === undefined ? [] : listNewMembers(after, before, pending)
    if (after === undefined || members.length === 0) return []
    // A firewall mark has no `vip`. Its address and port come from the site file, or else from the model, or else from a guess.
    const markService = vip === undefined ? cluster.services.find(service => service.key === key) : undefined
    const { address = markService?.vip, port = markService?.port } = named[toSiteKey(key)] ?? {}
    const vips: string[] = [vip ?? address ?? guessVips(key, next.model)].flat()
    const protocol = markService?.isUdpMark ? 'UDP' : 'TCP'
    const markPorts: ServicePort[] = vip === undefined && port !== undefined ? [{ protocol, port }] : []
    return members.flatMap((member): NewServer | [] => {
      const entry: Entry | undefined = findEntry(member, after)
      if (entry === undefined || (entry.method === 'NAT' && isLoopbackAddress(entry.address))) return []
      const { address, method } = entry
      const isRetunnelled: boolean = changesTunnel(entry, after, pending)
      const isSame = (server: UsedServer): boolean =>
        method === 'NAT' || server.key === key || (vips.length === 1 && server.vip === vips[0])
      return {
        service: { key, vip },
        address,
        port: entry.port,
        method,
        member,
        vips,
        ports: portsOf(after.block, entry, toService(after), markPorts).flatMap(port => port ?? []),
        gateways: method === 'NAT' ? listGateways(key, address, next.model, cluster) : [],
        tunnel: method === 'TUN' ? findTunnel(member, after, pending) : undefined,
        servesAlready: !isRetunnelled && (used.get(`${method} ${address}`) ?? []).some(isSame),
        isLocal: ownAddresses.includes(address) || isLoopbackAddress(address),
      }
    })
  })
}

/** Lists the servers of a pool that may get clients after the reload, and did not get them in the same way before. */
function listNewMembers(
  after: SimulatedPool,
  before: SimulatedPool | undefined,
  pending: PendingReload,
): SimulatedServer[] {
  // The port only makes a server new with NAT: DR and TUN do not change it.
  const identify = (member: SimulatedServer, pool: SimulatedPool): string => {
    const { method, port } = findEntry(member, pool) ?? {}
    return `${member.address} ${method} ${method === 'NAT' && port} ${member.isSorry}`
  }
  // Without inhibit_on_failure, weight 0 in the table means that somebody has drained the server with ipvsadm.
  const hadClients = (member: SimulatedServer): boolean =>
    mayGetClients(member) && !(member.weight === 0 && member.real?.inhibitOnFailure === false)
  const earlierServers = new Set(before?.members.filter(hadClients).map(member => identify(member, before)))
  const drained = new Set(before?.members.flatMap(member => (member.weight === 0 ? member.address : [])))
  return after.members.filter(member => {
    const entry: Entry | undefined = findEntry(member, after)
    if (entry === undefined || !mayGetClients(member)) return false
    // A real server that has weight 0 in the table before and after the reload gets no clients.
    if (member.real !== undefined && member.weight === 0 && drained.has(member.address)) return false
    return !earlierServers.has(identify(member, after)) || changesTunnel(entry, after, pending)
  })
}

/** True for a sorry server, and for a real server to which the file gives a weight. `real` is its entry in the file. */
function mayGetClients({ real, isSorry }: SimulatedServer): boolean {
  return isSorry ?? (real !== undefined && real.weight > 0)
}

function findEntry({ real, isSorry }: SimulatedServer, { block }: SimulatedPool): Entry | undefined {
  return isSorry ? block.sorryServer : real
}

/**
 * True if an edit changes the tunnel of a server. A description lacks the type of a tunnel, so only the edited line shows that:
 * lb_kind or lvs_method, in the virtual server itself or in this real server. An entry is `[keyword, value, checksum, block]`.
 */
function changesTunnel(
  { address, method }: Entry,
  { block }: SimulatedPool,
  { plan }: PendingReload,
): boolean {
  if (method !== 'TUN') return false
  return plan.edits.some(
    ({ within: [service, server], before, after }) =>
      service?.[1] === block.name &&
      (server === undefined || server[1].split(' ')[0] === address) &&
      hasKeyword(
        [...before, ...after].filter(([, , , inner]) => inner === undefined),
        /^(?:lb_kind|lvs_method)$/,
      ),
  )
}

/**
 * Returns the tunnel of a server. Only a file that was read on this host (`whole`) shows it, with its blocks in the same order.
 */
function findTunnel(
  { real }: SimulatedServer,
  { block }: SimulatedPool,
  { next }: PendingReload,
): Tunnel | undefined {
  const whole = next.whole?.virtualServers[next.model.virtualServers.indexOf(block)]
  const server = real === undefined ? whole?.sorryServer : whole?.realServers[block.realServers.indexOf(real)]
  return server && (server.tunnel ?? { type: 'ipip' })
}

function toService({ key, vip, block: { protocol } }: SimulatedPool): ServiceId {
  if (vip === undefined) return { kind: 'fwmark', family: familyOfMark(key), mark: Number(key.split(' ')[1]) }
  const port: number = parseKey(key)?.port ?? 0
  return { kind: 'address', protocol, family: familyOf(vip), address: vip, port }
}

function familyOfMark(key: string): 4 | 6 {
  return key.endsWith(' IPv6') ? 6 : 4
}

/** Guesses the VIPs of a firewall mark, which only the firewall names. They are usually those without a virtual server. */
function guessVips(key: string, model: DescribedModel): string[] {
  const all: string[] = model.instances
    .flatMap(({ vips }) => vips)
    .flatMap(({ family, address }) => (family === familyOfMark(key) ? address : []))
  const taken = new Set([...poolsOf({ model }).values()].map(({ vip }) => vip))
  const free: string[] = all.filter(vip => !taken.has(vip))
  return uniq(free.length > 0 ? free : all)
}

/**
 * Returns the gateways that a real server behind NAT may use.
 * Without a VIP in its network, that is an own address of the active director.
 */
function listGateways(key: string, server: string, model: DescribedModel, cluster: Cluster): string[] {
  const family: 4 | 6 = familyOf(server)
  const own: string[] = cluster.directors.filter(({ isActive }) => isActive).flatMap(listAddresses)
  const near: string[] = own.filter(each => isInSubnet(each, server, usualPrefix[family]))
  return uniq(gatewaysOf(model).get(key) ?? near)
}

function listAddresses({ addresses, description }: PendingReload['source']): string[] {
  return [...addresses, ...(description?.addresses ?? [])]
}

/** Lists the servers that get clients from an active director. The table of a standby proves nothing: it has no clients. */
export function listUsedServers(cluster: Cluster): UsedServer[] {
  const markVips = new Map(cluster.services.map(({ key, vip }) => [key, vip]))
  return cluster.situation.directors.flatMap(director => {
    const held = new Set(listHeld(cluster, director.name))
    const vrrpVips = new Set(listVipAddresses(director.model.instances))
    // For an address that no instance has, any MASTER may have the clients, and so may a director without VIPs.
    const isActive = (vip = ''): boolean =>
      vrrpVips.has(vip) ? held.has(vip) : held.size > 0 || vrrpVips.size === 0
    return listServing(director)
      .map(server => ({ ...server, vip: parseKey(server.key)?.host ?? markVips.get(server.key) }))
      .filter(({ vip }) => isActive(vip))
  })
}

/** Lists the servers with a weight above 0. Prefers the IPVS table, which also has those that were added with ipvsadm. */
function listServing(director: SimulatedDirector): Omit<UsedServer, 'vip'>[] {
  if (director.table !== undefined)
    return director.table.flatMap(({ key, servers }) =>
      servers.flatMap(([address, , method, weight]) => (weight > 0 ? { key, address, method } : [])),
    )
  return [...poolsOf(director).values()].flatMap(pool =>
    pool.members
      .filter(isServing)
      .flatMap(member => findEntry(member, pool) ?? [])
      .map(({ address, method }) => ({ key: pool.key, address, method })),
  )
}

/** Parses the address and port in the key of a service. Returns undefined for a firewall mark. */
function parseKey(key: string): Endpoint | undefined {
  return key.startsWith('FWM') ? undefined : parseEndpoint(key.slice(key.indexOf(' ') + 1))
}
