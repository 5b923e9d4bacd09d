/**
 * The value types of the keyword tables: numbers, times, switches and words.
 * Each reads a value as keepalived does, stores it in the draft that collects the settings of its block, and reports problems.
 */

import { countBytes, cutBytes } from '#data/bytes.ts'
import type { LineMark } from '#data/mark.ts'
import type { BlockDraft, Keyword, Value, ValueRules, Written } from './keyword.ts'
import { type Note, quoted, valueMark } from './report.ts'
import type { ParserRule } from './rules.ts'
import type { Statement, Word } from './tree.ts'
import { type NumberParseResult, readBoolean, readDecimal, readInt, readUnsigned } from './values/numbers.ts'
import type { ChangeName } from './version.ts'

/** Where to store a value: in a field of the draft, or with a function if it affects more than one field. */
type Into<Draft, T> =
  | { [Name in keyof Draft]-?: Written<T> extends Draft[Name] ? Name : never }[keyof Draft]
  | ((draft: Draft, value: T, mark: LineMark, keyword: string) => void)

function keep<Draft extends object, T>(
  draft: Draft,
  into: Into<Draft, T> | undefined,
  value: T,
  { mark }: Word,
  keyword: string,
): true {
  if (typeof into === 'function') into(draft, value, mark, keyword)
  else if (into !== undefined) Object.assign(draft, { [into]: { value, mark } })
  return true
}

export type Owner = Pick<BlockDraft, 'owner' | 'report'>

/** The name of the block, for the end of a message. */
export function inBlock({ owner }: Pick<Owner, 'owner'>): string {
  return owner === '' ? '' : ` (${owner})`
}

/** Reports that keepalived ignores a line. Returns false, because nothing was stored. */
export function refuseLine(
  draft: Owner,
  mark: LineMark,
  problem: string,
  hint?: string,
  rule: ParserRule = draft.report.rules.value,
): false {
  draft.report(rule, mark, `${problem}: keepalived ignores this line${inBlock(draft)}`, hint)
  return false
}

/** Reports that keepalived ignores a setting of a named block, usually because of another setting. */
export function reportIgnored(
  { owner, report }: Owner,
  rule: ParserRule,
  mark: LineMark,
  problem: string,
  hint?: string,
  ...related: readonly Note[]
): void {
  report(rule, mark, `${problem}: keepalived ignores it (${owner})`, hint, ...related)
}

/** Reports that keepalived ignores a line because of one word. Returns false. */
export function refuseWord(draft: Owner, keyword: string, word: Word, problem: string, hint?: string): false {
  return refuseLine(draft, word.mark, `${keyword} ${quoted(word)} ${problem}`, hint)
}

/**
 * Returns the number that keepalived uses, or undefined, and reports problems. `reading.lenient` is the 100 of `100x`.
 * `strict` refuses such a word, `instead` replaces an invalid number, `zeroIsOne` reports that 0 becomes 1, and with
 * `zeroIsUsual` a refused 0 is harmless.
 */
export function takeNumber(
  draft: Owner,
  keyword: string,
  { mark, text: written }: Word,
  reading: NumberParseResult,
  { strict, instead, zeroIsOne, zeroIsUsual }: ValueRules = {},
  hint?: string,
): number | undefined {
  const { report } = draft
  const read = reading.value ?? (strict ? undefined : reading.lenient)
  const value = read ?? instead
  if (reading.problem !== undefined) {
    const effect = value === undefined ? 'ignores this line' : `uses ${plain(value)}`
    const isHarmless =
      Number(written) === 0
        ? zeroIsUsual || value === 1
        : value !== undefined && value === readObvious(written)
    const rule = isHarmless ? 'no-effect' : read === undefined ? report.rules.value : report.rules.misread
    const advice = isHarmless && value === undefined ? 'Remove the line' : hint
    report(rule, mark, `${keyword} ${reading.problem}: keepalived ${effect}${inBlock(draft)}`, advice)
  } else if (zeroIsOne && read === 0) {
    const text = `${keyword} is 0: keepalived uses 1${inBlock(draft)}`
    report('no-effect', mark, text, `Write: ${keyword} 1`)
  }
  return value
}

/** Parses the number in `100,` or `100%`, whose meaning is obvious; undefined if letters or digits follow it. */
function readObvious(written: string): number | undefined {
  const [, digits] = /^([+-]?\d+)[^\w+-]+$/.exec(written) ?? []
  return digits === undefined ? undefined : Number(digits)
}

/** Writes a number without an exponent: `0.000006`. */
function plain(value: number): string {
  return value < 0.001 && value > 0 ? value.toFixed(6) : String(value)
}

type TakeWord<Draft> =
  | ((draft: Draft, word: Word, keyword: string, rules: ValueRules) => void)
  | ((draft: Draft, word: Word, keyword: string, rules: ValueRules) => boolean)

/** A value of one word. `take` returns false if keepalived does not use it. */
export function oneWord<Draft>(take: TakeWord<Draft>): Value<Draft> {
  return {
    words: 1,
    take: (draft, { keyword, words: [, word] }, rules) =>
      word !== undefined && take(draft, word, keyword, rules) !== false,
  }
}

/** A value whose parser depends on the version of keepalived: `later` for the versions that have `change`. */
export function changedBy<Draft extends BlockDraft>(
  change: ChangeName,
  earlier: Value<Draft>,
  later: Value<Draft>,
): Value<Draft> {
  return {
    ...later,
    take: (draft, ...line) => (draft.report.changes.has(change) ? later : earlier).take(draft, ...line),
  }
}

