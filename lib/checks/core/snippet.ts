import { clean } from '@lvs/plugin/text'
import { decodeBytes } from './bytes.ts'
import type { LineMark } from './mark.ts'

/** Characters shown of a line. */
const width = 100
/** Characters shown before the mark if the beginning is cut off. */
const before = 40

/**
 * Renders the line of a mark and, below it, carets under the marked text. Cuts a long line around the mark. Returns
 * nothing for an empty line.
 * @param line without its end, as bytes; so is the mark
 */
export function renderSnippet(line: string, mark: Pick<LineMark, 'column' | 'length'>): readonly string[] {
  const start = Math.min(Math.max(0, mark.column - 1), line.length)
  const end = ending(line, Math.min(line.length, start + Math.max(1, mark.length)))
  const from = beginning(line, line.length <= width ? 0 : Math.min(start - before, line.length - width))
  const to = ending(line, Math.min(line.length, from + width))
  const head = `${from > 0 ? '…' : ''}${show(line.slice(from, start))}`
  const marked = show(line.slice(start, Math.min(end, to)))
  const tail = `${show(line.slice(Math.min(end, to), to))}${to < line.length ? '…' : ''}`
  const carets = '^'.repeat(Math.max(1, columns(marked)))
  const text = `${head}${marked}${tail}`.trimEnd()
  if (text === '') return []
  const indent = /^ */.exec(text)?.[0].length ?? 0
  const place = Math.max(0, columns(head) - indent)
  return [`  ${text.slice(indent)}`, `  ${' '.repeat(place)}${carets}`]
}

/** Moves a position to the beginning of a UTF-8 character. */
function beginning(line: string, at: number): number {
  let from = Math.max(0, at)
  for (let back = 0; back < 3 && /[\x80-\xbf]/.test(line[from] ?? ''); back++) from--
  return from
}

/** Moves a position to the end of a UTF-8 character. */
function ending(line: string, at: number): number {
  let to = at
  for (let on = 0; on < 3 && /[\x80-\xbf]/.test(line[to] ?? ''); on++) to++
  return to
}

function show(bytes: string): string {
  return clean(decodeBytes(bytes.replaceAll('\t', ' ')))
}

/** The columns that a text takes in a terminal: full-width characters take two, combining ones none. */
function columns(text: string): number {
  if (/^[ -~]*$/.test(text)) return text.length
  let sum = 0
  for (const character of text) {
    sum += /\p{M}/u.test(character) ? 0 : isWide(character.codePointAt(0) ?? 0) ? 2 : 1
  }
  return sum
}

/** East Asian Wide and Fullwidth of Unicode's UAX #11, in its large blocks. */
function isWide(code: number): boolean {
  return (
    (code >= 0x1100 && code <= 0x115f) ||
    (code >= 0x2e80 && code <= 0xa4cf) ||
    (code >= 0xac00 && code <= 0xd7a3) ||
    (code >= 0xf900 && code <= 0xfaff) ||
    (code >= 0xfe30 && code <= 0xfe6f) ||
    (code >= 0xff00 && code <= 0xff60) ||
    (code >= 0xffe0 && code <= 0xffe6) ||
    (code >= 0x1f300 && code <= 0x1faff) ||
    (code >= 0x20000 && code <= 0x3fffd)
  )
}
