/** Groups a syntax mistake with the errors that follow from it, so that they are reported as one diagnostic. */

import { quote } from '@lvs/plugin/text'
import type { Diagnostic } from '../diagnostic.ts'
import { maskSecrets } from '../file/secrets.ts'
import type { Note } from '../report.ts'
import { type Statement, textOf } from '../tree.ts'

/** A mistake, the index of its line, and its consequences. */
export interface SyntaxMistake {
  readonly at: number
  readonly diagnostic: Diagnostic
  readonly related: Note[]
}

/** Adds a consequence to a cause, at most one for each place. */
export function addNote({ related }: SyntaxMistake, { text, mark }: Diagnostic): void {
  if (mark === undefined) return
  const { file, line, column } = mark
  const known = related.some(({ mark: at }) => at.line === line && at.column === column && at.file === file)
  if (!known) related.push({ mark, text })
}

/** Returns the diagnostic of a cause with all its consequences, in the order of the lines. */
export function toDiagnostic({ diagnostic, related }: SyntaxMistake): Diagnostic {
  const all = [...(diagnostic.related ?? []), ...related]
  if (all.length === 0) return diagnostic
  const inOrder = all.toSorted(({ mark: a }, { mark: b }) =>
    a.file === b.file ? a.line - b.line || a.column - b.column : 0,
  )
  return { ...diagnostic, related: inOrder }
}

/** Names a block by the text before its brace, short enough for a sentence: `virtual_server 192.0.2.10 80`. */
export function titleOf(text: string): string {
  return quote(maskSecrets(text), 60).slice(1, -1)
}

export function titleOfStatement({ words }: Statement): string {
  return titleOf(textOf(words))
}
