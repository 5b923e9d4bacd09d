/** Reads the rules of both variants of iptables, legacy and nft, with their iptables-save programs. */

import type { Deadline } from '@lvs/plugin'
import { joinWords, quote } from '@lvs/plugin/text'
import { readTextFile } from '#files/text-file.ts'
import { fix } from '#findings/action.ts'
import { type Failure, failure, type Outcome, success } from '#probes/outcome.ts'
import { parseIptablesSave } from '../parse/iptables.ts'
import { type IptablesVariant, parseVariant } from '../parse/iptables-variant.ts'
import type { Ruleset } from '../ruleset.ts'
import { type FirewallProbes, inspectOutput, runFirewallProgram } from './program.ts'

/** What one of the programs `iptables-save`, `iptables-legacy-save` and `iptables-nft-save` has printed. */
export interface IptablesSaveOutput {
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
export async function readIptables(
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
export function tableOf({ table }: Ruleset[number]): string {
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
