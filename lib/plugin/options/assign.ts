/** Parses the values of the options that a command line has, and adds the defaults of the others. */

import { blameLookalike, hasTypographicQuotes } from '../text/lookalike.ts'
import type { Many, Option, OptionTable, OptionValues, WithValue } from './option.ts'
import { isSecret, quoteValues } from './secret-words.ts'

/** An option as the user typed it, with its value as text. */
export interface GivenOption {
  readonly name: string
  /** `-w` or `--warning`, as typed. */
  readonly typed: string
  readonly value: string | undefined
}

/** The error that ends the parsing at the first mistake. parse.ts always catches it. */
export class Mistake extends Error {}

/** The values of a command line without any option. */
export function defaultsOf<T extends OptionTable>(table: T): OptionValues<T> {
  return assign(table, [])
}

/** Collects the uses of each option, and reads their values according to its kind. */
export function assign<T extends OptionTable>(table: T, given: readonly GivenOption[]): OptionValues<T> {
  const usesOf = Map.groupBy(given, ({ name }) => name)
  const { names, unused } = indexTable(table)
  const values: Record<string, unknown> = { ...unused }
  for (const name of names.filter(name => usesOf.has(name))) {
    const [uses, option] = [usesOf.get(name), table[name]]
    if (uses === undefined || option === undefined) continue
    const texts = uses.flatMap(({ value }) => value ?? [])
    values[name] = readValue(option, texts, uses[0]?.typed ?? name, uses.length)
  }
  return values as OptionValues<T>
}

/** The names of a table, and the values of its options if they are not used. */
interface Index {
  readonly names: readonly string[]
  readonly byLetter: ReadonlyMap<string | undefined, string>
  readonly unused: Readonly<Record<string, unknown>>
}

/** The cached index of each table. One process may read thousands of calls with the same table. */
const indexes = new WeakMap<OptionTable, Index>()

export function indexTable(table: OptionTable): Index {
  return indexes.getOrInsertComputed(table, () => {
    const unused = Object.entries(table).map(([name, option]) => [name, readValue(option, [], name, 0)])
    const names: string[] = Object.keys(table)
    const byLetter = new Map(names.toReversed().map(name => [table[name]?.short, name]))
    return { names, byLetter, unused: Object.fromEntries(unused) }
  })
}

function readValue(option: Option, texts: readonly string[], typed: string, uses: number): unknown {
  if (option.type === 'count') return uses
  if (option.type === 'flag') return uses > 0
  if (option.type === 'many') {
    return texts.flatMap(text => splitList(option, text)).map(text => readText(option, text, typed))
  }
  if (option.lastWins === undefined && texts.some(text => text !== texts[0])) {
    const shown: string = isSecret(option) ? '' : addValues(texts)
    throw new Mistake(`${typed} is used ${texts.length} times${shown}, expected once`)
  }
  if (texts.length > 0)
    return texts.reduce<unknown>((earlier, text) => readText(option, text, typed, earlier), undefined)
  return option.type === 'single' ? option.fallback : uses > 0 || undefined
}

/** Returns the values in brackets for a message, or nothing if they may be secret. */
export function addValues(texts: readonly string[]): string {
  const quoted: string | undefined = quoteValues(texts, 30)
  return quoted === undefined ? '' : ` (${quoted})`
}

/** True if an option accepts this text as its value. */
export function isValid(option: WithValue, text: string): boolean {
  const texts = option.type === 'many' ? splitList(option, text) : [text]
  return texts.every(text => option.kind.parse(text) !== undefined)
}

/** Splits a list such as `80,443` into its values. A text that is a valid value itself stays whole. */
function splitList({ kind }: Many<unknown>, text: string): readonly string[] {
  const [first = '', ...others] = text.split(/, ?/)
  const isList = others.length > 0 && kind.parse(text) === undefined && kind.parse(first) !== undefined
  // The shell splits `a, b` into two words, so the first one ends with an empty value.
  return isList ? [first, ...others].filter(Boolean) : [text]
}

function readText(option: WithValue, text: string, typed: string, earlier?: unknown): unknown {
  const { kind } = option
  const value = earlier !== undefined && kind.update ? kind.update(text, earlier) : kind.parse(text)
  if (value !== undefined) return value
  const quoted: string | undefined = isSecret(option) ? undefined : quoteValues([text])
  const shown: string = quoted ?? 'the value'
  const cause = blameLookalike(
    text,
    plain => isValid(option, plain) || hasTypographicQuotes(text),
    quoted === undefined,
  )
  if (cause !== undefined) throw new Mistake(`${typed}: ${shown} ${cause}`)
  const advice = option.kind.advise?.(text)
  const end = advice === undefined ? '' : `, ${advice}`
  throw new Mistake(`${typed}: ${shown} is not ${option.kind.expected}${end}`)
}
