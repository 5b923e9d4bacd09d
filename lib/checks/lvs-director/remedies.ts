import type { Remedies } from '../../core/remedy.ts'
import { processRemedies } from './daemon/remedies.ts'
import { remoteRemedies } from './from-outside/remedies.ts'
import { ipvsRemedies } from './ipvs/remedies.ts'
import { restlessRemedies } from './log/flapping-remedies.ts'
import { configAndLogRemedies } from './log/remedies.ts'
import { filterRemedies } from './packet-filter/remedies.ts'
import { pathRemedies } from './path/remedies.ts'
import { instanceRemedies } from './roles/remedies.ts'
import { scriptRemedies } from './roles/script-remedies.ts'
import type { directorRules } from './rules.ts'

export const directorRemedies = {
  ...processRemedies,
  ...instanceRemedies,
  ...scriptRemedies,
  ...ipvsRemedies,
  ...restlessRemedies,
  ...pathRemedies,
  ...configAndLogRemedies,
  ...filterRemedies,
  ...remoteRemedies,
} as const satisfies Remedies<typeof directorRules>
