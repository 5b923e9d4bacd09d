/** Reads the firewall of this host, and joins the rules of nft, iptables, tc and IPsec to one ruleset. */

import type { Deadline } from '@lvs/plugin'
import { joinWords, quote } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import { readTextFile } from '#files/text-file.ts'
import { parseCounters6 } from '#network/parse/counters.ts'
import { readTcFilters } from '#network/probe/traffic-control.ts'
import { formats } from '#probes/formats.ts'
import { adviseInstall } from '#probes/install-command.ts'
import { type Failure, failure, type Outcome, success, valueIfOk } from '#probes/outcome.ts'
import { runPrivileged } from '#probes/privileged.ts'
import type { Probes } from '#probes/probes.ts'
import { readKernelFile, validateProgramOutput } from '#probes/sources.ts'
import { readModules } from '#system/probe/modules.ts'
import { type ParsedNftRuleset, parseNftRuleset } from '../parse/nft.ts'
import { dropUnreadQueues, hasQueues, parseQueues } from '../queues.ts'
import type { Ruleset } from '../ruleset.ts'
import { type IptablesSaveOutput, readIptables, tableOf } from './iptables.ts'
import { type FirewallProbes, inspectOutput, runFirewallProgram } from './program.ts'
import type { FirewallSnapshot } from './snapshot.ts'

/**
 * Reads all firewall rules, from nft, iptables, tc and IPsec.
 * A program runs only if the kernel already has its tables, because root would load the kernel modules with it.
 * If a permission is missing, the hint grants it.
 * If `usesIpv6` is false, it skips the legacy rules of IPv6, which cost a call of sudo.
 */
