/**
 * Recognises virtual servers for which each director lists itself as a server, so that the files of the directors differ on
 * purpose.
 */

import { groupAlike } from '#data/group-alike.ts'
import type { DescribedModel, DescribedVirtualServer } from './configuration.ts'

/** A virtual server on one director. */
export interface Placement {
  readonly block: DescribedVirtualServer
  readonly model: DescribedModel
  /** The addresses of the director, as far as they are known. */
  readonly addresses?: readonly string[]
}

/**
 * Returns for each director the address of its own server, or undefined unless all have one. A director may have itself as a
 * server that no other director uses: as its only real server in a pair of databases, or as its sorry server.
 */
export function listOwnServers(placements: readonly Placement[]): string[] | undefined {
  if (!placements.every(hasOwnServer)) return undefined
  const own: string[] = placements.flatMap((placement, at) => {
    const others = new Set(placements.toSpliced(at, 1).flatMap(({ block }) => listAddresses(block)))
    return (
      listAddresses(placement.block).find(
        address => !others.has(address) && isOwnServer(address, placement),
      ) ?? []
    )
  })
  return placements.length > 1 && own.length === placements.length ? own : undefined
}

function hasOwnServer(placement: Placement): boolean {
  return listAddresses(placement.block).some(address => isOwnServer(address, placement))
}

function listAddresses({ realServers, sorryServer }: DescribedVirtualServer): string[] {
  return (sorryServer ? [...realServers, sorryServer] : realServers).map(({ address }) => address)
}

/**
 * True if a server with this address is the director itself. Files seldom show the address of their host.
 * But notify_down shows that the only real server is meant to move the VIP.
 */
export function isOwnServer(address: string, { block, model, addresses = [] }: Placement): boolean {
  const [only, other] = block.realServers
  if (other === undefined && only?.address === address && only.notifiesDown) return true
  return (
    addresses.includes(address) || model.instances.some(instance => instance.unicastSource?.value === address)
  )
}

/** Returns each virtual server for which every director has its own server, with the director and the address of that server. */
export function findOwnServers<Director extends Omit<Placement, 'block'>>(
  directors: readonly Director[],
): { readonly director: Director; readonly block: DescribedVirtualServer; readonly address: string }[] {
  const all = directors.flatMap(director =>
    director.model.virtualServers.map(block => ({ ...director, director, block })),
  )
  return groupAlike(all, ({ block }) => `${block.protocol} ${block.name}`).flatMap(same => {
    const own = listOwnServers(same)
    return own === undefined
      ? []
      : same.map(({ director, block }, at) => ({ director, block, address: own[at] ?? '' }))
  })
}
