import type { Remedies } from '../../core/remedy.ts'
import { doorRemedies } from '../../runtime/door/remedies.ts'
import { differenceRemedies } from './differences/remedies.ts'
import { healthRemedies } from './health/remedies.ts'
import { inputRemedies } from './inputs/remedies.ts'
import { loadRemedies } from './load/remedies.ts'
import { outageRemedies } from './outages/remedies.ts'
import type { driftRules } from './rules.ts'
import { shareRemedies } from './shares/remedies.ts'

export const driftRemedies = {
  ...outageRemedies,
  ...healthRemedies,
  ...differenceRemedies,
  ...shareRemedies,
  ...loadRemedies,
  ...inputRemedies,
  ...doorRemedies,
} as const satisfies Remedies<typeof driftRules>
