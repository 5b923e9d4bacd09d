/** What decides whether the kernel removes several VIPs together. */

import { familyOf, networkOf } from '@lvs/checks/core'
import type { LocalDirectorFacts as LocalFacts } from '@lvs/checks/facts'
import type { Probes } from '@lvs/checks/probe'
import { readSetting } from '@lvs/checks/probe'
import type { Link } from '@lvs/checks/simulation'
import { undefinedIfEmpty } from '#core/lists.ts'

const max = { links: 100, addresses: 200 }

/** The interfaces with IPv4 VIPs that have a subnet. No check needs them, so a failure only leaves them unknown. */
export async function describeLinks(
  { expected, network }: LocalFacts,
  probes: Probes,
): Promise<Link[] | undefined> {
  if (!expected.ok || !network.ok) return undefined
  const hasSubnet = ({ address, prefix = 32 }: { address: string; prefix?: number | undefined }) =>
    familyOf(address) === 4 && prefix < 32
  const used = new Set(
    expected.value.instances.flatMap(each =>
      each.vips.filter(hasSubnet).map(vip => vip.device ?? each.interface),
    ),
  )
  const held = Map.groupBy(network.value.holdings.filter(hasSubnet), each => each.interface)
  const links: Link[] = []
  for (const { name: device, addresses: own } of network.value.interfaces) {
    if (own === undefined || !used.has(device)) continue
    // The kernel lists the primary address of a subnet before the others.
    const firsts = Map.groupBy(held.get(device) ?? [], ({ address, prefix = 32 }) =>
      networkOf(address, prefix),
    )
    const addresses = [...own.filter(hasSubnet), ...firsts.values().flatMap(same => same.slice(0, 1))]
    if (addresses.length > max.addresses || links.length === max.links) continue
    const setting = await readSetting(device, 'promote_secondaries', { readFile: probes.readFile })
    links.push({
      device,
      addresses: addresses.map(({ address, prefix = 32 }) => [address, prefix]),
      promotes: setting.ok ? setting.value.all + setting.value.own > 0 : undefined,
    })
  }
  return undefinedIfEmpty(links)
}
