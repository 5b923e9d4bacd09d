import { quote } from '../../core/text.ts'
import { type Failure, failure, type Outcome, success } from '../../probe/outcome.ts'
import type { Probes } from '../../probe/probes.ts'
import { commonOptions } from '../cli/common.ts'
import type { Option, Table, Values } from '../cli/option.ts'
import { type Given, parseOptions, textsOf } from '../cli/parse.ts'
import { findOption, isOff, readEntry } from './entry.ts'
import { type Entry, readSection } from './section.ts'

/** How one mode of a check reads its words. */
export interface Syntax {
  readonly flag?: string
  readonly table: Table
  readonly positional?: string
  /** The plugins that this mode replaces. */
  readonly replaces?: readonly string[]
}

const mostSections = 20
const mostEntries = 1_000
const otherFamily: Readonly<Record<string, string>> = { 'use-ipv4': 'use-ipv6', 'use-ipv6': 'use-ipv4' }

/**
 * The words for the options in the sections of --extra-opts, without those that a later section or the command line replaces.
 * They belong before the command line, and they parse without a mistake: no later message quotes them.
 * @param check its name, which is the default section
 */
export async function readFileWords(
  check: string,
  syntaxes: readonly [Syntax, ...Syntax[]],
  argv: readonly string[],
  probes: Probes,
): Promise<Outcome<readonly string[]>> {
  const named = syntaxes.find(syntax => scan(syntax, argv)?.some(({ name }) => name === syntax.flag))
  // The file may select the mode, and then the first one need not understand the command line.
  const guess = named ?? syntaxes.find(syntax => scan(syntax, argv) !== undefined) ?? syntaxes[0]
  const defaults = [check, ...((named ?? syntaxes[0]).replaces ?? [])]
  const read = await readEntries(scan(guess, argv) ?? [], defaults, probes)
  if (!read.ok) return { ...read, text: `--extra-opts: ${read.text}` }
  const modeOf = ({ key }: Entry) =>
    syntaxes.find(({ flag, table }) => flag && findOption(table, key) === flag)
  const chosen = read.value.findLast(entry => modeOf(entry) !== undefined && !isOff(entry.value))
  const syntax = named ?? (chosen && modeOf(chosen)) ?? syntaxes[0]
  const entries = read.value.filter(entry => (modeOf(entry) ?? syntax) === syntax)
  return writeWords(syntax.table, entries, scan(syntax, argv) ?? [])
}

/** Parses the words of a --call of a check with one mode, with its --extra-opts. */
export async function parseCall<T extends Table>(
  check: string,
  options: T,
  argv: readonly string[],
  probes: Probes,
): Promise<Outcome<Values<typeof commonOptions & T>>> {
  const table = { ...commonOptions, ...options }
  const words = await readFileWords(check, [{ table }], argv, probes)
  if (!words.ok) return failure('malformed', `--call: ${words.text}`)
  const parsed = parseOptions(table, [...words.value, ...argv])
  return parsed.ok ? success(parsed.values) : failure('malformed', `--call: ${parsed.problem}`)
}

function scan({ table, positional }: Syntax, argv: readonly string[]): readonly Given[] | undefined {
  const read = textsOf(table, argv, positional)
  return read.ok ? read.given : undefined
}

async function readEntries(
  given: readonly Given[],
  defaults: readonly string[],
  probes: Probes,
): Promise<Outcome<readonly Entry[]>> {
  const { kind } = commonOptions['extra-opts']
  const locators = given.flatMap(({ name, value = '' }) => (name === 'extra-opts' && kind.parse(value)) || [])
  if (locators.length > mostSections) return failure('malformed', `use at most ${mostSections} sections`)
  let entries: readonly Entry[] = []
  for (const locator of locators) {
    const section = await readSection(locator, defaults, probes)
    if (!section.ok) return section
    entries = entries.concat(section.value)
    if (entries.length > mostEntries) return failure('malformed', `use at most ${mostEntries} options`)
  }
  return success(entries)
}

/** The command line replaces an option of the file with the same name, and -4 replaces -6. Lists only grow. */
function writeWords(table: Table, entries: readonly Entry[], given: readonly Given[]): Outcome<string[]> {
  const words = new Map<string, readonly string[]>()
  for (const entry of entries) {
    const read = readEntry(table, entry)
    if (!read.ok) return refuse(entry, read.problem)
    const { name } = read
    const earlier = isList(table[name]) ? (words.get(name) ?? []) : []
    words.set(name, [...earlier, ...read.words])
    if (read.words.length > 0) words.delete(otherFamily[name] ?? '')
  }
  for (const { name } of given) {
    const option = table[name]
    if (!isList(option) || (option?.type === 'many' && option.replacesFile)) words.delete(name)
    words.delete(otherFamily[name] ?? '')
  }
  return success([...words.values()].flat())
}

function isList(option: Option | undefined): boolean {
  return option?.type === 'many' || option?.type === 'count'
}

function refuse({ file, line }: Entry, problem: string): Failure {
  return failure('malformed', `--extra-opts: ${quote(file)}, line ${line}: ${problem}`)
}
