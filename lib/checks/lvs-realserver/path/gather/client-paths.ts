/** Looks up the routes on which a real server receives and answers its clients. */

import { type Client, type Interface, isUnanswered, readClients } from '@lvs/host/network'
import type { Probes } from '@lvs/host/probes'
import type { Deadline } from '@lvs/plugin'
import { fewClients } from '#shared/firewall/facts.ts'
import type { ClientPath } from '../facts.ts'
import { type ChosenClient, chooseClients, type ServedAddress } from './choose-clients.ts'
import { findSpecificRoute, hasTrivialPath, makePathLookup, type Routing } from './routing.ts'

/** An address behind NAT. Its VIP represents clients in the network of the VIP. */
export type BehindNat = ServedAddress & { readonly vip: string | undefined }

/** Looks up the paths of representative clients. `served` has the VIPs that are in use here with DR and TUN. */
export async function gatherClientPaths(
  served: readonly ServedAddress[],
  behindNat: readonly BehindNat[],
  interfaces: readonly Interface[],
  routing: Routing,
  probes: Probes,
  deadline: Deadline,
): Promise<readonly ClientPath[]> {
  if (served.length + behindNat.length === 0) return []
  const clients = await readClients(probes, deadline)
  // Behind NAT, this host's own connections have the same address as those of clients. So a client only counts if it has a
  // half-open connection (`waitsFor`), or if a specific route leads it to another interface.
  const isDiverted = ({ address, served: used }: Client) => {
    const [route, own] = [routing.find(address), behindNat.find(nat => nat.address === used)]
    return route !== undefined && route.prefix > 0 && route.device !== own?.link.name
  }
  const waiting = clients.filter(client => client.waitsFor !== undefined || isDiverted(client))
  const nat = [...chooseClients(waiting, behindNat, routing.find), ...listClientsNearVips(behindNat, routing)]
  const clientsToLookUp = [
    ...chooseClients(clients, served, routing.find).filter(
      client => !hasTrivialPath(client, interfaces, routing),
    ),
    ...nat.map(client => ({
      ...client,
      special: findSpecificRoute(client.client, routing),
      isBehindNat: true as const,
    })),
  ]
  const paths = await Promise.all(clientsToLookUp.map(makePathLookup(interfaces, probes, deadline)))
  return paths.flatMap(path => {
    const earlier = clients.filter(({ served, waitsFor }) => served === path.served && waitsFor === undefined)
    if (path.isBehindNat && path.isKnown && path.waitsFor === undefined) {
      // Containers of this host may use its address too, and a ban of a few clients is intended.
      const far = earlier.filter(
        ({ address }) => routing.find(address)?.network !== routing.find(path.served)?.network,
      )
      const isLost = !path.answer.ok || path.isDead || isUnanswered(path.nextHop)
      return isLost && far.every(isDiverted) ? path : []
    }
    return path.waitsFor !== undefined && doAllWait(earlier, clients)
      ? { ...path, allWait: true as const }
      : path
  })
}

/**
 * True if each of a few earlier clients has several half-open connections.
 * A scan leaves half-open connections too, but not from earlier clients.
 */
function doAllWait(earlier: readonly Client[], all: readonly Client[]): boolean {
  const waits = ({ address, served }: Client) =>
    all.filter(
      client => client.address === address && client.served === served && client.waitsFor !== undefined,
    ).length > 1
  return earlier.length > 0 && earlier.length <= fewClients && earlier.every(waits)
}

/**
 * Returns VIPs as substitutes for the clients in their networks.
 * Behind NAT, these are the clients that a second network card or a special route diverts.
 */
function listClientsNearVips(behindNat: readonly BehindNat[], routing: Routing): ChosenClient[] {
  const { find, hasPolicies } = routing
  return behindNat.flatMap(({ address, link, vip }) => {
    const route = vip === undefined ? undefined : find(vip)
    const special = vip === undefined ? undefined : findSpecificRoute(vip, routing)
    // If the directors and clients share this network, no route can help: the clients must be elsewhere.
    const isShared = route?.device === link.name && !route.hasGateway
    if (vip === undefined || isShared || (special === undefined && !hasPolicies)) return []
    const unknown = { isKnown: false, isNear: false, clients: 0, all: 0 }
    return { ...unknown, client: vip, served: address, link: link.name, special }
  })
}
