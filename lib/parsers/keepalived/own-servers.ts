import type { DescribedModel, DescribedVirtualServer } from './configuration.ts'

/** A virtual server on one director. */
export interface Placement {
  readonly block: DescribedVirtualServer
  readonly model: DescribedModel
  /** Those of the director, as far as they are known. */
  readonly addresses?: readonly string[]
}

/**
 * Each director is its own only real server, as in a pair of databases. Balancing over both would spread the writes.
 * Files seldom show the address of their host. But notify_down shows that the only real server is meant to move the VIP.
 */
export function areOwnServers(placements: readonly Placement[]): boolean {
  const isOwn = ({ block, model, addresses = [] }: Placement): boolean => {
    const [only, other] = block.realServers
    if (only === undefined || other !== undefined) return false
    const sources = model.instances.map(({ unicastSource }) => unicastSource?.value)
    return only.notifiesDown === true || [...addresses, ...sources].includes(only.address)
  }
  const distinct = new Set(placements.map(({ block }) => block.realServers[0]?.address))
  return placements.length > 1 && distinct.size === placements.length && placements.every(isOwn)
}

/** Each virtual server of each director that follows this pattern, with the address of its real server. */
export function findOwnServers<Director extends Omit<Placement, 'block'>>(
  directors: readonly Director[],
): { readonly director: Director; readonly block: DescribedVirtualServer; readonly address: string }[] {
  const all = directors.flatMap(director =>
    director.model.virtualServers.map(block => ({ ...director, director, block })),
  )
  return [...Map.groupBy(all, ({ block }) => `${block.protocol} ${block.name}`).values()]
    .filter(areOwnServers)
    .flat()
    .map(({ director, block }) => ({ director, block, address: block.realServers[0]?.address ?? '' }))
}
