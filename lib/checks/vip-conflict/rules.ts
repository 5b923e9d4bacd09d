import { makeReporter } from '../../core/finding.ts'
import type { Rules } from '../../core/rule.ts'
import { advertRules } from './adverts/rules.ts'
import { answerRules } from './answers/rules.ts'
import { neighbourEntryRules } from './neighbour-entry/rules.ts'
import { requestRules } from './requests/rules.ts'

/** What check_vip_conflict can report. */
export const conflictRules = {
  ...answerRules,
  ...advertRules,
  ...neighbourEntryRules,
  ...requestRules,
} as const satisfies Rules

export type ConflictRule = keyof typeof conflictRules

export const report = makeReporter(conflictRules)
