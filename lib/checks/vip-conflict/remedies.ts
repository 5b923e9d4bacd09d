import type { Remedies } from '../../core/remedy.ts'
import { doorRemedies } from '../../runtime/door/remedies.ts'
import { advertRemedies } from './adverts/remedies.ts'
import { answerRemedies } from './answers/remedies.ts'
import { requestRemedies } from './requests/remedies.ts'
import type { conflictRules } from './rules.ts'

export const conflictRemedies = {
  ...answerRemedies,
  ...advertRemedies,
  ...requestRemedies,
  ...doorRemedies,
} as const satisfies Remedies<typeof conflictRules>
