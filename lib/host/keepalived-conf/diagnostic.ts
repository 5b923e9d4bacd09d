import type { Phrase } from '@lvs/plugin/text'
import type { LineMark } from '#data/mark.ts'
import type { Action } from '#findings/action.ts'
import type { ProblemSubjects } from '#findings/subjects.ts'
import type { Values } from '#findings/values.ts'
import type { ParserRule } from './rules.ts'

/** A problem in a configuration. The check that reports it decides its state. */
export interface Diagnostic<Rule extends string = ParserRule, Text extends Phrase = string> {
  readonly rule: Rule
  /** One sentence, subject first, no full stop. */
  readonly text: Text
  readonly mark?: LineMark
  /** What to write or run. */
  readonly hint?: readonly Action[]
  /** The fix keeps the value that keepalived uses, although other fixes of this rule do not. */
  readonly keepsValue?: true
  /** Other positions that belong to the problem, each with its part in it. */
  readonly related?: readonly { readonly mark: LineMark; readonly text: string }[]
  /** For a missing closing brace: the line before which it belongs. Diagnostics of later lines may be mere consequences. */
  readonly from?: LineMark
  /** Positions in the blocks that the problem concerns. Default: its mark and the related ones. */
  readonly affected?: readonly LineMark[]
  /** What the problem concerns, in place of the lists that its blocks would give. */
  readonly about?: ProblemSubjects
  readonly values?: Values
  /** keepalived exits because of it, although it survives other problems of the same rule. */
  readonly isFatal?: boolean
}
