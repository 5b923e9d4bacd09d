/** Turns a `log_format` into a pattern that only cuts a line where no text of a client can move the cut. */
import { findVariable, needsProof, type Variable } from './variables.ts'

export interface LogFormat {
  readonly name: string
  readonly text: string
  /** The value of `escape=`. */
  readonly escaping: string
}

/** A variable, with the text that follows it. */
export interface LogFormatPart extends Variable {
  readonly name: string
  readonly after: string
  readonly needsProof: boolean
  /** Its group in the pattern. */
  readonly group: number
}

/** Adjacent variables whose borders depend on the line. The group of the first one gets the text of all. */
export type AdjacentVariables = readonly LogFormatPart[]

export interface LogLineLayout {
  readonly pattern: RegExp
  readonly parts: readonly LogFormatPart[]
  readonly runs: readonly AdjacentVariables[]
}

export const variableName: RegExp = /\$(\{\w+\}|\w+)/g

/** How a line is cut, and the pattern of a client's text. No value contains a `border`, because nginx escapes it. */
const escaped = { border: /(["\t\n])/, text: String.raw`[^"\t\n\\]*(?:\\.[^"\t\n\\]*)*` }
const unescaped = { border: /(\n)/, text: String.raw`[^\n]*` }

/** Returns a pattern for whole lines with one group for each variable, and the runs that need a further split. */
export function compileLayout({ text, escaping }: LogFormat): LogLineLayout {
  const syntax = escaping === 'none' ? unescaped : escaped
  const parts: LogFormatPart[] = []
  const runs: AdjacentVariables[] = []
  const patterns: string[] = text.split(syntax.border).map(segment => {
    const [start = '', ...rest] = segment.split(variableName)
    const own: LogFormatPart[] = listParts(rest, parts.length + 1)
    const run: AdjacentVariables = findRun(own)
    parts.push(...own)
    if (run.length > 1) runs.push(run.map(part => (part === run.at(-1) ? { ...part, after: '' } : part)))
    const groups: string[] = own.map(part => {
      const after: string = RegExp.escape(part.after)
      if (run.length > 1 && run.includes(part))
        return `(${part === run[0] ? syntax.text : ''})${part === run.at(-1) ? after : ''}`
      const { letter, longest } = part.shape ?? {}
      return `(${letter ? `${letter.source}*` : (longest?.source ?? syntax.text)})${after}`
    })
    return RegExp.escape(start) + groups.join('')
  })
  return { pattern: new RegExp(`^${patterns.join('')}$`), parts, runs }
}

/** Builds the parts of a format. `pieces` alternates between a variable and the text after it. */
function listParts(pieces: readonly string[], firstGroup: number): LogFormatPart[] {
  return pieces.flatMap((piece, at) => {
    if (at % 2 === 1) return []
    const name: string = piece.replace(/[{}]/g, '').toLowerCase()
    return {
      ...findVariable(name),
      name,
      needsProof: needsProof(name),
      after: pieces[at + 1] ?? '',
      group: firstGroup + at / 2,
    }
  })
}

/**
 * Returns the variables that a pattern cannot separate.
 * It removes from both ends those whose values cannot contain their separator.
 * `shape` is absent if a client may choose any text. Its `letter` matches one character, and is absent for a fixed length.
 */
function findRun(parts: readonly LogFormatPart[]): AdjacentVariables {
  const endsAt = ({ shape }: LogFormatPart, separator: string = ''): boolean =>
    shape !== undefined && (!shape.letter || [...separator].some(each => !shape.letter?.test(each)))
  const first: number = parts.findIndex(part => !endsAt(part, part.after))
  const last: number = parts.findLastIndex((part, at) => !endsAt(part, parts[at - 1]?.after))
  return first < 0 ? [] : parts.slice(first, last + 1)
}
