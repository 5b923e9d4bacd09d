import { type Leaders, type Placed, placeServers } from '../../../simulation/ipvs/holders.ts'
import { type Pool, poolsOf } from '../../../simulation/ipvs/pool.ts'
import type { Situation } from '../../../simulation/situation.ts'
import { findInstance } from '../../wire/floating.ts'
import type { Layout, NamedHost } from '../../wire/layout.ts'
import type { Cluster } from '../cluster.ts'

/** Each failure asks for these. */
const knownLeaders = new WeakMap<Layout, Leaders>()
const knownPlaces = new WeakMap<Situation, ReadonlyMap<string, readonly Placed[]>>()
const knownNames = new WeakMap<Layout, ReadonlyMap<string, string>>()

/** Only the site file knows the VIPs of firewall marks, and which instance a floating address follows. */
export function findLeaders({ facts: { layout }, situation }: Cluster): Leaders {
  return knownLeaders.getOrInsertComputed(layout, () => {
    const instances = situation.directors[0]?.model.instances ?? []
    const floating = new Map(
      layout.floating?.map(each => [each.address, findInstance(each, instances)?.name]),
    )
    const leaders = new Map<string, string>()
    for (const { key, vip } of layout.services) {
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
  const found = situation.directors.find(({ name }) => name === director)
  return found && poolsOf({ model: found.model }).get(key)
}

/** The names of the hosts with these addresses, each once. */
export function nameServers({ facts: { layout } }: Cluster, addresses: readonly string[]): string[] {
  const names = knownNames.getOrInsertComputed(
    layout,
    () => new Map(layout.realServers.flatMap(host => host.addresses.map(address => [address, host.name]))),
  )
  return [...new Set(addresses.map(address => names.get(address) ?? address))]
}
