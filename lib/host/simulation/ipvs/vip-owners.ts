/** Determines which director gets the clients of each VIP and virtual server in a simulated cluster. */

import { addressesOf } from '#addresses/address.ts'
import type { SimulatedCluster, SimulatedDirector } from '../cluster-state.ts'
import { translateKey } from './matching-marks.ts'
import { countEntries } from './outcome.ts'
import { type DirectorPool, poolsOf } from './pool.ts'

/**
 * Maps the key of a service to what keepalived.conf does not show: the VIP of a firewall mark, or the instance that a
 * floating address follows.
 */
export type ServiceAnchors = ReadonlyMap<string, string>

/** A virtual server on one director, and whether its clients arrive there. */
export interface PlacedPool extends DirectorPool {
  /** True if this director has the clients of the virtual server. */
  readonly isActive: boolean
}

/** Maps the address of each real server to its virtual servers on all directors whose keepalived may run. */
export function placeServers(
  situation: SimulatedCluster,
  anchors: ServiceAnchors,
): ReadonlyMap<string, readonly PlacedPool[]> {
  const { alive, held } = indexVipOwners(situation)
  const all = alive.flatMap(director => [...poolsOf(director).values()].map(pool => ({ director, pool })))
  const placed = new Map<string, PlacedPool[]>()
  for (const [key, pools] of Map.groupBy(all, ({ pool, director }) =>
    translateKey(pool.key, alive[0] ?? director, situation),
  )) {
    const anchor = anchors.get(key) ?? pools[0]?.pool.vip ?? ''
    const vipOwners = pools.filter(({ director }) => held.get(director)?.has(anchor))
    const active = vipOwners.length > 0 ? vipOwners : guessActive(pools, held)
    for (const candidate of pools) {
      const place = { ...candidate, isActive: active.includes(candidate) }
      for (const address of new Set(addressesOf(candidate.pool.members)))
        placed.getOrInsertComputed(address, () => []).push(place)
    }
  }
  return placed
}

interface VipOwners {
  /** The directors whose keepalived may run. */
  readonly alive: readonly SimulatedDirector[]
  readonly held: ReadonlyMap<SimulatedDirector, ReadonlySet<string>>
  /** Returns the directors that get the clients of a VIP or an instance. */
  find(anchor: string): readonly SimulatedDirector[]
}

/** Finds out which directors hold each VIP. */
export function indexVipOwners({ directors }: SimulatedCluster): VipOwners {
  const alive = directors.filter(({ keepalived }) => keepalived === 'running' || keepalived === 'unknown')
  const held = new Map(alive.map(director => [director, listHeld(director)]))
  return { alive, held, find: anchor => alive.filter(director => held.get(director)?.has(anchor)) }
}

/** Lists the instances in which the director is MASTER, and their VIPs. */
function listHeld({ model, instances }: SimulatedDirector): ReadonlySet<string> {
  const own = model.instances.filter(
    ({ name }) => Object.hasOwn(instances, name) && instances[name]?.role === 'MASTER',
  )
  return new Set(own.flatMap(({ name, vips }) => [name, ...addressesOf(vips)]))
}

/** Guesses who has the clients if no instance shows it: any MASTER, or else any director. Sorts `pools`, the busiest first. */
function guessActive(pools: DirectorPool[], held: VipOwners['held']): DirectorPool[] {
  // An unread table may have clients, but an idle one has none.
  const isUnread = ({ director }: DirectorPool): number => Number(director.table === undefined)
  pools.sort(
    (one, other) => countEntries(other.pool) - countEntries(one.pool) || isUnread(other) - isUnread(one),
  )
  const masters = pools.filter(({ director }) => (held.get(director)?.size ?? 0) > 0)
  return masters.length > 0 ? masters : pools
}
