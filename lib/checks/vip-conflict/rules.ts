/** Joins the rule tables of check_vip_conflict. A rule is a problem that the check can report, with a stable id. */

import type { Rules, Values } from '@lvs/host/findings'
import type { Failure } from '@lvs/host/probes'
import { type FindingOf, makeReporter } from '#core/finding.ts'
import { helperRules } from '#runtime/privileged-helper/rules.ts'
import { advertRules } from './adverts/rules.ts'
import { answerRules } from './answers/rules.ts'
import { requestRules } from './requests/rules.ts'

export const conflictRules = {
  ...answerRules,
  ...advertRules,
  ...requestRules,
  ...helperRules,
} as const satisfies Rules

export type ConflictRule = keyof typeof conflictRules

export const report = makeReporter(conflictRules)

/** Reports a probe that has failed. `subject` says what could not be done, and ends with a colon. */
export function reportFailure(
  rule: ConflictRule,
  subject: string,
  { kind, text, hint }: Failure,
  values?: Values,
): FindingOf<ConflictRule> {
  return report(rule, subject + text, { values: { ...values, failure: kind }, actions: hint })
}
