import type { Rules } from '@lvs/host/findings'
import { makeReporter } from '#core/finding.ts'
import { helperRules } from '#runtime/privileged-helper/rules.ts'
import { takeoverRules } from '#shared/takeover/rules.ts'
import { differenceRules } from './differences/rules.ts'
import { healthRules } from './health/rules.ts'
import { inputRules } from './inputs/rules.ts'
import { loadRules } from './load/rules.ts'
import { outageRules } from './outages/rules.ts'
import { remoteRules } from './pools/rules.ts'
import { shareRules } from './shares/rules.ts'

/** What check_ipvs_drift can report, outages first. */
export const driftRules = {
  ...outageRules,
  ...healthRules,
  ...differenceRules,
  ...shareRules,
  ...takeoverRules,
  ...loadRules,
  ...inputRules,
  ...remoteRules,
  ...helperRules,
} as const satisfies Rules

export type DriftRule = keyof typeof driftRules

/** Makes a finding of a rule of check_ipvs_drift. */
export const report = makeReporter(driftRules)
