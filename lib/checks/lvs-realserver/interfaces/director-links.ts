/** Classifies the network interfaces of a real server, and finds those that lead to the directors. */

import { familyOf, isInSubnet } from '@lvs/host/addresses'
import { type AddressAssignment, type Interface, isLoopback, isRunning } from '@lvs/host/network'

/** The kinds of interfaces that decapsulate packets, as iproute2 names them. */
const tunnelKinds = ['ipip', 'ip6tnl', 'sit', 'gre', 'ip6gre', 'vti', 'vti6']

export function isTunnel({ kind }: Pick<Interface, 'kind'>): boolean {
  return kind !== undefined && tunnelKinds.includes(kind)
}

export function listGlobalAddresses({ addresses }: Interface): string[] {
  return addresses.flatMap(({ address, scope }) => (scope === 'global' ? address : []))
}

export function hasAddress({ addresses }: Interface, sought: string): boolean {
  return addresses.some(({ address }) => address === sought)
}

/** True if the interface uses ARP or neighbour discovery. */
function hasNeighbours(link: Interface): boolean {
  return !isLoopback(link) && !link.flags.includes('NOARP') && !isTunnel(link)
}

/** True if the address is in one of the networks of the interface. */
export function isInNetwork(address: string, { addresses }: Interface): boolean {
  return addresses.some(interfaceAddress =>
    isInSubnet(address, interfaceAddress.address, interfaceAddress.prefix),
  )
}

/**
 * Returns the interfaces that lead to the directors, if none of them works: those with the address of the real server, or in
 * the network of the VIP if that address is unknown.
 */
export function findDeadLinks(
  vip: string | undefined,
  rip: string | undefined,
  interfaces: readonly Interface[],
): readonly Interface[] {
  const isLink = (link: Interface) =>
    rip === undefined ? vip !== undefined && isInNetwork(vip, link) : hasAddress(link, rip)
  const links = interfaces.filter(link => hasNeighbours(link) && isLink(link))
  return links.some(isRunning) ? [] : links
}

/**
 * Returns the names of the interfaces on which ARP or NDP requests for a VIP may arrive: those in its network or with the
 * address of the real server. Without such an interface: all that have a global address of its family.
 */
export function findDirectorFacingLinks(
  vip: string,
  rips: readonly string[],
  interfaces: readonly Interface[],
): readonly string[] {
  const links = interfaces.filter(link => isRunning(link) && hasNeighbours(link))
  const near = links.filter(link => isInNetwork(vip, link) || rips.some(rip => hasAddress(link, rip)))
  const global = links.filter(link =>
    listGlobalAddresses(link).some(address => familyOf(address) === familyOf(vip)),
  )
  return (near.length > 0 ? near : global).map(({ name }) => name)
}

/**
 * True if this host has the VIP as the active director does: on an interface that clients reach.
 * A real server has it on lo, a dummy interface or a tunnel.
 */
export function isVipOwner(holdings: readonly AddressAssignment[]): boolean {
  return holdings.some(({ interface: own }) => !isLoopback(own) && own.kind !== 'dummy' && !isTunnel(own))
}
