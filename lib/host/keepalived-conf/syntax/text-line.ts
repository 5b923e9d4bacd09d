import { decodeParts } from '#data/bytes.ts'
import type { LineMark } from '#data/mark.ts'

/**
 * A line while it is being read. The reader removes comments, replaces definitions and splits lines at braces.
 * Each character keeps its column in the file, so that a message can point to it.
 */
export interface TextLine {
  readonly text: string
  readonly file: string
  /** Counted from 1. */
  readonly line: number
  /** Column of each character, or only of the first one if the others follow without a gap. */
  readonly columns: number | readonly number[]
}

/** Column of a character, counted from 1. After the end of the line: the column after the last character. */
export function columnOf(line: TextLine, at: number): number {
  if (typeof line.columns === 'number') return line.columns + at
  return line.columns[at] ?? (line.columns.at(-1) ?? 0) + 1
}

/** The mark of the characters from `start` up to `end`. */
export function markOf(line: TextLine, start = 0, end = line.text.length): LineMark {
  const column = columnOf(line, start)
  const length = end > start ? Math.max(1, columnOf(line, end - 1) - column + 1) : 1
  return { file: line.file, line: line.line, column, length }
}

export function sliceLine(line: TextLine, start: number, end = line.text.length): TextLine {
  const { text, file, line: number, columns } = line
  if (start === 0 && end === text.length) return line
  return {
    text: text.slice(start, end),
    file,
    line: number,
    columns: typeof columns === 'number' ? columns + start : columns.slice(start, end),
  }
}

/** Replaces a part of the line. All of the new text points to the beginning of the old text. */
export function replaceIn(line: TextLine, start: number, end: number, by: string): TextLine {
  const columns: number[] = []
  for (let at = 0; at < start; at++) columns.push(columnOf(line, at))
  for (let at = 0; at < by.length; at++) columns.push(columnOf(line, start))
  for (let at = end; at < line.text.length; at++) columns.push(columnOf(line, at))
  return { ...line, text: line.text.slice(0, start) + by + line.text.slice(end), columns }
}

/** Turns the bytes of a line into text. Each character keeps the column of its first byte. */
export function decodeLine(line: TextLine): TextLine {
  if (!/[\x80-\xff]/.test(line.text)) return line
  const parts = [...decodeParts(line.text)]
  const columns = parts.flatMap(({ start, text }) =>
    Array.from({ length: text.length }, (_, at) => columnOf(line, text > '\x7f' ? start : start + at)),
  )
  return { ...line, text: parts.map(({ text }) => text).join(''), columns }
}

export function trimEnd(line: TextLine): TextLine {
  let end = line.text.length
  while (end > 0 && isBlank(line.text[end - 1])) end--
  return sliceLine(line, 0, end)
}

export function trimStart(line: TextLine): TextLine {
  let start = 0
  while (isBlank(line.text[start])) start++
  return sliceLine(line, start)
}

/** True for blanks and tabs only. Other white space separates words, but keepalived does not strip it. */
export function isBlank(character: string | undefined): boolean {
  return character === ' ' || character === '\t'
}
