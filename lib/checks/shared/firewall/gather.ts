import { limits } from '@lvs/host/data'
import { firewallGap, fix } from '@lvs/host/findings'
import type { FirewallSnapshot } from '@lvs/host/firewall'
import { failure, type GapRecorder, noteGap, type Probes } from '@lvs/host/probes'
import { hasNetAdmin } from '@lvs/host/system'
import type { Deadline } from '@lvs/plugin'
import { formatCount } from '@lvs/plugin/text'
import { type FirewallFacts, notAsked } from './facts.ts'
import { isTooLong, listPackets, type PacketToTrace } from './packet-to-follow.ts'

/**
 * True if the check should try to read the firewall: with --firewall (`isWanted`), or with the permission to do so.
 * Otherwise it records a gap, which the result shows as "not checked". Without the permission, sudo would log each run.
 */
export async function mayReadFirewall(isWanted: boolean, probes: Probes): Promise<boolean> {
  if (isWanted || (await probes.hasSudoRules?.()) || (await hasNetAdmin(probes))) return true
  // If the privileged helper has failed, the right advice is to repair it.
  const isLost: boolean = probes.whyNoHelper !== undefined && probes.whyNoHelper.kind !== 'denied'
  noteGap(firewallGap('the firewall'), isLost ? { ...notAsked, hint: [] } : notAsked, probes)
  return false
}

/** Reads the firewall, and records what could not be read. `usesIpv6` says whether the check may trace an IPv6 packet. */
export async function readFirewallState(
  isWanted: boolean,
  usesIpv6: boolean,
  probes: Probes,
  deadline: Deadline,
): Promise<FirewallFacts> {
  const { readFirewall } = await import('@lvs/host/firewall')
  const firewall = await readFirewall(probes, deadline, usesIpv6)
  probes.noteFirewall?.(firewall)
  const problem = firewall.ok ? firewall.value.gap : firewall
  // With --firewall, a rule reports it.
  if (problem !== undefined && !isWanted)
    noteGap(firewallGap(`${firewall.ok ? 'a part of ' : ''}the firewall`), problem, probes)
  return firewall
}

export async function gatherFirewall(
  isWanted: boolean,
  probes: Probes,
  deadline: Deadline,
  usesIpv6 = true,
): Promise<FirewallFacts> {
  return (await mayReadFirewall(isWanted, probes))
    ? readFirewallState(isWanted, usesIpv6, probes, deadline)
    : 'not asked'
}

/** Keeps only the rules that may matter for these packets, because a firewall may have thousands. */
export async function trimFirewall(
  reading: FirewallSnapshot,
  journeys: readonly PacketToTrace[],
  probes: GapRecorder,
): Promise<FirewallSnapshot> {
  const { trimRuleset } = await import('@lvs/host/firewall')
  const ruleset = trimRuleset(reading.ruleset, listPackets(journeys))
  if (isTooLong(ruleset, journeys)) {
    const text = `a packet meets more than the limit of ${formatCount(limits.metRules)} rules`
    const hint = [fix('Replace long lists of rules with sets')]
    noteGap(firewallGap('a part of the firewall'), failure('malformed', text, hint), probes)
  }
  return addDoubt({ ...reading, ruleset }, journeys, probes)
}

/**
 * Adds the reason if the check cannot decide whether a packet passes.
 * A rule that the check does not understand must not result in a plain OK.
 */
export async function addDoubt(
  reading: FirewallSnapshot,
  journeys: readonly PacketToTrace[],
  probes: GapRecorder,
): Promise<FirewallSnapshot> {
  const doubt = (await import('./undecidable-rules.ts')).noteUndecidableRule(
    reading.ruleset,
    journeys,
    probes,
  )
  return doubt === undefined ? reading : { ...reading, doubt }
}
