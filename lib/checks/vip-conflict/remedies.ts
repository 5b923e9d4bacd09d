import type { Remedies } from '../../core/remedy.ts'
import { holderRemedies } from './answers/remedies.ts'
import { moveRemedies } from './neighbour-entry/remedies.ts'
import { unknownRemedies } from './requests/remedies.ts'
import type { conflictRules } from './rules.ts'

/** The remedy for each rule of check_vip_conflict. */
export const conflictRemedies = {
  ...holderRemedies,
  ...moveRemedies,
  ...unknownRemedies,
} as const satisfies Remedies<typeof conflictRules>
