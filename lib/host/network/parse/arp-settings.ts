/** A kernel setting with a value for all interfaces and one for each interface: the larger one counts. */
export interface InterfaceSetting {
  readonly all: number
  readonly own: number
}

/** The settings that decide how an interface uses ARP. Plain JSON. */
export interface ArpSettings {
  readonly interface: string
  readonly ignore: InterfaceSetting
  readonly announce: InterfaceSetting
}

/** Returns the value that the kernel uses: the larger of that for all interfaces and that of this one. */
export function effectiveSetting({ all, own }: InterfaceSetting): number {
  return Math.max(all, own)
}

/** Where a local address is, seen from an interface that receives an ARP request for it. */
export interface AddressLocation {
  /** The address is on the receiving interface itself. */
  readonly onInterface: boolean
  /** Scope of the address; undefined if no interface has it, and only a local route covers it. */
  readonly scope: string | undefined
}

/**
 * True if the kernel answers an ARP request for a local address. See arp_ignore() in its net/ipv4/arp.c: with 1 and 2 not
 * for addresses on other interfaces, with 3 not for addresses with the scope host, with 8 never.
 * Other values have no effect.
 */
export function answersArp(ignore: number, { onInterface, scope }: AddressLocation): boolean {
  if (ignore === 1 || ignore === 2) return onInterface
  if (ignore === 3) return scope !== undefined && scope !== 'host'
  return ignore !== 8
}

/** The name of a setting for sysctl(8), which expects a slash for each dot in the name of an interface. */
export function sysctlName(family: 4 | 6, name: string, setting: string): string {
  return `net.ipv${family}.conf.${name.replaceAll('.', '/')}.${setting}`
}
