import { familyOf } from '../../../../core/address.ts'
import { holdingsOf } from '../../../../parsers/host/interface.ts'
import type { Deadline } from '../../../../probe/deadline.ts'
import { readInterfaces } from '../../../../probe/host/iproute.ts'
import { readLocalAddresses } from '../../../../probe/host/local-addresses.ts'
import type { Probes } from '../../../../probe/probes.ts'
import type { Holding } from '../../facts.ts'

/** IPv4 VIPs that are on an interface, although the kernel does not accept packets for them. */
export async function findUnrouted(
  vips: readonly Holding[],
  probes: Probes,
  deadline: Deadline,
): Promise<Holding[]> {
  const four = vips.filter(({ address }) => familyOf(address) === 4)
  const local = four.length === 0 ? undefined : await readLocalAddresses('/proc/net', probes)
  const missing = local?.ok ? four.filter(({ address }) => !local.value.includes(address)) : []
  // They may just have moved to the other director.
  const now = missing.length === 0 ? undefined : await readInterfaces(probes, deadline)
  return now?.ok ? missing.filter(({ address }) => holdingsOf(address, now.value).length > 0) : []
}
