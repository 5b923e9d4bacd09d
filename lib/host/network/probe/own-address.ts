/** Finds out whether a checked address is on this host itself, so that a test request never leaves the host. */

import type { Deadline } from '@lvs/plugin'
import { isLoopbackAddress, parseAddress } from '#addresses/address.ts'
import type { Probes } from '#probes/probes.ts'
import {
  type AddressAssignment,
  findAddressAssignments,
  type Interface,
  isLoopback,
} from '../parse/interface.ts'
import { selectLocal } from './local-addresses.ts'

/** An address of this host: packets to it never leave the host. */
export interface OwnAddress {
  readonly address: string
  /** undefined if only a route leads to it: `ip route add local 192.0.2.0/24 dev lo`. */
  readonly interface: string | undefined
  /** True if the address is on lo, on a dummy interface or in a local route, as the VIPs of a real server are. */
  readonly quiet: boolean
  /** True if the host itself is known by this address, so that it is not a VIP. */
  readonly ordinary: boolean
}

/**
 * Finds those of the addresses that are on this host.
 * Loopback addresses do not count: whoever checks 127.0.0.1 means this host.
 * `asked` must be in canonical form; names are ignored.
 */
export async function findOwnAddresses(
  asked: readonly string[],
  probes: Pick<Probes, 'readFile' | 'command' | 'thisHost'>,
  deadline: Deadline,
): Promise<ReadonlyMap<string, OwnAddress>> {
  const addresses = asked.filter(each => parseAddress(each) !== undefined && !isLoopbackAddress(each))
  const local = await selectLocal(addresses, probes)
  if (local.length === 0) return new Map()
  // The module is loaded late, because few checks get this far.
  const { readInterfaces } = await import('./iproute.ts')
  const interfaces = await readInterfaces(probes, deadline)
  return new Map(interfaces.ok ? local.map(each => [each, describe(each, interfaces.value)]) : [])
}

function describe(address: string, interfaces: readonly Interface[]): OwnAddress {
  const holdings = findAddressAssignments(address, interfaces)
  const holding = holdings.find(holding => !isQuiet(holding.interface))
  return {
    address,
    interface: (holding ?? holdings[0])?.interface.name,
    quiet: holding === undefined,
    ordinary: holding !== undefined && isPrimaryAddress(holding, interfaces),
  }
}

function isQuiet(device: Interface): boolean {
  return isLoopback(device) || device.kind === 'dummy'
}

/**
 * True if the address is the host's own, not a VIP.
 * An interface has its own address before keepalived adds VIPs, and usually without /32.
 * But clouds give hosts a /32 too: by DHCP, or as their only address.
 */
function isPrimaryAddress(
  { interface: device, address }: AddressAssignment,
  interfaces: readonly Interface[],
): boolean {
  const listGlobal = (link: Interface) =>
    link.addresses.filter(({ family, scope }) => family === address.family && scope === 'global')
  if (address.dynamic === true) return true
  if (interfaces.filter(link => !isQuiet(link)).flatMap(listGlobal).length < 2) return true
  if (address.prefix === (address.family === 4 ? 32 : 128)) return false
  // The kernel lists the newest IPv6 address first, but the newest IPv4 address last.
  const oldest = listGlobal(device).at(address.family === 4 ? 0 : -1)
  return oldest?.address === address.address
}

/**
 * Returns the address at which a host check has got its response, if that looks like a VIP of this host.
 * A host may check itself by its own primary address.
 */
export async function findCheckedLocalVip(
  address: string | undefined,
  probes: Probes,
  deadline: Deadline,
): Promise<OwnAddress | undefined> {
  const [own] = (await findOwnAddresses([address ?? ''], probes, deadline)).values()
  return own?.ordinary ? undefined : own
}
