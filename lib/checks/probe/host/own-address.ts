import type { Deadline } from '@lvs/plugin'
import { isOfLoopback, parseAddress } from '#core/address.ts'
import { type Holding, holdingsOf, type Interface, isLoopback } from '#parsers/host/interface.ts'
import type { Probes } from '../probes.ts'
import { selectLocal } from './local-addresses.ts'

/** An address of this host: packets to it never leave the host. */
export interface OwnAddress {
  readonly address: string
  /** undefined if only a route leads to it: `ip route add local 192.0.2.0/24 dev lo`. */
  readonly interface: string | undefined
  /** On lo, on a dummy interface or by a route: as a real server has its VIPs. */
  readonly quiet: boolean
  /** The address by which the host itself is known, so it is not a VIP. */
  readonly ordinary: boolean
}

/**
 * Finds those of the addresses that are on this host. Loopback addresses do not count: who asks 127.0.0.1 wants to ask this
 * host.
 * @param asked addresses in canonical form; names are ignored
 */
export async function findOwnAddresses(
  asked: readonly string[],
  probes: Pick<Probes, 'readFile' | 'command' | 'thisHost'>,
  deadline: Deadline,
): Promise<ReadonlyMap<string, OwnAddress>> {
  const addresses = asked.filter(each => parseAddress(each) !== undefined && !isOfLoopback(each))
  const local = await selectLocal(addresses, probes)
  if (local.length === 0) return new Map()
  // Hardly any check needs it.
  const { readInterfaces } = await import('./iproute.ts')
  const interfaces = await readInterfaces(probes, deadline)
  return new Map(interfaces.ok ? local.map(each => [each, describe(each, interfaces.value)]) : [])
}

function describe(address: string, interfaces: readonly Interface[]): OwnAddress {
  const holdings = holdingsOf(address, interfaces)
  const holding = holdings.find(each => !isQuiet(each.interface))
  return {
    address,
    interface: (holding ?? holdings[0])?.interface.name,
    quiet: holding === undefined,
    ordinary: holding !== undefined && isOrdinary(holding, interfaces),
  }
}

function isQuiet(device: Interface): boolean {
  return isLoopback(device) || device.kind === 'dummy'
}

/**
 * An interface has its own address before keepalived adds VIPs, and usually without /32. But clouds give hosts such an
 * address too: by DHCP, or as their only one.
 */
function isOrdinary({ interface: device, address }: Holding, interfaces: readonly Interface[]): boolean {
  const listGlobal = (each: Interface) =>
    each.addresses.filter(({ family, scope }) => family === address.family && scope === 'global')
  if (address.dynamic === true) return true
  if (interfaces.filter(each => !isQuiet(each)).flatMap(listGlobal).length < 2) return true
  if (address.prefix === (address.family === 4 ? 32 : 128)) return false
  // The kernel lists the newest IPv6 address first, but the newest IPv4 address last.
  const oldest = listGlobal(device).at(address.family === 4 ? 0 : -1)
  return oldest?.address === address.address
}

/**
 * The address at which a host check has got its answer, if that looks like a VIP of this host. A host may check itself
 * by its ordinary address.
 */
export async function findAskedVip(
  address: string | undefined,
  probes: Probes,
  deadline: Deadline,
): Promise<OwnAddress | undefined> {
  const [own] = (await findOwnAddresses([address ?? ''], probes, deadline)).values()
  return own?.ordinary ? undefined : own
}
