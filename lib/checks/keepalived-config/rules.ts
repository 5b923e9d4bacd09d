import type { Level } from '@lvs/plugin'
import { makeReporter } from '#core/finding.ts'
import { parserRules } from '#parsers/keepalived/rules.ts'
import { helperRules } from '#runtime/privileged-helper/rules.ts'
import { backupRules } from './backup/rules.ts'
import { readingRules } from './file/rules.ts'
import { hostRules } from './host/rules.ts'
import { testRules } from './keepalived-test/rules.ts'
import { differenceRules, peerRules } from './pair/rules.ts'

/** The rules that report no mistake in a configuration. */
export const checkRules = {
  ...readingRules,
  ...peerRules,
  ...backupRules,
  ...testRules,
  ...helperRules,
} as const

export const rules = { ...checkRules, ...parserRules, ...hostRules, ...differenceRules } as const

export type ConfigRuleId = keyof typeof rules

export const report = makeReporter(rules)

/** Returns the state of a rule. Thresholds of `backup-age` only give a WARNING. */
export function stateOf(rule: ConfigRuleId): Level {
  const { state } = rules[rule]
  return state === 'range' ? 'WARNING' : state
}
