import { clean } from '@lvs/plugin/text'
import { decodeBytes } from './bytes.ts'
import { countColumns } from './columns.ts'
import type { LineMark } from './mark.ts'

/** Characters shown of a line. */
const width = 100
/** Characters shown before the mark if the beginning is cut off. */
const before = 40

/**
 * Renders the line of a mark and, below it, carets under the marked text. Cuts a long line around the mark. Returns
 * nothing for an empty line.
 * @param line one character for each byte, without the line break. The column (from 1) and the length of the mark count bytes.
 */
export function renderSnippet(line: string, mark: Pick<LineMark, 'column' | 'length'>): readonly string[] {
  const start = Math.min(Math.max(0, mark.column - 1), line.length)
  const end = ending(line, Math.min(line.length, start + Math.max(1, mark.length)))
  const from = beginning(line, line.length <= width ? 0 : Math.min(start - before, line.length - width))
  const to = ending(line, Math.min(line.length, from + width))
  const head = `${from > 0 ? '…' : ''}${show(line.slice(from, start))}`
  const marked = show(line.slice(start, Math.min(end, to)))
  const tail = `${show(line.slice(Math.min(end, to), to))}${to < line.length ? '…' : ''}`
  const carets = '^'.repeat(Math.max(1, countColumns(marked)))
  const text = `${head}${marked}${tail}`.trimEnd()
  if (text === '') return []
  const indent = /^ */.exec(text)?.[0].length ?? 0
  const place = Math.max(0, countColumns(head) - indent)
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
