/** Tracks whether a notify script fills the IPVS table of this director, and removes the redirects of its firewall. */

import { nameScript } from '#parsers/keepalived/notify.ts'
import { valueIfOk } from '#probe/outcome.ts'
import type { Probes } from '#probe/probes.ts'
import { firewallIfRead } from '#shared/firewall/facts.ts'
import { findBlockedPackets } from '#shared/firewall/packet-to-follow.ts'
import { type TakeoverPart, trackTakeover } from '#shared/takeover/gather.ts'
import type { LocalFacts } from './facts.ts'
import { listJourneys } from './firewall/packets-to-follow.ts'
import { locateVips, roleOf } from './roles/vip-locations.ts'
import { countServers } from './sentences.ts'

export async function gatherTakeover(facts: LocalFacts, probes: Probes): Promise<LocalFacts['takeover']> {
  const { expected, network, ipvs, packetFilter, now } = facts
  const running = valueIfOk(facts.keepalived)?.running
  if (!expected.ok || !network.ok || running === undefined || countServers(expected.value) === 0) return
  const { instances } = expected.value
  const by: string | undefined = nameScript(instances)
  if (by === undefined) return
  const isStandby: boolean = instances.every(
    instance => roleOf(locateVips(instance, network.value.holdings)) === 'BACKUP',
  )
  const parts: TakeoverPart[] = []
  if (ipvs?.ok)
    parts.push({ name: 'table', by, isStandby, works: ipvs.value.services > 0, keepalived: running.parent })
  const ruleset = packetFilter && firewallIfRead(packetFilter.firewall)?.ruleset
  if (packetFilter && ruleset) {
    const blocked = findBlockedPackets(ruleset, listJourneys(packetFilter, instances), ({ service }) =>
      JSON.stringify(service),
    )
    // A standby that is also a real server may lose its redirect. The repair must not count as a new fault.
    parts.push({
      name: 'firewall',
      by,
      isStandby,
      works: blocked.every(({ stop }) => stop.how !== 'redirected'),
    })
  }
  const evidence = await trackTakeover(`director ${facts.config}`, parts, now, probes)
  return isStandby ? evidence : undefined
}
