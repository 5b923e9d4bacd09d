/** Lists the VRRP adverts that a director sends and receives, as packets to trace through its firewall rules. */

import { addressesOf, familyOf, ownAddressesOf } from '@lvs/host/addresses'
import { betweenDirectors, inboundHooks, outboundHooks } from '@lvs/host/firewall'
import type { PacketToTrace } from '#shared/firewall/packet-to-follow.ts'
import type { ExpectedInstance, NetworkFacts } from '../facts.ts'

export type Direction = 'in' | 'out'

/** An advert that this director receives or sends. */
export interface AdvertJourney extends PacketToTrace {
  readonly instance: string
  /** The other director, if the advert is sent by unicast. */
  readonly peer?: string
}

/** Lists the adverts of an instance: one to its multicast group, or one for each unicast peer. */
export function listAdverts(
  instance: ExpectedInstance,
  direction: Direction,
  network: NetworkFacts | undefined,
): AdvertJourney[] {
  const { name, group, interface: base, ownInterface, usesAh, usesVmacForAdverts } = instance
  // The kernel hands a multicast frame to the vmac that has the MAC address of its sender.
  const links = (usesVmacForAdverts ? [ownInterface] : [base, ownInterface]).flatMap(each => each ?? [])
  const sources = listSources(instance, network)
  const own = sources.length === 1 ? sources[0] : undefined
  const common = {
    ...betweenDirectors,
    family: familyOfAdverts(instance),
    protocol: usesAh ? 'ah' : 'vrrp',
    [direction]: links.length === 0 ? undefined : links,
  }
  const journey = { instance: name, hooks: direction === 'in' ? inboundHooks : outboundHooks }
  if (group !== undefined) {
    const source = direction === 'in' ? undefined : own
    return [{ ...journey, packet: { ...common, source, address: group, place: 'multicast' } }]
  }
  return listPeers(instance, network).map(peer => {
    const ends =
      direction === 'in'
        ? { source: peer, address: instance.source, place: 'local' }
        : { source: own, address: peer, place: 'unicast' }
    return { ...journey, peer, packet: { ...common, ...ends } }
  })
}

/** Lists the other directors in unicast_peer. A generated file often names this director too. */
export function listPeers(instance: ExpectedInstance, network: NetworkFacts | undefined): string[] {
  const own = ownAddressesOf(network?.interfaces ?? [])
  return (instance.peers ?? []).filter(peer => peer !== instance.source && !own.includes(peer))
}

/** Lists the incoming multicast adverts of an instance, one for each sender (an address or a network). None with unicast. */
export function listAdvertsFrom(senders: readonly string[], instance: ExpectedInstance): AdvertJourney[] {
  if (instance.group === undefined) return []
  return listAdverts(instance, 'in', undefined).flatMap(journey =>
    senders
      .filter(sender => familyOf(sender) === journey.packet.family)
      .map(source => ({ ...journey, packet: { ...journey.packet, source } })),
  )
}

/** The addresses from which this director may send the adverts of an instance. None if they are unknown. */
export function listSources(instance: ExpectedInstance, network: NetworkFacts | undefined): string[] {
  if (instance.source !== undefined) return [instance.source]
  const family = familyOfAdverts(instance)
  const { addresses = [] } = network?.interfaces.find(({ name }) => name === instance.interface) ?? {}
  const own = addressesOf(addresses).filter(address => familyOf(address) === family)
  if (family === 4) return own
  // A vmac has a link-local address of its own.
  const isKnown = instance.group !== undefined && instance.ownInterface === undefined
  return isKnown ? own.filter(address => address.startsWith('fe80:')) : []
}

function familyOfAdverts({ group, peers }: ExpectedInstance): 4 | 6 {
  return familyOf(group ?? peers?.[0] ?? '')
}
