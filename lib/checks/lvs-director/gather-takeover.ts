/** Tracks whether a notify script fills the IPVS table of this director, sets its firewall marks, and removes its redirects. */

import { type Probes, valueIfOk } from '@lvs/host/probes'
import { nameScript } from '#core/phrase.ts'
import { firewallIfRead } from '#shared/firewall/facts.ts'
import { findBlockedPackets } from '#shared/firewall/packet-to-follow.ts'
import { type TakeoverPart, trackTakeover } from '#shared/takeover/gather.ts'
import type { LocalDirectorFacts } from './facts.ts'
import { listJourneys } from './firewall/packets-to-follow.ts'
import { locateVips, roleOf } from './roles/vip-locations.ts'
import { countServers } from './sentences.ts'

/**
 * Saves for later runs whether each of these parts works in the present role. On a standby, it returns what the runs have seen of
 * each part, so that the judges accept a missing part that the script sets up at a failover.
 */
export async function gatherTakeover(
  facts: LocalDirectorFacts,
  probes: Probes,
): Promise<LocalDirectorFacts['takeover']> {
  const { expected, network, ipvs, packetFilter, now } = facts
  const running = valueIfOk(facts.keepalived)?.running
  if (!expected.ok || !network.ok || running === undefined) return
  const { instances, includesNull } = expected.value
  const hasServers: boolean = countServers(expected.value) > 0
  // A standby may include a link to /dev/null in place of its virtual servers, until the script changes the link.
  if (!hasServers && !includesNull) return
  const by: string | undefined = nameScript(instances)
  if (by === undefined) return
  const isStandby: boolean = instances.every(
    instance => roleOf(locateVips(instance, network.value.holdings)) === 'BACKUP',
  )
  const ofThisKeepalived = { by, isStandby, keepalived: running.parent }
  const parts: TakeoverPart[] = []
  if (!hasServers) parts.push({ ...ofThisKeepalived, name: 'table', works: false })
  else if (ipvs?.ok) parts.push({ ...ofThisKeepalived, name: 'table', works: ipvs.value.services > 0 })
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
    const { marks = [] } = packetFilter
    if (marks.length > 0)
      parts.push({ ...ofThisKeepalived, name: 'marks', works: marks.every(({ isSet }) => isSet) })
  }
  const evidence = await trackTakeover(`director ${facts.config}`, parts, now, probes)
  return isStandby ? evidence : undefined
}
