import { uniq } from 'es-toolkit/array'
import { networkOf } from '#addresses/subnet.ts'
import { readVirtualMac } from '../arp/mac.ts'

/** A network interface with its addresses, as `ip -j -d address show` describes it. Plain JSON. */
export interface Interface {
  readonly name: string
  readonly index: number
  /** As ip(8) spells them: `UP`, `LOWER_UP`, `NO-CARRIER`, `NOARP`, `LOOPBACK`, `BROADCAST`, `POINTOPOINT`. */
  readonly flags: readonly string[]
  readonly mtu: number
  /** RFC 2863: `UP`, `DOWN`, `LOWERLAYERDOWN`, `UNKNOWN` (for interfaces such as lo). */
  readonly operstate: string
  /** Lower case with colons; undefined for tunnels. */
  readonly mac: string | undefined
  /** `veth`, `bridge`, `vlan`, `macvlan`, `ipip`…; undefined for hardware and lo. */
  readonly kind: string | undefined
  /** The interface below a macvlan, such as eth0 below a vmac of keepalived. */
  readonly below?: string
  /** If set, this IPv6 tunnel decapsulates only packets of this family. */
  readonly carries?: 4 | 6
  /** Which packets a tunnel accepts, if it does not accept all. */
  readonly limits?: TunnelLimits
  /** The VRF that the interface belongs to. */
  readonly vrf?: string
  readonly bonded?: BondedLink
  readonly addresses: readonly InterfaceAddress[]
}

export interface TunnelLimits {
  /** The destination of the outer header. */
  readonly local?: string
  /** The source of the outer header. */
  readonly remote?: string
  /** GRE: each packet must have a checksum. Otherwise none may have one. */
  readonly needsChecksum?: true
  /** GRE: each packet must have a key or a sequence number. IPVS sends neither. */
  readonly needsKey?: true
}

/** The state of an interface as a member of a bond. */
export interface BondedLink {
  readonly name: string
  readonly bond: string
  readonly isDown: boolean
  /** How often it has gone down since it joined the bond. */
  readonly failures: number
}

export interface InterfaceAddress {
  readonly family: 4 | 6
  /** Canonical text, without a zone. */
  readonly address: string
  readonly prefix: number
  /** `global`, `link`, `host`, `site`. */
  readonly scope: string
  /** IPv4 only: `eth0:vip`. */
  readonly label: string | undefined
  /** IPv6: duplicate address detection has not finished (`tentative`), or found another host (`dadfailed`). */
  readonly tentative: boolean
  readonly dadFailed: boolean
  /** The address comes from DHCP or a router. */
  readonly dynamic?: true
}

/** An address and the interface that has it. */
export interface AddressAssignment {
  readonly interface: Interface
  readonly address: InterfaceAddress
}

/** All interfaces that have the address, whatever its prefix length. */
export function findAddressAssignments(
  address: string,
  interfaces: readonly Interface[],
): AddressAssignment[] {
  return interfaces.flatMap(link =>
    link.addresses.filter(held => held.address === address).map(held => ({ interface: link, address: held })),
  )
}

/** True if packets can pass: the interface and everything below it is up. */
export function isRunning({ flags, operstate }: Pick<Interface, 'flags' | 'operstate'>): boolean {
  if (!flags.includes('UP') || flags.includes('NO-CARRIER')) return false
  return !['DOWN', 'LOWERLAYERDOWN', 'NOTPRESENT', 'DORMANT'].includes(operstate)
}

/** True for lo. */
export function isLoopback({ flags }: Pick<Interface, 'flags'>): boolean {
  return flags.includes('LOOPBACK')
}

/** Returns the VIPs outside all networks in which this host has an address of its own. */
export function selectRouted(vips: readonly string[], interfaces: readonly Interface[]): string[] {
  const moving = new Set(vips)
  const own = interfaces.flatMap(({ addresses }) => addresses.filter(({ address }) => !moving.has(address)))
  const networks = new Set(own.map(({ address, prefix }) => networkOf(address, prefix)))
  const prefixes = uniq(own.map(({ prefix }) => prefix))
  return vips.filter(
    vip => !vip.startsWith('fe80:') && !prefixes.some(prefix => networks.has(networkOf(vip, prefix))),
  )
}

const loopbackMac = '00:00:00:00:00:00'

/**
 * Returns the MACs of this host without virtual MACs.
 * Those belong to the MASTER, although each director has an interface for them.
 */
export function ownMacsOf(interfaces: readonly Interface[]): string[] {
  const macs = interfaces.flatMap(({ mac }) => mac ?? [])
  return uniq(macs.filter(mac => mac !== loopbackMac && readVirtualMac(mac) === undefined))
}

/** Returns the members of all bonds that are still running. Other findings report a bond that is down. */
export function listBonded(interfaces: readonly Interface[]): BondedLink[] {
  const working = new Set(interfaces.flatMap(link => (isRunning(link) ? link.name : [])))
  return interfaces.flatMap(({ bonded }) => (bonded !== undefined && working.has(bonded.bond) ? bonded : []))
}
