/** Selects a few representative clients of a real server, for which the check looks up routes. */

import type { Client, Interface, MatchedRoute } from '@lvs/host/network'
import { isInNetwork } from '../../interfaces/director-links.ts'
import type { ClientPath } from '../facts.ts'

/** An address of this host that clients use, and the interface on which their packets arrive. */
export interface ServedAddress {
  readonly address: string
  readonly link: Interface
  /** Only clients in the network of the interface belong to the service: this host's own connections have the same address. */
  readonly onlyNear?: true
  /** Packets for this address arrive through a tunnel. */
  readonly isTunnelled?: true
}

/** A client whose path is to be looked up in the kernel. */
export type ChosenClient = Omit<ClientPath, 'answer'>

/** Maximum number of paths to look up. */
const maxClientPaths = 8

/**
 * Chooses representative clients: for each served address one in the network of the interface and one beyond it, and one for
 * each route that leads elsewhere. Clients with half-open connections come first.
 */
export function chooseClients(
  clients: readonly Client[],
  served: readonly ServedAddress[],
  findRoute: (address: string) => MatchedRoute | undefined,
): readonly ChosenClient[] {
  const places = new Map(served.map(address => [address.address, address]))
  const groups = new Map<string, ChosenClient & { readonly members: Set<string> }>()
  const totals = new Map(served.map(({ address }) => [address, new Set<string>()]))
  for (const { address, served: used, waitsFor } of clients) {
    const place = places.get(used)
    if (place === undefined || places.has(address)) continue
    const { link, isTunnelled } = place
    const isNear = isInNetwork(address, link)
    if (place.onlyNear === true && !isNear) continue
    const route = findRoute(address)
    // A client in the network of the interface needs no router.
    const isDetour = route?.device !== link.name || (isNear && route.hasGateway)
    const special = route !== undefined && route.prefix > 0 && isDetour ? route.network : undefined
    const key = special ?? `${used} ${isNear}`
    totals.get(used)?.add(address)
    const group = groups.get(key)
    group?.members.add(address)
    if (group !== undefined) continue
    const about = { client: address, isKnown: true, waitsFor, served: used, link: link.name, isNear, special }
    groups.set(key, { isTunnelled, ...about, clients: 0, all: 0, members: new Set([address]) })
  }
  // Routes that lead elsewhere say the most.
  const sorted = [...groups.values()].toSorted((one, other) => rank(one) - rank(other))
  return sorted.slice(0, maxClientPaths).map(({ members, ...question }) => {
    return { ...question, clients: members.size, all: totals.get(question.served)?.size ?? 0 }
  })
}

function rank({ waitsFor, special }: ChosenClient): number {
  return waitsFor !== undefined ? 0 : special !== undefined ? 1 : 2
}
