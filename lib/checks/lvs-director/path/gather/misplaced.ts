import { familyOf } from '../../../../core/address.ts'
import { isInSubnet } from '../../../../core/subnet.ts'
import { type Interface, isLoopback, isRunning } from '../../../../parsers/host/interface.ts'
import type { Holding } from '../../facts.ts'
import type { MisplacedVip } from '../facts.ts'

/**
 * IPv6 VIPs on an interface whose networks do not contain them, although those of another one do. For IPv6, the kernel answers
 * neighbour solicitations only on the interface that has the address. For IPv4 it answers ARP on all of them.
 */
export function findMisplacedVips(
  holdings: readonly Holding[],
  interfaces: readonly Interface[],
): MisplacedVip[] {
  const contains = ({ addresses }: Interface, vip: string) =>
    addresses.some(
      ({ address, family, prefix, scope }) =>
        family === 6 && scope === 'global' && prefix < 128 && isInSubnet(vip, address, prefix),
    )
  return holdings.flatMap(({ address, interface: name, quiet }) => {
    const place = interfaces.find(each => each.name === name)
    if (quiet || place === undefined || familyOf(address) === 4 || contains(place, address)) return []
    const home = interfaces.find(each => isRunning(each) && !isLoopback(each) && contains(each, address))
    return home === undefined ? [] : [{ address, interface: place.name, network: home.name }]
  })
}
