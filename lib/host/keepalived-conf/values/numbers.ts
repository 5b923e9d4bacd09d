/** Parses numbers and booleans in keepalived.conf as keepalived does, including its treatment of malformed values. */

import { quote } from '@lvs/plugin/text'
import type { Word } from '../tree.ts'

/**
 * A number as keepalived reads it. `problem` is a clause that quotes the word, such as `'256' is not between 1
 * and 255`. A number with too many decimals has both a value and a problem.
 */
export interface NumberParseResult {
  readonly value?: number
  readonly problem?: string
  /**
   * The value that keepalived uses despite the problem if it reads the keyword with ignore_error: 100 for
   * `100x`.
   */
  readonly lenient?: number
}

export const unsignedMax = 4_294_967_295

export const signedMax = 2_147_483_647

/** isspace(3) in the C locale. */
const blanks = /^[ \t\n\v\f\r]*/

/** Reads a decimal number as strtoul(3) does. Returns its value and the text after it. Empty text is 0. */
function readDigits(text: string): { value: number; rest: string } {
  const [, sign = '', digits = ''] = /^[ \t\n\v\f\r]*([+-]?)(\d+)/.exec(text) ?? []
  if (digits === '') return { value: 0, rest: text }
  const value = Number(digits)
  return {
    value: sign === '-' ? -value : value,
    rest: text.slice(text.indexOf(digits) + digits.length),
  }
}

/**
 * Reads an unsigned decimal as read_unsigned() of keepalived's lib/parser.c does. Empty text (in quotes) is 0.
 */
export function readUnsigned(word: Word, min: number, max: number): NumberParseResult {
  const text = word.text.replace(blanks, '')
  const { value, rest } = readDigits(text)
  if (text.startsWith('-')) return { problem: `${quote(word.text)} is negative` }
  return judge(word, value, rest, min, Math.min(max, unsignedMax))
}

/** Reads a signed decimal as read_int() of keepalived's lib/parser.c does. Empty text (in quotes) is 0. */
export function readInt(word: Word, min: number, max: number): NumberParseResult {
  const { value, rest } = readDigits(word.text)
  return judge(word, value, rest, min, Math.min(max, signedMax))
}

function judge(word: Word, value: number, rest: string, min: number, max: number): NumberParseResult {
  const fits = value >= min && value <= max
  if (rest !== '') {
    const problem = `${quote(word.text)} is not a number`
    return fits ? { problem, lenient: value } : { problem }
  }
  return fits ? { value } : { problem: `${quote(word.text)} is not between ${min} and ${max}` }
}

/**
 * Reads a decimal fraction as read_decimal_unsigned() of keepalived's lib/parser.c does. That function removes
 * the point and appends zeros, so it reads `1x` with two places as 0.01. `min` and `max` are in the unit of the
 * word.
 * @param places how many digits may follow the point; more are reported and rounded
 */
export function readDecimal(word: Word, min: number, max: number, places: number): NumberParseResult {
  const { text } = word
  if (text.startsWith('-')) return { problem: `${quote(text)} is negative` }
  const point = text.indexOf('.')
  const fraction = point < 0 ? '' : text.slice(point + 1)
  const whole = point < 0 ? text : text.slice(0, point)
  const { value: scaled, rest } = readDigits(whole + fraction.slice(0, places).padEnd(places, '0'))
  const tooMany = fraction.length > places
  const value = (scaled + (tooMany && (fraction[places] ?? '0') >= '5' ? 1 : 0)) / 10 ** places
  const reading = judge(word, value, rest, min, max)
  if (!tooMany || reading.problem !== undefined) return reading
  return { value, problem: `${quote(text)} has more than ${places} digits after the point` }
}

/** Reads `true`, `on`, `yes`, `false`, `off` and `no`. Returns undefined for anything else. Case matters. */
export function readBoolean(word: Word): boolean | undefined {
  if (['true', 'on', 'yes'].includes(word.text)) return true
  return ['false', 'off', 'no'].includes(word.text) ? false : undefined
}
