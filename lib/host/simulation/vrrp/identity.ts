import type { DescribedInstance } from '#keepalived-conf/configuration.ts'
import { traitsOf } from './traits.ts'

/**
 * Returns the key by which keepalived recognizes an instance at a reload, as in vrrp_exist().
 * An instance keeps its role if its key stays the same. Its name does not count.
 */
export function identifyInstance(instance: DescribedInstance, version: string): string {
  const { routerId, interface: device, unicastPeers, unicastSource, useVmac, multicastGroup } = instance
  const group = traitsOf(version).identifiesByGroup ? multicastGroup : ''
  const path = unicastPeers.length > 0 ? ['unicast', unicastSource?.value] : ['multicast', useVmac, group]
  return [routerId?.value, familyOf(instance), device?.value, ...path].join(' ')
}

/** Returns the address family of an instance's adverts. */
export function familyOf({ vips, unicastSource, unicastPeers, multicastGroup }: DescribedInstance): 4 | 6 {
  const advertised = vips.find(({ excluded }) => !excluded)?.address
  const address = advertised ?? unicastSource?.value ?? unicastPeers[0]?.value ?? multicastGroup
  return address?.includes(':') ? 6 : 4
}
