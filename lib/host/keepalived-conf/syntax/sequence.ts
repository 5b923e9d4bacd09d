/** Parses ~SEQ and ~LST, with which keepalived repeats a line of its configuration. */

import { quote } from '@lvs/plugin/text'
import { fix } from '#findings/action.ts'
import type { Diagnostic } from '../diagnostic.ts'
import { noteSince } from '../version.ts'
import { markOf, sliceLine, type TextLine, trimStart } from './text-line.ts'

/** A line that keepalived repeats with different values: `~SEQ(i,1,3) …` and `~LST(name,a,b) …`. */
export interface Sequence {
  /** The line to repeat: the text after the brackets. */
  readonly line: TextLine
  /** Number of repetitions. */
  readonly count: number
  /** The definitions for one repetition, counted from 0. */
  values(at: number): readonly (readonly [name: string, value: string])[]
}

/**
 * Reads the sequence at the beginning of a line. Returns a diagnostic if it is invalid, and undefined if the
 * line has none.
 */
export function readSequence(line: TextLine): Sequence | Diagnostic | undefined {
  const list = line.text.startsWith('~LST')
  if (!list && !line.text.startsWith('~SEQ')) return undefined
  const [head = '', hex = '', inside = ''] = /^~(?:SEQ(x?)|LST)[ \t]*\(([^()]*)\)/.exec(line.text) ?? []
  const rest = trimStart(sliceLine(line, head.length))
  const found = head === '' ? undefined : list ? readList(inside, rest) : readCount(inside, hex === 'x', rest)
  return found ?? describeInvalid(line)
}

/**
 * Reports a ~SEQ that the first versions with sequences misread: hexadecimal ones, definitions as limits, braces, and
 * addresses in a list.
 */
export function findUnsupportedSequence(line: TextLine): Diagnostic[] {
  if (!/^~SEQ(?:x|[^)]*\$|.*[{}]|[^)]*\)\s*[\dA-Fa-f]*[.:])/s.test(line.text)) return []
  const text = `this sequence does not work ${noteSince('readsLists')}: keepalived misreads the line`
  return [{ rule: 'bad-sequence', text, mark: markOf(line), hint: [fix('Write each line without ~SEQ')] }]
}

function describeInvalid(line: TextLine): Diagnostic {
  const right = line.text.startsWith('~LST')
    ? '~LST(NAME,a,b) or ~LST({A,B},{1,2},{3,4})'
    : '~SEQ(NAME,END), ~SEQ(NAME,START,END) or ~SEQ(NAME,START,STEP,END)'
  return {
    rule: 'bad-sequence',
    text: `invalid sequence ${quote(line.text.replace(/\).*/s, ')'))}: keepalived ignores this line`,
    mark: markOf(line),
    hint: [fix(`Write ${right}, then the line to repeat`)],
  }
}

/** Reads `NAME,END`, `NAME,START,END` or `NAME,START,STEP,END`, with numbers as strtol(3) reads them. */
function readCount(inside: string, hex: boolean, line: TextLine): Sequence | undefined {
  const [name = '', ...texts] = inside.split(',').map(part => part.trim())
  const numbers = texts.map(readLong)
  const [one, two, three] = numbers
  if (name === '' || /[ \t]/.test(name) || one === undefined || numbers.length > 3) return undefined
  if (numbers.some(each => each === undefined)) return undefined
  let [start, step, end] = [one, two ?? 1, three ?? one]
  if (two === undefined) [start, step, end] = [one < 0 ? -1 : 1, one < 1 ? -1 : 1, one]
  else if (three === undefined) [start, step, end] = [one, one <= two ? 1 : -1, two]
  if (step === 0 || (start < end && step < 0) || (start > end && step > 0)) return undefined
  if (hex && (start < 0 || end < 0)) return undefined
  const count = Math.floor((end - start) / step) + 1
  const values = (at: number) => [[name, (start + at * step).toString(hex ? 16 : 10)]] as const
  // keepalived reads the line once before it compares the value with the end.
  return { line, count: Math.max(1, count), values }
}

function readLong(text: string): number | undefined {
  const [, sign = '', hex, digits = ''] = /^([+-]?)(?:0[xX]([0-9A-Fa-f]+)|(\d+))$/.exec(text) ?? []
  if (hex === undefined && digits === '') return undefined
  const octal = digits.length > 1 && digits.startsWith('0')
  const value = hex === undefined ? Number.parseInt(digits, octal ? 8 : 10) : Number.parseInt(hex, 16)
  return Number.isSafeInteger(value) ? (sign === '-' ? -value : value) : undefined
}

/** Reads `NAME,a,b`, or groups in braces: `{A,B},{1,2},{3,4}`. */
function readList(inside: string, line: TextLine): Sequence | undefined {
  const groups = inside.match(/\{[^{}]*\}|[^,{}]+/g)?.map(part => part.trim()) ?? []
  const [names, ...values] = groups.map(group =>
    group
      .replace(/^\{(.*)\}$/s, '$1')
      .split(',')
      .map(part => part.trim()),
  )
  if (names === undefined || values.length === 0 || names.some(name => name === '')) return undefined
  return {
    line,
    count: values.length,
    values: at => names.map((name, place) => [name, values[at]?.[place] ?? ''] as const),
  }
}