function number<Draft extends BlockDraft>(
  expected: string,
  read: (word: Word) => NumberParseResult,
  into: Into<Draft, number> | undefined,
): Value<Draft> {
  return oneWord<Draft>((draft, word, keyword, rules) => {
    const value = takeNumber(draft, keyword, word, read(word), rules, `Write ${expected}`)
    return value !== undefined && keep(draft, into, value, word, keyword)
  })
}

export function whole<Draft extends BlockDraft>(
  min: number,
  max: number,
  into?: Into<Draft, number>,
): Value<Draft> {
  return number(`a number from ${min} to ${max}`, word => readUnsigned(word, min, max), into)
}

export function signed<Draft extends BlockDraft>(
  min: number,
  max: number,
  into?: Into<Draft, number>,
): Value<Draft> {
  return number(`a number from ${min} to ${max}`, word => readInt(word, min, max), into)
}

/** A time, usually with up to six decimals. */
export function seconds<Draft extends BlockDraft>(
  min: number,
  max: number,
  into?: Into<Draft, number>,
  places = 6,
): Value<Draft> {
  const expected = max === timerMax ? 'seconds, such as 5 or 0.5' : `seconds, from ${min} to ${max}`
  return number(expected, word => readDecimal(word, min, max, places), into)
}

/** A time with up to three decimals. */
export function milliseconds<Draft extends BlockDraft>(min: number): Value<Draft> {
  const max = 4_294_967
  return number(`milliseconds, from ${min} to ${max}`, word => readDecimal(word, min, max, 3), undefined)
}

/** The longest time that keepalived can store, in seconds: it counts microseconds in 64 bits. */
export const timerMax = 18_446_744_073_709

/** A switch that accepts words such as `true` and `off`. Without a value it is on. */
export function onOff<Draft extends BlockDraft>(into?: Into<Draft, boolean>): Value<Draft> {
  return {
    words: 1,
    take: (draft, { keyword, words: [head, word] }) => {
      const value = word === undefined ? true : readBoolean(word)
      if (value !== undefined) return keep(draft, into, value, word ?? head, keyword)
      return refuseWord(draft, keyword, word ?? head, 'is neither true nor false', 'Write true or false')
    },
  }
}

/** The row of a switch whose value no check needs. */
export const anySwitch: Keyword<BlockDraft> = { value: onOff() }

/** A switch without a value: its keyword alone sets it. */
export function flag<Draft extends BlockDraft>(into?: Into<Draft, boolean>, value = true): Value<Draft> {
  return { words: 0, take: (draft, { keyword, words: [head] }) => keep(draft, into, value, head, keyword) }
}

/** Any word. */
export function text<Draft extends BlockDraft>(into?: Into<Draft, string>, words = 1): Value<Draft> {
  return {
    words,
    take: (draft, { keyword, words: [, word] }) =>
      word !== undefined && keep(draft, into, word.text, word, keyword),
  }
}

/** A name. keepalived uses at most 15 characters of it. */
export function shortName<Draft extends BlockDraft>(into?: Into<Draft, string>): Value<Draft> {
  return oneWord<Draft>((draft, word, keyword) => {
    if (countBytes(word.text) > 15) {
      const text = `${keyword} ${quoted(word)} is too long: keepalived uses its first 15 characters${inBlock(draft)}`
      draft.report(draft.report.rules.value, word.mark, text, 'Use at most 15 characters')
    }
    return keep(draft, into, cutBytes(word.text, 15), word, keyword)
  })
}

export function oneOf<Draft extends BlockDraft>(
  names: readonly string[],
  into?: Into<Draft, string>,
): Value<Draft> {
  const expected = joinChoices(names)
  return oneWord<Draft>((draft, word, keyword) => {
    if (names.includes(word.text)) return keep(draft, into, word.text, word, keyword)
    const hint = `Write ${expected}${names.length === 1 ? ' or nothing' : ''}`
    return refuseWord(draft, keyword, word, `is not ${expected}`, hint)
  })
}

/** `TCP, UDP or SCTP` */
export function joinChoices(names: readonly string[]): string {
  return names.length < 2 ? names.join('') : `${names.slice(0, -1).join(', ')} or ${names.at(-1)}`
}

/** Accepts a value only if no other words follow it, as keepalived does. */
export function single<Draft extends BlockDraft>(value: Value<Draft>): Value<Draft> {
  return {
    ...value,
    take: (draft, statement, rules) => {
      const { keyword, words } = statement
      if (words.length === 2) return value.take(draft, statement, rules) !== false
      return refuseLine(
        draft,
        valueMark(statement),
        `${keyword} has ${words.length - 1} values`,
        'Write one value',
      )
    },
  }
}

/** The seconds between gratuitous ARPs on other interfaces, and optionally the word `all`. */
export function garpInterfaces<Draft extends BlockDraft>(min: number): Value<Draft> {
  const expected = `seconds, from ${min} to 86400`
  return {
    take: (draft, statement) => {
      const { keyword, words } = statement
      const times = words.slice(1).filter(({ text }) => text !== 'all')
      for (const word of times) {
        const reading = readUnsigned(word, min, 86_400)
        if (reading.problem !== undefined)
          return (
            takeNumber(draft, keyword, word, reading, { strict: true }, `Write ${expected}`) !== undefined
          )
      }
      if (times.length > 0) return true
      return refuseLine(draft, valueMark(statement), `${keyword} has no time`, `Write ${expected}`)
    },
  }
}

/** True if `reverse` follows the number of a weight. Reports any other word there. */
export function readReverse(draft: Owner, { keyword, words: [, , word] }: Statement): boolean {
  if (word !== undefined && word.text !== 'reverse') {
    const text = `unknown word ${quoted(word)} after ${keyword}${inBlock(draft)}`
    draft.report(draft.report.rules.value, word.mark, text, 'Write reverse or nothing')
  }
  return word?.text === 'reverse'
}
