/** Looks up where servers are used in a simulated cluster: their virtual servers, their hosts and their names. */

import {
  type PlacedPool,
  placeServers,
  poolsOf,
  type SimulatedCluster,
  type SimulatedPool,
  translateKey,
} from '@lvs/host/simulation'
import { serversOf } from '@lvs/objects/plan'
import { uniq } from 'es-toolkit/array'
import type { Cluster } from '#model/cluster.ts'
import type { ClusterRealServer, Service } from '#model/parts.ts'
import type { NamedHost } from '#wire/layout.ts'
import { findLeaders, findSimulated } from '../moves.ts'
import { listMemberships, type ServerOrHost } from './subjects.ts'

/** Caches the virtual servers of each address, because each simulated failure needs them. */
const knownPlaces = new WeakMap<SimulatedCluster, ReadonlyMap<string, readonly PlacedPool[]>>()
const knownNames = new WeakMap<Cluster['realServers'], ReadonlyMap<string, string>>()

/** Returns the virtual servers of a real server, on all directors. */
export function listPlaces(cluster: Cluster, { addresses }: Pick<NamedHost, 'addresses'>): PlacedPool[] {
  const all = knownPlaces.getOrInsertComputed(cluster.situation, each =>
    placeServers(each, findLeaders(cluster)),
  )
  return uniq(addresses.flatMap(address => all.get(address) ?? []))
}

/** Returns the real server that runs on a director. It is a separate host if the site file does not know that both are one. */
export function findServerOn(
  name: string,
  { findDirector, realServers, directors }: Cluster,
): ClusterRealServer | undefined {
  const director = findDirector(name)
  if (director === undefined) return undefined
  const isOwn = (address: string): boolean => director.addresses.includes(address)
  const isUsed = directors.some(({ model }) =>
    model.virtualServers.some(block => serversOf(block).some(({ address }) => isOwn(address))),
  )
  return (
    realServers.find(server => server.name === name || server.addresses.some(isOwn)) ??
    (isUsed ? director : undefined)
  )
}

/** Returns the servers on a director, if a director whose keepalived runs may send clients there. */
export function findUsedServer(director: string, cluster: Cluster): ServerOrHost | undefined {
  const host: ClusterRealServer | undefined =
    findServerOn(director, cluster) ?? cluster.findDirector(director)
  const subject: ServerOrHost | undefined = host && { ...host, host: director }
  const isUsed = (host: ServerOrHost): boolean =>
    listPlaces(cluster, host).length > 0 ||
    listMemberships(cluster, host).some(({ tree }) => tree.balancer.proxy)
  return subject && isUsed(subject) ? subject : undefined
}

/** Returns a virtual server as the file of this director configures it, without the state of its IPVS table. */
export function findPool({ situation }: Cluster, director: string, key: string): SimulatedPool | undefined {
  const found = findSimulated(situation, director)
  return found && poolsOf({ model: found.model }).get(translateKey(key, found, situation))
}

/** Returns the names of the hosts with these addresses, each once. */
export function nameServers({ directors, realServers }: Cluster, addresses: readonly string[]): string[] {
  const names = knownNames.getOrInsertComputed(
    realServers,
    () =>
      new Map(
        [...directors, ...realServers].flatMap(host => host.addresses.map(address => [address, host.name])),
      ),
  )
  return uniq(addresses.map(address => names.get(address) ?? address))
}

/** Returns the services that a program on the directors offers at these VIPs. Only those have no scheduler. */
export function listPrograms({ services }: Cluster, vips: ReadonlySet<string>): Service[] {
  return services.filter(({ scheduler, vip = '' }) => scheduler === undefined && vips.has(vip))
}
