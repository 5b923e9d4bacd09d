import { clean, shorten } from '@lvs/plugin/text'
import type { LineMark } from '#data/mark.ts'
import { type Action, fix } from '#findings/action.ts'
import type { Diagnostic } from './diagnostic.ts'
import type { ParserRule } from './rules.ts'
import type { Statement, Word } from './tree.ts'
import { type Changes, changesOf } from './version.ts'

/** Another position that belongs to a diagnostic, with a text that explains it. */
export type Note = NonNullable<Diagnostic['related']>[number]

/** The rules for problems that any keyword can have. Each part of keepalived has its own ones. */
interface CommonRules {
  /** keepalived does not accept the value. */
  readonly value: ParserRule
  /** keepalived uses only the beginning of the value. */
  readonly misread: ParserRule
  /** Only the first line counts, and this line repeats it. */
  readonly again: ParserRule
  readonly deprecated: ParserRule
  /** For words without an effect, and for settings that a later line replaces. Absent: these are not reported. */
  readonly silent?: { readonly extra: ParserRule; readonly replaced: ParserRule }
}

/** Adds a diagnostic about a block. The text must not contain a password. A string as hint is the text of one fix. */
export interface ReportDiagnostic {
  (
    rule: ParserRule,
    mark: LineMark | undefined,
    text: string,
    hint?: string | readonly Action[],
    ...related: readonly Note[]
  ): void
  readonly rules: CommonRules
  /** How the version of keepalived that reads the file differs from the oldest one. */
  readonly changes: Changes
}

/** Creates an empty list of diagnostics, and the function that adds to it. */
export function createDiagnosticCollector(
  rules: CommonRules,
  version: string,
): { readonly diagnostics: Diagnostic[]; readonly report: ReportDiagnostic } {
  const diagnostics: Diagnostic[] = []
  const add = (...[rule, mark, text, hint, ...related]: Parameters<ReportDiagnostic>) => {
    diagnostics.push({
      rule,
      text,
      ...(mark === undefined ? {} : { mark }),
      ...(hint === undefined ? {} : { hint: typeof hint === 'string' ? [fix(hint)] : hint }),
      ...(related.length === 0 ? {} : { related }),
    })
  }
  return { diagnostics, report: Object.assign(add, { rules, changes: changesOf(version) }) }
}

/** Returns a note for the end of a block, where keepalived reports problems with the whole block. */
export function endOf({ block }: Statement): readonly Note[] {
  return block?.close === undefined ? [] : [{ mark: block.close, text: 'the block ends here' }]
}

/** Makes a name from the configuration safe and short enough for a message. */
export function nameOf(text: string): string {
  return shorten(clean(text), 60)
}

export function quoted({ text }: Word): string {
  return `'${nameOf(text)}'`
}

/** Returns the place of the value, or of the keyword if it has no value. */
export function valueMark({ words: [keyword, value] }: Statement): LineMark {
  return (value ?? keyword).mark
}

/** Returns a note for the first of two lines or blocks that are the same setting. */
export function noteFirst(mark: LineMark): Note {
  return { mark, text: 'the first one' }
}