export async function readFirewall(
  probes: FirewallProbes,
  deadline: Deadline,
  usesIpv6 = true,
): Promise<Outcome<FirewallSnapshot>> {
  const nft = (await mayHaveNftables(probes)) ? await listNft(probes, deadline) : undefined
  if (nft?.ok === false && nft.kind !== 'missing') return nft
  const listed = valueIfOk(nft)
  const saves: IptablesSaveOutput[] = []
  const gaps: Failure[] = []
  /** The chains of nftables that iptables-save shows completely: `ip filter INPUT`. */
  const shown = new Set<string>()
  for (const family of [4, 6] as const) {
    const prefix = family === 4 ? 'ip' : 'ip6'
    // iptables-nft is needed if nft is not installed, or if nft lists tables that iptables has made (`foreign`).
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
  const chains = listings.flatMap(({ readRuleset }) => readRuleset(shown))
  const complete = [...chains, ...saves.flatMap(({ ruleset }) => ruleset), ...others.flat()]
  const arpRules = listings.flatMap(listing => listing.arpRules)
  return success({
    asked: [...listings, ...saves].map(({ command }) => command),
    ruleset: await judgeQueues(complete, probes),
    ...(arpRules.length > 0 && { arpRules }),
    ...(gap && { gap }),
  })
}

/** Returns a failure if nftables has rules that no program has shown completely. */
async function findNftGap(
  listings: readonly NftListing[],
  saves: readonly IptablesSaveOutput[],
  shown: ReadonlySet<string>,
  probes: FirewallProbes,
): Promise<Failure | undefined> {
  const ofNft = saves.filter(({ variant }) => variant === 'nft')
  if (listings.length === 0) {
    if (ofNft.length > 0 && !ofNft.some(({ hasSkipped }) => hasSkipped)) return undefined
    const hint = await adviseInstall('nft', probes)
    return failure('missing', 'the kernel may have rules of nftables, but nft is not installed', hint)
  }
  // `opaque` tables have rules that only iptables-save shows. One shown chain is enough: chains may change between the calls.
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

/**
 * Treats rules that queue packets as drops if no program reads the queue. Only root may read which queues have a reader.
 * A kernel without this file has none.
 */
async function judgeQueues(ruleset: Ruleset, probes: FirewallProbes): Promise<Ruleset> {
  if (!hasQueues(ruleset)) return ruleset
  const queues = await readTextFile('/proc/net/netfilter/nfnetlink_queue', 1_000_000, probes)
  if (!queues.ok && queues.kind !== 'missing') return ruleset
  const text = queues.ok ? queues.value.trim() : ''
  const read = parseQueues(text)
  return read.size === 0 && text !== '' ? ruleset : dropUnreadQueues(ruleset, read)
}

/** True if the module nf_tables is loaded, or if the kernel has no list of modules: it may then have nftables built in. */
async function mayHaveNftables(probes: FirewallProbes): Promise<boolean> {
  return (await readModules(probes))?.has('nf_tables') ?? true
}

/**
 * Returns the policies of IPsec as firewall rules.
 * Most hosts have never dropped a packet because of one, and then no program runs.
 */
async function readIpsecPolicies(
  probes: Pick<Probes, 'command' | 'findProgram' | 'readFile' | 'thisHost' | 'noteGap'>,
  deadline: Deadline,
): Promise<Ruleset> {
  const drops = await readKernelFile('/proc/net/xfrm_stat', 65_536, formats.ipsecDrops, probes)
  if (!drops.ok || [...parseCounters6(drops.value).values()].every(value => value === 0)) return []
  const answer = await runPrivileged('ip', ['xfrm', 'policy'], probes, deadline)
  const policies = validateProgramOutput(['ip', 'xfrm', 'policy'], answer, formats.ipsecPolicies, probes)
  if (!policies.ok) return []
  const { parseIpsecPolicies } = await import('../parse/ipsec.ts')
  const counted = await runPrivileged('ip', ['xfrm', 'state', 'count'], probes, deadline)
  const keys = validateProgramOutput(['ip', 'xfrm', 'state', 'count'], counted, formats.ipsecKeys, probes)
  return parseIpsecPolicies(policies.value, !(keys.ok && /SAD count 0\b/.test(keys.value)))
}

/** What one call of nft has printed. */
interface NftListing extends ParsedNftRuleset {
  readonly command: string
  readonly isWhole: boolean
}

/** Maximum number of tables to list one by one. With more, the check lists the whole ruleset at once. */
const tableLimit = 4

/**
 * Runs the first listing of nft. nft needs 6 KB of memory for each rule that it prints, ten times as much as iptables-save.
 * So on a host with rules of iptables, this lists only the chains.
 * A sudoers file may allow nothing but the whole ruleset, so the check falls back to that.
 */
async function listNft(probes: FirewallProbes, deadline: Deadline): Promise<Outcome<NftListing>> {
  const chains = await askNft('chains', probes, deadline)
  const isEnough = chains.ok
    ? chains.value.foreign.length > 0 || chains.value.hooked.length === 0
    : chains.kind === 'timeout'
  return isEnough ? chains : askNft('ruleset', probes, deadline)
}

/**
 * Returns the listings of nft with the rules that iptables-save has not shown.
 * `shown` contains chains such as `ip filter INPUT`.
 */
async function completeNft(
  first: NftListing,
  shown: ReadonlySet<string>,
  probes: FirewallProbes,
  deadline: Deadline,
): Promise<Outcome<readonly NftListing[]>> {
  if (first.isWhole) return success([first])
  const unread = first.hooked.filter(({ table, name }) => !shown.has(`${table} ${name}`))
  const tables = uniq(unread.map(({ table }) => table))
  if (tables.length === 0) return success([first])
  // nft joins its arguments to a script, so a name with other characters could be a command.
  if (tables.length <= tableLimit && tables.every(table => /^\w+ [a-z][\w-]*$/i.test(table))) {
    const answers = await Promise.all(tables.map(table => askNft(`table ${table}`, probes, deadline)))
    if (answers.every(answer => answer.ok)) return success(answers.map(({ value }) => value))
  }
  const whole = await askNft('ruleset', probes, deadline)
  return whole.ok ? success([whole.value]) : whole
}

async function askNft(
  subject: string,
  probes: FirewallProbes,
  deadline: Deadline,
): Promise<Outcome<NftListing>> {
  const words = ['nft', '-j', 'list', ...subject.split(' ')]
  const read = await runFirewallProgram(words, parseNftRuleset, probes, deadline)
  if (!read.ok) return read
  return success({ ...read.value, command: words.join(' '), isWhole: subject === 'ruleset' })
}
