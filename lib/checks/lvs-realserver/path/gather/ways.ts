import type { Client } from '../../../../parsers/host/clients.ts'
import { type Interface, isLoopback } from '../../../../parsers/host/interface.ts'
import { isUnanswered } from '../../../../parsers/host/neighbour.ts'
import type { Deadline } from '../../../../probe/deadline.ts'
import { readClients } from '../../../../probe/host/clients.ts'
import type { Probes } from '../../../../probe/probes.ts'
import { fewClients } from '../../../packet-filter/gather.ts'
import type { Way } from '../facts.ts'
import { makeAsker } from './ask-kernel.ts'
import { chooseClients, type Question, type Served } from './choose-clients.ts'
import type { Routing } from './routing.ts'

/** An address behind NAT. Its VIP stands for clients in the network of the VIP. */
export type BehindNat = Served & { readonly vip: string | undefined }

export interface WaysRequest {
  /** With DR and TUN: the VIPs that are in use here. */
  readonly served: readonly Served[]
  readonly behindNat: readonly BehindNat[]
  readonly interfaces: readonly Interface[]
  readonly routing: Routing
}

/** Asks the kernel how packets of clients reach the service, and how the answers leave. */
export async function gatherWays(
  { served, behindNat, interfaces, routing }: WaysRequest,
  probes: Probes,
  deadline: Deadline,
): Promise<readonly Way[]> {
  if (served.length + behindNat.length === 0) return []
  const clients = await readClients(probes, deadline)
  // Behind NAT this host's own connections have the same address. Clients wait, or a newer route has taken them from the interface.
  const isTaken = ({ address, served: used }: Client) => {
    const [route, own] = [routing.find(address), behindNat.find(each => each.address === used)]
    return route !== undefined && route.prefix > 0 && route.device !== own?.link.name
  }
  const waiting = clients.filter(each => each.waitsFor !== undefined || isTaken(each))
  const nat = [...chooseClients(waiting, behindNat, routing.find), ...nearVips(behindNat, routing)]
  const questions = [
    ...chooseClients(clients, served, routing.find).filter(each => !isPlain(each, interfaces, routing)),
    ...nat.map(each => ({ ...each, special: findSpecial(each.client, routing), isBehindNat: true as const })),
  ]
  const ways = await Promise.all(questions.map(makeAsker(interfaces, probes, deadline)))
  return ways.flatMap(way => {
    const earlier = clients.filter(({ served, waitsFor }) => served === way.served && waitsFor === undefined)
    if (way.isBehindNat && way.isKnown && way.waitsFor === undefined) {
      // Containers of this host may use its address too, and a ban of a few clients is intended.
      const far = earlier.filter(
        ({ address }) => routing.find(address)?.network !== routing.find(way.served)?.network,
      )
      const isLost = !way.answer.ok || way.isDead || isUnanswered(way.nextHop)
      return isLost && far.every(isTaken) ? way : []
    }
    return way.waitsFor !== undefined && doAllWait(earlier, clients)
      ? { ...way, allWait: true as const }
      : way
  })
}

/** A scan leaves half-open connections too, but not those of earlier clients. */
function doAllWait(earlier: readonly Client[], all: readonly Client[]): boolean {
  const waits = ({ address, served }: Client) =>
    all.filter(each => each.address === address && each.served === served && each.waitsFor !== undefined)
      .length > 1
  return earlier.length > 0 && earlier.length <= fewClients && earlier.every(waits)
}

/** The main table shows the whole way: the client is in the network of the interface, and nothing else decides. */
function isPlain(
  { isNear, special, waitsFor, link }: Question,
  interfaces: readonly Interface[],
  { hasPolicies }: Routing,
): boolean {
  if (!isNear || special !== undefined || waitsFor !== undefined || hasPolicies) return false
  const isWide = ({ family, prefix, scope }: Interface['addresses'][number]) =>
    scope === 'global' && prefix < (family === 4 ? 32 : 128)
  return !interfaces.some(
    each =>
      (each.name === link && each.vrf !== undefined) || (isLoopback(each) && each.addresses.some(isWide)),
  )
}

/** The route to the address, if it is not the default route. */
function findSpecial(address: string, { find }: Routing): string | undefined {
  const route = find(address)
  return route === undefined || route.prefix === 0 ? undefined : route.network
}

/** Behind NAT, clients near the directors are the ones that a second network card or a special route takes away. */
function nearVips(behindNat: readonly BehindNat[], routing: Routing): Question[] {
  const { find, hasPolicies } = routing
  return behindNat.flatMap(({ address, link, vip }) => {
    const route = vip === undefined ? undefined : find(vip)
    const special = vip === undefined ? undefined : findSpecial(vip, routing)
    // If the directors and clients share this network, no route can help: the clients must be elsewhere.
    const isShared = route?.device === link.name && !route.hasGateway
    if (vip === undefined || isShared || (special === undefined && !hasPolicies)) return []
    const unknown = { isKnown: false, isNear: false, clients: 0, all: 0 }
    return { ...unknown, client: vip, served: address, link: link.name, special }
  })
}
