import { familyOf } from '../../../../core/address.ts'
import { type Interface, isRunning } from '../../../../parsers/host/interface.ts'
import type { Probes } from '../../../../probe/probes.ts'
import { readDisableIpv6 } from '../../../kernel/gather.ts'
import { smallestIpv6Mtu } from '../../../kernel/limits.ts'
import type { ExpectedInstance } from '../../facts.ts'
import type { Ipv6Loss } from '../facts.ts'

/** An interface with IPv6 has at least a link-local address. */
export async function findIpv6Losses(
  instances: readonly ExpectedInstance[],
  interfaces: readonly Interface[],
  probes: Pick<Probes, 'readFile'>,
): Promise<Ipv6Loss[]> {
  const names = new Set(
    instances.flatMap(({ vips, interface: own }) =>
      vips.flatMap(({ address, device = own }) => (familyOf(address) === 6 ? (device ?? []) : [])),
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
      if (mtu < smallestIpv6Mtu) return [{ interface: name, cause: 'mtu', mtu }]
      const setting = await readDisableIpv6(name, probes)
      return setting.ok && setting.value === 1 ? [{ interface: name, cause: 'disable_ipv6', mtu }] : []
    }),
  )
  return found.flat()
}

/** With an IPv4 VIP first, the adverts use IPv4. */
function needsLinkLocal(name: string, instances: readonly ExpectedInstance[]): boolean {
  return instances.some(
    ({ vips, interface: own }) => own === name && vips.every(({ address }) => familyOf(address) === 6),
  )
}
