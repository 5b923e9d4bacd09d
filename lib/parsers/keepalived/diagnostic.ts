import type { Hint } from '../../core/action.ts'
import type { Mark } from '../../core/mark.ts'

/** A problem that a parser found in a text. The check that reports it decides its state. */
export interface Diagnostic {
  /** The id of the rule, such as `unknown-keyword`. */
  readonly rule: string
  /** One sentence, subject first, no full stop. */
  readonly text: string
  readonly mark?: Mark
  /** What to write or run. */
  readonly hint?: Hint
  /** Other places that belong to the problem, each with its part in it. */
  readonly related?: readonly { readonly mark: Mark; readonly text: string }[]
  /** Where its effect begins: diagnostics of later lines may be mere consequences. */
  readonly from?: Mark
}
