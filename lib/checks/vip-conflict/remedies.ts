import type { Remedies } from '../../core/remedy.ts'
import { advertRemedies } from './adverts/remedies.ts'
import { answerRemedies } from './answers/remedies.ts'
import { requestRemedies } from './requests/remedies.ts'
import type { conflictRules } from './rules.ts'

export const conflictRemedies = {
  ...answerRemedies,
  ...advertRemedies,
  ...requestRemedies,
} as const satisfies Remedies<typeof conflictRules>
