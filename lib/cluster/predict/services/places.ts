import { type Leaders, type Placed, placeServers } from '../../../simulation/ipvs/holders.ts'
import { type Pool, poolsOf } from '../../../simulation/ipvs/pool.ts'
import type { Situation } from '../../../simulation/situation.ts'
import type { Cluster } from '../../model/cluster.ts'
import type { Service } from '../../model/parts.ts'
import type { NamedHost } from '../../wire/layout.ts'
import { findFollowers, findSimulated } from '../moves.ts'

/** Each failure asks for these. */
const knownLeaders = new WeakMap<Cluster['services'], Leaders>()
const knownPlaces = new WeakMap<Situation, ReadonlyMap<string, readonly Placed[]>>()
const knownNames = new WeakMap<Cluster['realServers'], ReadonlyMap<string, string>>()

/** Only the site file knows the VIPs of firewall marks, and which instance a floating address follows. */
export function findLeaders(cluster: Cluster): Leaders {
  return knownLeaders.getOrInsertComputed(cluster.services, () => {
    const floating = new Map(
      [...findFollowers(cluster)].flatMap(([name, vips]) => vips.map(({ address }) => [address, name])),
    )
    const leaders = new Map<string, string>()
    for (const { key, vip } of cluster.services) {
      const leader = vip && (floating.get(vip) ?? (key.startsWith('FWM') ? vip : undefined))
      if (leader) leaders.set(key, leader)
    }
    return leaders
  })
}

/** The virtual servers of a real server, on all directors. */
export function listPlaces(cluster: Cluster, { addresses }: NamedHost): Placed[] {
  const all = knownPlaces.getOrInsertComputed(cluster.situation, each =>
    placeServers(each, findLeaders(cluster)),
  )
  return [...new Set(addresses.flatMap(address => all.get(address) ?? []))]
}

export function findPool({ situation }: Cluster, director: string, key: string): Pool | undefined {
  const found = findSimulated(situation, director)
  return found && poolsOf({ model: found.model }).get(key)
}

/** The names of the hosts with these addresses, each once. */
export function nameServers({ realServers }: Cluster, addresses: readonly string[]): string[] {
  const names = knownNames.getOrInsertComputed(
    realServers,
    () => new Map(realServers.flatMap(host => host.addresses.map(address => [address, host.name]))),
  )
  return [...new Set(addresses.map(address => names.get(address) ?? address))]
}

/** The services that a program on the directors offers at these VIPs. */
export function listPrograms({ services }: Cluster, vips: ReadonlySet<string>): Service[] {
  return services.filter(({ scheduler, vip = '' }) => scheduler === undefined && vips.has(vip))
}
