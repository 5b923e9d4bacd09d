import type { Deadline } from '@lvs/plugin'
import { joinWords, quote } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import { readTextFile } from '#files/text-file.ts'
import { fix } from '#findings/action.ts'
import { parseCounters6 } from '#network/parse/counters.ts'
import { readTcFilters } from '#network/probe/traffic-control.ts'
import { formats } from '#probes/formats.ts'
import { adviseInstall } from '#probes/install-command.ts'
import { type Failure, failure, type Outcome, success, valueIfOk } from '#probes/outcome.ts'
import { runPrivileged } from '#probes/privileged.ts'
import type { Probes } from '#probes/probes.ts'
import { readKernelFile, validateProgramOutput } from '#probes/sources.ts'
import { readModules } from '#system/probe/modules.ts'
import { parseIptablesSave } from '../parse/iptables.ts'
import { type IptablesVariant, parseVariant } from '../parse/iptables-variant.ts'
import { type ParsedNftRuleset, parseNftRuleset } from '../parse/nft.ts'
import { dropUnreadQueues, hasQueues, parseQueues } from '../queues.ts'
import type { Ruleset } from '../ruleset.ts'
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

/** What one of the programs `iptables-save`, `iptables-legacy-save` and `iptables-nft-save` has printed. */
interface IptablesSaveOutput {
  readonly command: string
  /** The variant of iptables. Undefined if plain `iptables-save` does not show it. */
  readonly variant: IptablesVariant | undefined
  readonly ruleset: Ruleset
  /** True if the program has skipped chains that only nft can show. */
  readonly hasSkipped: boolean
  /** True if the program has warned that the kernel has tables of the legacy variant too. */
  readonly seesLegacy: boolean
}

interface IptablesReading {
  readonly saves: readonly IptablesSaveOutput[]
  /** Why the rules of a variant are missing. */
  readonly gaps: readonly Failure[]
}

/**
 * Reads the rules of both variants of iptables, each once. Plain `iptables-save` (`usual`) shows one of them, and
 * `iptables-nft-save` or `iptables-legacy-save` the other. `needsNft` is true if the kernel may have rules of iptables-nft.
 */
async function readIptables(
  family: 4 | 6,
  needsNft: boolean,
  probes: FirewallProbes,
  deadline: Deadline,
): Promise<Outcome<IptablesReading>> {
  const program = family === 4 ? 'iptables' : 'ip6tables'
  const tables = await listLegacyTables(family, probes)
  if (!needsNft && tables?.length === 0) return success({ saves: [], gaps: [] })
  const first = await askSave(`${program}-save`, program, family, probes, deadline)
  if (!first.ok && first.kind !== 'missing') return first
  // An empty output proves that there are no legacy rules: each variant would show them, or warn about them.
  if (!needsNft && tables === undefined && first.ok && isEmpty(first.value))
    return success({ saves: [first.value], gaps: [] })
  const usual = first.ok ? await addVariant(first.value, program, probes, deadline) : undefined
  const hasLegacy = usual?.seesLegacy === true || (tables?.length ?? 0) > 0
  const needsLegacy = hasLegacy || (tables === undefined && usual?.variant === undefined)
  const needed: IptablesVariant[] = [
    ...(needsNft ? ['nft' as const] : []),
    ...(needsLegacy ? ['legacy' as const] : []),
  ]
  const saves: IptablesSaveOutput[] = usual?.variant === undefined ? [] : [usual]
  const failures = new Map<IptablesVariant, Failure>()
  for (const variant of needed.filter(variant => variant !== usual?.variant)) {
    const name = `${program}-${variant}`
    // Without the usual program, the legacy variant needs no name of its own.
    const changer = usual === undefined && variant === 'legacy' ? program : name
    const named = await askSave(`${name}-save`, changer, family, probes, deadline)
    if (named.ok) saves.push({ ...named.value, variant })
    else failures.set(variant, named)
  }
  // A host without the named programs has only one variant.
  const [unread] = failures.keys()
  if (usual !== undefined && unread !== undefined && !saves.some(save => hasSameRules(save, usual))) {
    saves.push({ ...usual, variant: unread })
    if (failures.get(unread)?.kind === 'missing') failures.delete(unread)
  }
  const gaps = [...failures.values()].filter(({ kind }) => kind !== 'missing')
  return success({ saves, gaps: [...gaps, ...(hasLegacy ? findLegacyGap(program, tables, saves) : [])] })
}

