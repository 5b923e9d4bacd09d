/**
 * Finds the instances whose vmac would send an IGMP report when it rejoins the VRRP group at a reload.
 * keepalived adds a firewall rule that stops these reports, but only at its start.
 */

import type { LocalDirectorFacts } from '@lvs/checks/facts'
import { familyOf } from '@lvs/host/addresses'
import { namesOf } from '@lvs/host/data'
import { betweenDirectors, mayStop, outboundHooks } from '@lvs/host/firewall'

const report = {
  ...betweenDirectors,
  family: 4,
  protocol: 'igmp',
  address: '224.0.0.22',
  place: 'multicast',
} as const

/** Returns the instances whose IGMP reports certainly pass the firewall, or undefined if a part of the firewall is unknown. */
export function listIgmpSenders({ expected, packetFilter }: LocalDirectorFacts): string[] | undefined {
  const { firewall = 'not asked' } = packetFilter ?? {}
  if (!expected.ok) return undefined
  const sending = expected.value.instances.filter(
    ({ usesVmacForAdverts, group = '' }) => usesVmacForAdverts && familyOf(group) === 4,
  )
  if (sending.length === 0) return []
  if (firewall === 'not asked' || !firewall.ok || firewall.value.gap !== undefined) return undefined
  const senders = sending.filter(
    ({ ownInterface = '' }) =>
      !mayStop(firewall.value.ruleset, outboundHooks, { ...report, out: [ownInterface] }),
  )
  return namesOf(senders)
}
