/**
 * Saves which VIPs, sockets and ARP settings earlier runs have seen on this host. A host that had them does not rely on firewall
 * rules instead. So if one is gone, the check reports a fault even if it cannot read the rules.
 */

import type { Probes } from '@lvs/host/probes'
import { openStored, storedFiles } from '@lvs/host/state'
import { isFullyRead } from '#shared/firewall/facts.ts'
import type { ForwardedService, LocalServerFacts } from '../facts.ts'

/** The maximum number of saved entries. The oldest ones are dropped. */
const maxEntries: number = 5_000

/** Returns the entries that say: this host has the VIP, a socket for the service, and the ARP settings. */
export function nameEntries({ vip, service }: Pick<ForwardedService, 'vip'> & Partial<ForwardedService>): {
  readonly address: string
  readonly socket: string
  readonly arp: string
} {
  return {
    address: `address ${vip}`,
    socket: `socket ${vip} ${service?.protocol} ${service?.port}`,
    arp: `arp ${vip}`,
  }
}

/** Saves the entries of this run, and returns them with those of earlier runs. A check that reads the rules needs none. */
export async function updateSeenBefore(
  entries: readonly string[],
  { firewall }: Pick<LocalServerFacts, 'firewall'>,
  probes: Probes,
): Promise<ReadonlySet<string>> {
  const namespace = isFullyRead(firewall) ? undefined : await probes.describeFile('/proc/self/ns/net')
  if (!namespace?.ok) return new Set()
  const file = openStored<readonly string[]>(storedFiles.realServer, `${namespace.value.inode}`, probes)
  const earlier: readonly string[] = (await file.load()) ?? []
  const all = new Set([...earlier, ...entries])
  if (all.size > earlier.length) await file.save([...all].slice(-maxEntries))
  return all
}
