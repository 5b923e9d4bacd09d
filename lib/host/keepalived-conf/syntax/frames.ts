/** The stack of line sources (files, sequences and multi-line definitions) from which `expand` reads keepalived.conf. */

import { formatCount } from '@lvs/plugin/text'
import { inspect } from '#findings/action.ts'
import type { Diagnostic } from '../diagnostic.ts'
import type { IncludeRequest, SourceFile, Sources } from '../sources.ts'
import type { Changes } from '../version.ts'
import { configLimits, costOfReading } from './budget.ts'
import type { Definitions } from './definitions.ts'
import { decomment, unmatchedQuote } from './lex.ts'
import type { Sequence } from './sequence.ts'
import { columnOf, decodeLine, markOf, type TextLine } from './text-line.ts'

/**
 * fgets() of keepalived reads at most this many bytes at once (MAXBUF of its lib/parser.h, less the NUL). keepalived reads
 * the rest as a separate line.
 */
export const bufferLimit = 1023
export const depthLimit = 50
const diagnosticLimit = 1_000

export interface FileFrame {
  readonly kind: 'file'
  readonly file: SourceFile
  /** Offset of the next character to read, and the number of its line. */
  at: number
  line: number
  /** Where that line begins and ends. */
  start: number
  end: number
}

/** A source of lines. The reader reads the last opened one first. */
export type Frame =
  | FileFrame
  | { readonly kind: 'sequence'; readonly sequence: Sequence; at: number }
  | { readonly kind: 'definition'; readonly texts: readonly string[]; readonly use: TextLine; at: number }

/** The state of expand(). */
export interface ExpansionState {
  readonly sources: Sources
  readonly configId: string
  readonly changes: Changes
  readonly definitions: Definitions
  readonly frames: Frame[]
  readonly lines: TextLine[]
  readonly diagnostics: Diagnostic[]
  readonly wanted: Map<string, IncludeRequest>
  readonly conditions: Map<string, boolean>
  /** Name of a definition that continues on the next line, after a backslash. */
  open: string | undefined
  /** What is left of the budget: see budget.ts. */
  left: number
}

/** Opens a file as the next one to read. Files that keepalived skips are not opened. */
export function openFile(state: ExpansionState, file: SourceFile): void {
  if (file.status === 'read')
    state.frames.push({ kind: 'file', file, at: 0, line: 1, start: 0, end: lineEnd(file.text, 0) })
}

/** Returns the next line of the last opened frame. Removes frames that have no more lines. */
export function readFrame(state: ExpansionState): TextLine | undefined {
  for (;;) {
    const frame = state.frames.at(-1)
    if (frame === undefined) return undefined
    const line = frame.kind === 'file' ? readPhysical(state, frame) : readGeneratedLine(state, frame)
    if (line !== undefined) return spendBudget(state, line, costOfReading(line.text)) ? line : undefined
    state.frames.splice(state.frames.lastIndexOf(frame), 1)
  }
}

function readGeneratedLine(
  state: ExpansionState,
  frame: Exclude<Frame, { kind: 'file' }>,
): TextLine | undefined {
  const at = frame.at++
  if (frame.kind === 'definition') {
    const text = frame.texts[at]
    return text === undefined
      ? undefined
      : { ...frame.use, text, columns: Array<number>(text.length).fill(columnOf(frame.use, 0)) }
  }
  if (at >= frame.sequence.count) return undefined
  for (const [name, value] of frame.sequence.values(at)) {
    state.left -= costOfReading(value)
    state.definitions.set(name, { lines: [value], multiline: false })
  }
  return frame.sequence.line
}

/** Adds diagnostics, unless `diagnosticLimit` is reached. */
export function report(state: ExpansionState, diagnostics: readonly Diagnostic[]): void {
  if (state.diagnostics.length < diagnosticLimit) state.diagnostics.push(...diagnostics)
}

/** Takes from the budget. If it is used up, stops reading, reports that, and returns false. */
export function spendBudget(state: ExpansionState, line: TextLine, cost: number): boolean {
  state.left -= cost
  if (state.left >= 0) return true
  if (state.frames.length === 0) return false
  state.frames.length = 0
  state.diagnostics.push({
    rule: 'too-much',
    text: `the configuration is too large, so the check stops here: its limit is about ${formatCount(configLimits.generated)} generated lines or ${formatCount(configLimits.realServers)} real servers`,
    mark: markOf(line),
    hint: [inspect('Find long sequences, and sequences or includes inside each other')],
  })
  return false
}

/**
 * Reads one line of a file without its comment. A line longer than keepalived's buffer is read in several
 * parts.
 */
function readPhysical(state: ExpansionState, frame: FileFrame): TextLine | undefined {
  const { text, path } = frame.file
  if (frame.at >= text.length) return undefined
  const cut = Math.min(frame.end, frame.at + bufferLimit)
  const columns = frame.at - frame.start + 1
  const part = text.slice(frame.at, cut)
  const isIgnored =
    state.changes.has('ignoresBrokenLines') &&
    (part.length === bufferLimit || (part.includes('\0') && frame.end < text.length))
  const raw = { text: isIgnored ? '' : cString(part), file: path, line: frame.line, columns }
  frame.at = cut
  state.left -= part.length
  if (cut === frame.end) {
    frame.at = frame.start = cut + 1
    frame.end = lineEnd(text, frame.at)
    frame.line++
  }
  const { line, unterminated } = decomment(raw, state.changes)
  if (unterminated) report(state, [unmatchedQuote(line)])
  if (line.text === '') state.open = undefined
  return decodeLine(line)
}

function lineEnd(text: string, start: number): number {
  const found = text.indexOf('\n', start)
  return found < 0 ? text.length : found
}

/** Cuts the text at its first NUL, where a C string ends, and removes CR from its end. */
function cString(text: string): string {
  const nul = text.indexOf('\0')
  return withoutReturns(nul < 0 ? text : text.slice(0, nul))
}

/** Removes CR from the end of a line, as keepalived does. */
export function withoutReturns(line: string): string {
  let end = line.length
  while (line[end - 1] === '\r') end--
  return line.slice(0, end)
}
