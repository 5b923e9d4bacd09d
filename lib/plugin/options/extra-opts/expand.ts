/** Turns the INI sections of --extra-opts into command-line words. */

import { blameLookalike, hasTypographicQuotes, toAscii } from '../../text/lookalike.ts'
import { undecodable } from '../../text/saved-text.ts'
import { quote } from '../../text/text.ts'
import { type GivenOption, isValid } from '../assign.ts'
import { commonOptions } from '../common.ts'
import type { Option, OptionTable } from '../option.ts'
import { type Invalid, listFitting, textsOf } from '../parse.ts'
import { findSynonym, type Synonyms } from '../synonyms.ts'
import { failure, type IniFailure, type IniFiles, type IniResult, localFiles, success } from './files.ts'
import { type FileEntry, readSection } from './section.ts'

/** How one mode of a check reads its words. */
interface Syntax {
  readonly flag?: string
  readonly table: OptionTable
  readonly positional?: string
  /** The plugins that this mode replaces. */
  readonly replaces?: readonly string[]
}

const maxSections = 20
const maxEntries = 1_000
const otherFamily: Readonly<Record<string, string>> = { 'use-ipv4': 'use-ipv6', 'use-ipv6': 'use-ipv4' }

/**
 * Returns the words for the options in the sections of --extra-opts, without those that a later section or the command line
 * replaces. They belong before the command line, and they parse without a mistake, so no later message quotes them.
 * `check` is the name of the check, which is the default section.
 */
export async function readFileWords(
  check: string,
  syntaxes: readonly [Syntax, ...Syntax[]],
  argv: readonly string[],
  files: IniFiles = localFiles,
  synonyms: Synonyms = [],
): Promise<IniResult<readonly string[]>> {
  const named = syntaxes.find(syntax => scan(syntax, argv)?.some(({ name }) => name === syntax.flag))
  // The file may select the mode, and then the first one need not understand the command line.
  const guess = named ?? syntaxes.find(syntax => scan(syntax, argv) !== undefined) ?? syntaxes[0]
  // The default sections: that of the check, then those of the plugins that it replaces.
  const defaults = [check, ...((named ?? syntaxes[0]).replaces ?? [])]
  const read = await readEntries(scan(guess, argv) ?? [], defaults, files)
  if (!read.ok) return { ...read, text: `--extra-opts: ${read.text}` }
  const modeOf = ({ key }: FileEntry) =>
    syntaxes.find(({ flag, table }) => flag && findOption(table, key) === flag)
  const chosen = read.value.findLast(entry => modeOf(entry) !== undefined && !isOff(entry.value))
  const syntax = named ?? (chosen && modeOf(chosen)) ?? syntaxes[0]
  const entries = read.value.filter(entry => (modeOf(entry) ?? syntax) === syntax)
  return writeWords(syntax.table, entries, scan(syntax, argv) ?? [], synonyms)
}

function scan({ table, positional }: Syntax, argv: readonly string[]): readonly GivenOption[] | undefined {
  const read = textsOf(table, argv, positional)
  return read.ok ? read.given : undefined
}

async function readEntries(
  given: readonly GivenOption[],
  defaults: readonly string[],
  files: IniFiles,
): Promise<IniResult<readonly FileEntry[]>> {
  const { kind } = commonOptions['extra-opts']
  const locators = given.flatMap(({ name, value = '' }) => (name === 'extra-opts' && kind.parse(value)) || [])
  if (locators.length > maxSections) return failure(`use at most ${maxSections} sections`)
  let entries: readonly FileEntry[] = []
  for (const locator of locators) {
    const section = await readSection(locator, defaults, files)
    if (!section.ok) return section
    entries = entries.concat(section.value)
    if (entries.length > maxEntries) return failure(`use at most ${maxEntries} options`)
  }
  return success(entries)
}

/**
 * Converts the entries to words. The command line replaces an option of the file with the same name, and -4 replaces -6.
 * Repeatable options and counters add up instead, unless the option has `replacesFile`.
 */
function writeWords(
  table: OptionTable,
  entries: readonly FileEntry[],
  given: readonly GivenOption[],
  synonyms: Synonyms,
): IniResult<string[]> {
  const words = new Map<string, readonly string[]>()
  for (const entry of entries) {
    const read = readEntry(table, entry, synonyms)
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

function refuse({ file, line }: FileEntry, problem: string): IniFailure {
  return failure(`--extra-opts: ${quote(file)}, line ${line}: ${problem}`)
}

/** An entry as words of a command line, or its mistake. A mistake repeats neither the key nor the value: both may be secret. */
type ReadEntry = { readonly ok: true; readonly name: string; readonly words: readonly string[] } | Invalid

/** The option that a key names: by its letter, its long name or an abbreviation. */
function findOption(table: OptionTable, written: string): string | undefined {
  const key = written.replace(/^--?/, '')
  if (key.length === 1) return Object.keys(table).find(name => table[name]?.short === key)
  const [only, second] = listFitting(table, key)
  return second === undefined ? only : undefined
}

function readEntry(table: OptionTable, { key, value, pasted }: FileEntry, synonyms: Synonyms): ReadEntry {
  const name = findOption(table, key)
  const option = table[name ?? '']
  if (name === undefined || option === undefined)
    return { ok: false, problem: pasted ?? explainUnknown(table, key, synonyms) }
  if (option.notInFile !== undefined)
    return { ok: false, problem: `--${name} is not allowed in a file: ${option.notInFile}` }
  const words = writeOption(name, option, value)
  return words === undefined
    ? { ok: false, problem: explainValue(name, option, value) }
    : { ok: true, name, words }
}

/** Returns the words for one entry: none for a flag that is switched off, and undefined if the value is invalid. */
function writeOption(name: string, option: Option, value: string): string[] | undefined {
  if (value.includes(undecodable)) return undefined
  if ('kind' in option && isValid(option, value)) return [`--${name}=${value}`]
  if (option.type === 'single' || option.type === 'many') return undefined
  if (option.type === 'count' && /^\d$/.test(value)) return Array<string>(Number(value)).fill(`--${name}`)
  if (/^(?:|1|true|yes|on)$/i.test(value)) return [`--${name}`]
  return isOff(value) ? [] : undefined
}

/** True if this value switches a flag off. */
function isOff(value: string): boolean {
  return /^(?:0|false|no|off)$/i.test(value)
}

function explainUnknown(table: OptionTable, key: string, synonyms: Synonyms): string {
  if (key.startsWith('[')) return 'expected only the name of a section, in brackets'
  if (/[\s:]/.test(key)) return 'expected OPTION=VALUE'
  const near = findSynonym(key.slice(0, 100).toLowerCase(), Object.keys(table), synonyms)
  return `unknown option, ${near === undefined ? 'see --help' : `did you mean ${near}?`}`
}

function explainValue(name: string, option: Option, value: string): string {
  if (value.includes(undecodable)) return `the value of ${name} is not UTF-8, save the file as UTF-8`
  const isQuoted: boolean = /^["']/.test(toAscii(value))
  const pasted = blameLookalike(
    value,
    plain => writeOption(name, option, plain) !== undefined,
    isQuoted || ('secret' in option && option.secret),
  )
  if (pasted !== undefined) return `the value of ${name} ${pasted}`
  if (!('kind' in option)) return `${name} takes no value, write ${name}=`
  const advice = isQuoted
    ? `, remove the ${hasTypographicQuotes(value) ? 'typographic ' : ''}quotes`
    : /\s[#;]/.test(value)
      ? ', move the comment to a line of its own'
      : ''
  return `the value of ${name} is not ${option.kind.expected}${advice}`
}
