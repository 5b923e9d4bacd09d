import type { Deadline } from '@lvs/plugin'
import { joinWords, quote } from '@lvs/plugin/text'
import { dropUnread, hasQueues, parseQueues } from '#parsers/firewall/queues.ts'
import type { Ruleset } from '#parsers/firewall/ruleset.ts'
import { type Failure, failure, type Outcome, success, valueIfOk } from '../outcome.ts'
import { type FirewallProbes, inspectOutput } from './filter-program.ts'
import type { FirewallReading } from './firewall-reading.ts'
import { adviseInstall } from './install-command.ts'
import { readIpsecPolicies } from './ipsec.ts'
import { readIptables, type Save, tableOf } from './iptables.ts'
import { readModules } from './modules.ts'
import { completeNft, type Listing, listNft } from './nft.ts'
import { readTextFile } from './text-file.ts'
import { readTcFilters } from './traffic-control.ts'

/**
 * All rules, from nft, iptables, tc and IPsec. A program runs only if the kernel already has its tables, because root would load the
 * kernel modules with it. If a permission is missing, the hint grants it.
 * @param usesIpv6 false saves the search for legacy rules of IPv6, which costs a call of sudo
 */
export async function readFirewall(
  probes: FirewallProbes,
  deadline: Deadline,
  usesIpv6 = true,
): Promise<Outcome<FirewallReading>> {
  const nft = (await mayHaveNftables(probes)) ? await listNft(probes, deadline) : undefined
  if (nft?.ok === false && nft.kind !== 'missing') return nft
  const listed = valueIfOk(nft)
  const saves: Save[] = []
  const gaps: Failure[] = []
  /** The chains of nftables that iptables-save shows completely: `ip filter INPUT`. */
  const shown = new Set<string>()
  for (const family of [4, 6] as const) {
    const prefix = family === 4 ? 'ip' : 'ip6'
    // Many hosts have iptables for nftables, but not nft.
    const needsNft = nft?.ok === false || listed?.foreign.some(each => each.startsWith(`${prefix} `)) === true
    if (family === 6 && !usesIpv6 && !needsNft) continue
    const read = await readIptables(family, needsNft, probes, deadline)
    if (!read.ok) return read
    saves.push(...read.value.saves)
    gaps.push(...read.value.gaps)
    for (const { variant, ruleset } of read.value.saves)
      for (const chain of variant === 'nft' ? ruleset : [])
        shown.add(`${prefix} ${tableOf(chain)} ${chain.name}`)
  }
  const completed = listed && (await completeNft(listed, shown, probes, deadline))
  if (completed?.ok === false) return completed
  const listings = completed?.value ?? []
  const gap = gaps[0] ?? (nft && (await findNftGap(listings, saves, shown, probes)))
  const others = await Promise.all([readTcFilters(probes, deadline), readIpsecPolicies(probes, deadline)])
  const own = listings.flatMap(({ readRuleset }) => readRuleset(shown))
  const complete = [...own, ...saves.flatMap(({ ruleset }) => ruleset), ...others.flat()]
  const arpRules = listings.flatMap(each => each.arpRules)
  return success({
    asked: [...listings, ...saves].map(({ command }) => command),
    ruleset: await judgeQueues(complete, probes),
    ...(arpRules.length > 0 && { arpRules }),
    ...(gap && { gap }),
  })
}

/** Rules of nftables that no program has shown completely. */
async function findNftGap(
  listings: readonly Listing[],
  saves: readonly Save[],
  shown: ReadonlySet<string>,
  probes: FirewallProbes,
): Promise<Failure | undefined> {
  const ofNft = saves.filter(({ variant }) => variant === 'nft')
  if (listings.length === 0) {
    if (ofNft.length > 0 && !ofNft.some(({ hasSkipped }) => hasSkipped)) return undefined
    const hint = await adviseInstall('nft', probes)
    return failure('missing', 'the kernel may have rules of nftables, but nft is not installed', hint)
  }
  // Single chains may come and go between the two programs.
  const lost = listings
    .flatMap(({ opaque }) => opaque)
    .filter(table => !shown.values().some(chain => chain.startsWith(`${table} `)))
  if (lost.length === 0) return undefined
  const [save] = ofNft
  const text = `nft cannot show the rules of iptables in ${joinWords(lost.map(each => quote(each)))}`
  return save === undefined
    ? failure(
        'missing',
        `${text}, and iptables-save is not installed`,
        await adviseInstall('iptables', probes),
      )
    : failure('malformed', `${text}, and ${save.command} does not show them`, inspectOutput(save.command))
}

/** Only root may read which queues have a reader. A kernel without this file has none. */
async function judgeQueues(ruleset: Ruleset, probes: FirewallProbes): Promise<Ruleset> {
  if (!hasQueues(ruleset)) return ruleset
  const queues = await readTextFile('/proc/net/netfilter/nfnetlink_queue', 1_000_000, probes)
  if (!queues.ok && queues.kind !== 'missing') return ruleset
  const text = queues.ok ? queues.value.trim() : ''
  const read = parseQueues(text)
  return read.size === 0 && text !== '' ? ruleset : dropUnread(ruleset, read)
}

/** A kernel without a list of modules may have nftables built in. */
async function mayHaveNftables(probes: FirewallProbes): Promise<boolean> {
  return (await readModules(probes))?.has('nf_tables') ?? true
}
