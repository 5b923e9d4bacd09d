import type { Remedies } from '../../core/remedy.ts'
import { doorRemedies } from '../../runtime/door/remedies.ts'
import { daemonRemedies } from './daemon/remedies.ts'
import { remoteRemedies } from './from-outside/remedies.ts'
import { ipvsRemedies } from './ipvs/remedies.ts'
import { logRemedies } from './log/remedies.ts'
import { filterRemedies } from './packet-filter/remedies.ts'
import { pathRemedies } from './path/remedies.ts'
import { rolesRemedies } from './roles/remedies.ts'
import type { directorRules } from './rules.ts'

export const directorRemedies = {
  ...daemonRemedies,
  ...rolesRemedies,
  ...ipvsRemedies,
  ...pathRemedies,
  ...logRemedies,
  ...filterRemedies,
  ...remoteRemedies,
  ...doorRemedies,
} as const satisfies Remedies<typeof directorRules>
