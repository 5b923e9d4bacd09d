import type { Deadline } from '../../../../probe/deadline.ts'
import type { Probes } from '../../../../probe/probes.ts'
import type { ExpectedFacts, NetworkFacts } from '../../facts.ts'
import type { LogFacts } from '../../log/facts.ts'
import type { VipElsewhere } from '../facts.ts'
import { failedScriptsOf, findOtherVips } from '../vip-locations.ts'

/** If many instances track the same script, a few of them show what happened. */
const limit = 8
/** The kernel looks for a neighbour for three seconds before ping reports that the host is unreachable. */
const patience = 4

/**
 * Asks who answers for the VIPs of instances whose tracked scripts fail, one VIP of each, and for all VIPs of instances whose
 * MASTER has other VIPs. A VIP on this host, also one on lo, always answers itself, so it is not asked.
 */
export async function findElsewhere(
  { instances }: Pick<ExpectedFacts, 'instances'>,
  { holdings }: NetworkFacts,
  log: LogFacts,
  probes: Probes,
  deadline: Deadline,
): Promise<VipElsewhere[]> {
  const vips = instances.flatMap(instance => {
    const isHere = instance.vips.some(({ address }) => holdings.some(holding => holding.address === address))
    if (isHere) return []
    // A link-local address also needs an interface.
    const asked = instance.vips.flatMap(({ address }) => (address.startsWith('fe80:') ? [] : [address]))
    if (findOtherVips(instance, log) !== undefined) return asked
    return failedScriptsOf(instance, log).length > 0 ? asked.slice(0, 1) : []
  })
  return Promise.all(vips.slice(0, limit).map(address => askFor(address, probes, deadline)))
}

async function askFor(address: string, probes: Probes, deadline: Deadline): Promise<VipElsewhere> {
  const request = { target: address, packets: 1, interval: 1, seconds: patience, size: 56 }
  const ping = await probes.ping(request, deadline)
  if (!ping.ok) return { address, answeredBy: 'unknown' }
  if (ping.value.received > 0) return { address, answeredBy: 'another host' }
  // A packet filter on the director that has the VIP may report the same, but from the VIP itself.
  const isMissing = ping.value.notices.some(
    ({ from, text }) =>
      from !== address && /^Destination (?:Host Unreachable|unreachable: Address unreachable)/.test(text),
  )
  return { address, answeredBy: isMissing ? 'nobody' : 'unknown' }
}
