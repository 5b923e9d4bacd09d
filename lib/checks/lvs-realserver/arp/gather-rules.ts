import { readTextFile } from '@lvs/host/files'
import { type ArpRule, parseArptables, runFirewallProgram } from '@lvs/host/firewall'
import { noteGap, type Outcome, type Probes, success } from '@lvs/host/probes'
import { readModules } from '@lvs/host/system'
import type { Deadline } from '@lvs/plugin'
import { explainUnread, type FirewallFacts, firewallIfRead } from '#shared/firewall/facts.ts'
import type { ArpFilter } from '../facts.ts'

/**
 * Reads the firewall rules for ARP (arptables, nft), which can replace arp_ignore and arp_announce.
 * If this user may not read them, the kernel modules show whether such rules are `likely` or only `possible`.
 */
export async function gatherArpRules(
  firewall: FirewallFacts,
  probes: Probes,
  deadline: Deadline,
): Promise<ArpFilter> {
  const [modules, names] = await Promise.all([
    readModules(probes),
    readTextFile('/proc/net/arp_tables_names', 4_096, probes),
  ])
  // Only root may read the names, but the file is missing from a kernel without the module.
  const mayHaveLegacy = names.ok ? names.value !== '' : names.kind !== 'missing'
  const mayHaveNft = modules === undefined || (modules.get('nf_tables') ?? 0) > 0
  const reading = firewallIfRead(firewall)
  const hasNft = reading?.asked.some(each => each.startsWith('nft ')) === true
  const answers = await Promise.all(
    [
      ...(mayHaveLegacy ? [['arptables-legacy', 'arptables']] : []),
      ...(mayHaveNft && !hasNft ? [['arptables-nft']] : []),
    ].map(programs => (reading ? askArptables(programs, probes, deadline) : explainUnread(firewall))),
  )
  const rules = [...(reading?.arpRules ?? []), ...answers.flatMap(answer => (answer.ok ? answer.value : []))]
  const problem = answers.find(answer => !answer.ok)
  if (problem === undefined) return { rules }
  noteGap('the rules for ARP', problem, probes)
  // `modules` has the use count of each module. arptable_filter stays in use after its last rule is gone, but arpt_mangle does
  // not.
  const isLikely = (modules?.get('arpt_mangle') ?? Number(modules?.has('arptable_filter') === true)) > 0
  return { rules, unread: isLikely ? 'likely' : 'possible' }
}

/** Reads the rules with the first of these programs that is installed. Without any, nobody has made such rules. */
async function askArptables(
  programs: readonly string[],
  probes: Probes,
  deadline: Deadline,
): Promise<Outcome<readonly ArpRule[]>> {
  for (const program of programs) {
    const read = await runFirewallProgram([program, '-L', '-n'], parseArptables, probes, deadline)
    if (read.ok || read.kind !== 'missing') return read
  }
  return success([])
}
