import { familyOf, isInSubnet } from '@lvs/host/addresses'
import { type Interface, isLoopback, isRunning } from '@lvs/host/network'
import type { Probes } from '@lvs/host/probes'
import { smallestIpv6Mtu } from '#shared/kernel/facts.ts'
import { readDisableIpv6 } from '#shared/kernel/gather.ts'
import type { ExpectedInstance, HeldVip } from '../../facts.ts'
import { listIpv6Interfaces } from '../../roles/vip-locations.ts'
import type { Ipv6Loss, MisplacedVip } from '../facts.ts'

/** Finds the interfaces that need IPv6, but have lost it. An interface with IPv6 has at least a link-local address. */
export async function findIpv6Losses(
  instances: readonly ExpectedInstance[],
  interfaces: readonly Interface[],
  probes: Pick<Probes, 'readFile'>,
): Promise<Ipv6Loss[]> {
  const names = new Set(listIpv6Interfaces(instances))
  // VRRP for IPv6 sends its adverts from the link-local address.
  const suspects = interfaces.filter(
    link => names.has(link.name) && isRunning(link) && link.addresses.every(({ scope }) => scope !== 'link'),
  )
  const found = await Promise.all(
    suspects.map(async ({ name, mtu, addresses }): Promise<Ipv6Loss[]> => {
      if (addresses.some(({ family }) => family === 6))
        return !needsLinkLocal(name, instances) ? [] : [{ interface: name, cause: 'link-local', mtu }]
      if (mtu < smallestIpv6Mtu) return [{ interface: name, cause: 'mtu', mtu }]
      const setting = await readDisableIpv6(name, probes)
      return setting.ok && setting.value === 1 ? [{ interface: name, cause: 'disable_ipv6', mtu }] : []
    }),
  )
  return found.flat()
}

/**
 * True if an instance sends its adverts from the link-local address of this interface.
 * With an IPv4 VIP first, the adverts use IPv4. With unicast_src_ip, they come from that address.
 */
function needsLinkLocal(name: string, instances: readonly ExpectedInstance[]): boolean {
  return instances.some(
    ({ vips, interface: own, peers, source }) =>
      own === name && !(peers && source) && vips.every(({ address }) => familyOf(address) === 6),
  )
}

/**
 * Finds IPv6 VIPs on an interface whose networks do not contain them, although those of another one do.
 * For IPv6, the kernel answers neighbour solicitations only on the interface that has the address.
 * For IPv4 it answers ARP on all of them.
 */
export function findMisplacedVips(
  holdings: readonly HeldVip[],
  interfaces: readonly Interface[],
): MisplacedVip[] {
  const contains = ({ addresses }: Interface, vip: string) =>
    addresses.some(
      ({ address, family, prefix, scope }) =>
        family === 6 && scope === 'global' && prefix < 128 && isInSubnet(vip, address, prefix),
    )
  return holdings.flatMap(({ address, interface: name, quiet }) => {
    const place = interfaces.find(link => link.name === name)
    if (quiet || place === undefined || familyOf(address) === 4 || contains(place, address)) return []
    const homes = interfaces.filter(link => isRunning(link) && !isLoopback(link) && contains(link, address))
    const [home] = homes
    // A vmac gets the solicitations of the interface below it. For an ipvlan, that interface is unknown.
    const isOnLink: boolean =
      place.kind === 'ipvlan' || homes.some(home => (home.below ?? home.name) === place.below)
    return home === undefined || isOnLink ? [] : [{ address, interface: place.name, network: home.name }]
  })
}
