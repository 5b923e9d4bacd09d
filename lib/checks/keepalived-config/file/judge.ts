import { type Finding, state } from '../../../core/finding.ts'
import type { Remark } from '../facts.ts'
import { type checkRules, stateOf } from '../rules.ts'

/** A problem, in the state of its rule. */
export function report(rule: keyof typeof checkRules, text: string, hint?: string): Finding {
  return state(stateOf(rule), text, { rule, hint })
}

/** A problem that was found while the configuration was read. */
export function toFinding({ rule, text, mark, hint, details }: Remark): Finding {
  const span = mark && { file: mark.file, line: mark.line, column: mark.column }
  return state(stateOf(rule), text, { rule, span, hint, details })
}
