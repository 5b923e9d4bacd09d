import { parserRules } from '@lvs/host/keepalived-conf'
import type { Level } from '@lvs/plugin'
import { makeReporter } from '#core/finding.ts'
import { helperRules } from '#runtime/privileged-helper/rules.ts'
import { backupRules } from '#shared/backup/rules.ts'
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

/** All rules of check_keepalived_config. */
export const configRules = { ...checkRules, ...parserRules, ...hostRules, ...differenceRules } as const

export type ConfigRuleId = keyof typeof configRules

export const report = makeReporter(configRules)

/** Returns the state of a rule. Thresholds of `backup-age` only give a WARNING. */
export function stateOf(rule: ConfigRuleId): Level {
  const { state } = configRules[rule]
  return state === 'range' ? 'WARNING' : state
}
