import { TableError } from './table-error.ts'

/** Longer than any line of a table. */
const lineLimit = 2_000

/** The number of the line that is read. */
export interface Position {
  line: number
}

/** The lines of a text that are not empty, one at a time, because the text may be large. */
export function* eachLine(text: string, position: Position): Generator<string> {
  for (let from = 0; from < text.length; ) {
    const newline = text.indexOf('\n', from)
    const end = newline < 0 ? text.length : newline
    position.line++
    if (end - from > lineLimit)
      throw new TableError(`the line has ${end - from} characters, but the limit is ${lineLimit}`)
    const line = text.slice(from, text[end - 1] === '\r' ? end - 1 : end)
    if (line.trim() !== '') yield line
    from = end + 1
  }
}

export function splitWords(line: string): string[] {
  return line.match(/[^ \t]+/g) ?? []
}