function isEmpty({ ruleset, seesLegacy, hasSkipped }: IptablesSaveOutput): boolean {
  return ruleset.length === 0 && !seesLegacy && !hasSkipped
}

/** Returns the names of the legacy tables in the kernel. Undefined if this user may not read them. */
async function listLegacyTables(
  family: 4 | 6,
  probes: FirewallProbes,
): Promise<readonly string[] | undefined> {
  const names = await readTextFile(`/proc/net/ip${family === 4 ? '' : 6}_tables_names`, 4_096, probes)
  if (names.ok) return names.value.match(/\S+/g) ?? []
  return names.kind === 'missing' ? [] : undefined
}

/** Runs an iptables-save command and parses its output. `program` is the program that changes these rules. */
function askSave(
  command: string,
  program: string,
  family: 4 | 6,
  probes: FirewallProbes,
  deadline: Deadline,
): Promise<Outcome<IptablesSaveOutput>> {
  const parse = (stdout: string, stderr: string): IptablesSaveOutput | undefined => {
    const ruleset = parseIptablesSave(stdout, family, program)
    const has = (warning: RegExp) => warning.test(stderr) || warning.test(stdout)
    const seesLegacy = has(/^# Warning: \S{1,20} tables present/m)
    const hasSkipped = has(/^# Table .{0,300}incompatible/m)
    const variant =
      seesLegacy || hasSkipped ? 'nft' : parseVariant(/^# Generated by .*/m.exec(stdout)?.[0] ?? '')
    return ruleset && { command, variant, ruleset, hasSkipped, seesLegacy }
  }
  return runFirewallProgram([command], parse, probes, deadline)
}

/**
 * Finds out the variant of iptables with --version, which every user may run.
 * Up to 1.8.7, the output of iptables-save does not name the variant, and an empty output never does.
 */
async function addVariant(
  save: IptablesSaveOutput,
  program: string,
  probes: FirewallProbes,
  deadline: Deadline,
): Promise<IptablesSaveOutput> {
  let { variant } = save
  for (const asked of [save.command, program]) {
    if (variant !== undefined) break
    const version = await probes.command(asked, ['--version'], deadline)
    variant = version.ok ? parseVariant(version.value.stdout.split('\n', 1).join()) : undefined
  }
  return { ...save, variant }
}

function hasSameRules(one: IptablesSaveOutput, other: IptablesSaveOutput): boolean {
  const format = ({ ruleset }: IptablesSaveOutput) =>
    JSON.stringify(ruleset.map(chain => ({ ...chain, table: tableOf(chain) })))
  return one === other || format(one) === format(other)
}

/** Returns the table of a chain, such as `filter`. */
function tableOf({ table }: Ruleset[number]): string {
  return table.split(' ')[1] ?? ''
}

function findLegacyGap(
  program: string,
  tables: readonly string[] | undefined,
  saves: readonly IptablesSaveOutput[],
): Failure[] {
  const save = saves.find(({ variant }) => variant === 'legacy')
  if (save === undefined) {
    const text = `the kernel has tables of ${program}-legacy, but ${program}-legacy-save is not installed`
    return [
      failure('missing', text, [
        fix('Install the legacy variant of iptables, or move its rules to nftables'),
      ]),
    ]
  }
  const lost = tables?.filter(table => !save.ruleset.some(chain => tableOf(chain) === table)) ?? []
  const text = `${save.command} does not show these tables of the kernel: ${joinWords(lost.map(each => quote(each)))}`
  return lost.length === 0 ? [] : [failure('malformed', text, inspectOutput(save.command))]
}
