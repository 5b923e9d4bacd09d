import { type Interface, isRunning } from '../../../../parsers/host/interface.ts'
import { readSysctl } from '../../../../probe/host/sysctl.ts'
import type { Probes } from '../../../../probe/probes.ts'
import type { ExpectedInstance, Ipv6Loss } from '../../facts.ts'

/** RFC 8200. The kernel removes IPv6 from an interface whose MTU is smaller. */
const smallestMtu = 1280

/** An interface with IPv6 has at least a link-local address. */
export async function findIpv6Losses(
  instances: readonly ExpectedInstance[],
  interfaces: readonly Interface[],
  probes: Pick<Probes, 'readFile'>,
): Promise<Ipv6Loss[]> {
  const names = new Set(
    instances.flatMap(({ vips, interface: own }) =>
      vips.flatMap(({ address, device = own }) => (address.includes(':') ? (device ?? []) : [])),
    ),
  )
  // VRRP for IPv6 sends its adverts from the link-local address.
  const suspects = interfaces.filter(
    each => names.has(each.name) && isRunning(each) && each.addresses.every(({ scope }) => scope !== 'link'),
  )
  const found = await Promise.all(
    suspects.map(async ({ name, mtu, addresses }): Promise<Ipv6Loss[]> => {
      if (addresses.some(({ family }) => family === 6))
        return !needsLinkLocal(name, instances) ? [] : [{ interface: name, cause: 'link-local', mtu }]
      if (mtu < smallestMtu) return [{ interface: name, cause: 'mtu', mtu }]
      const setting = await readSysctl(['net', 'ipv6', 'conf', name, 'disable_ipv6'], probes)
      return setting.ok && setting.value === 1 ? [{ interface: name, cause: 'disable_ipv6', mtu }] : []
    }),
  )
  return found.flat()
}

/** With an IPv4 VIP first, the adverts use IPv4. */
function needsLinkLocal(name: string, instances: readonly ExpectedInstance[]): boolean {
  return instances.some(
    ({ vips, interface: own }) => own === name && vips.every(({ address }) => address.includes(':')),
  )
}
