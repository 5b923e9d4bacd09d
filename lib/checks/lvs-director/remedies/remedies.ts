import type { Remedies } from '../../../core/remedy.ts'
import { packetFilterRemedies } from '../../packet-filter/remedies.ts'
import type { directorRules } from '../rules.ts'
import { configAndLogRemedies } from './config-and-log.ts'
import { instanceRemedies } from './instances.ts'
import { ipvsRemedies } from './ipvs.ts'
import { networkRemedies } from './network.ts'
import { markRemedies } from './packet-filter.ts'
import { pathRemedies } from './path.ts'
import { processRemedies } from './processes.ts'
import { remoteRemedies } from './remote.ts'
import { restlessRemedies } from './restless.ts'
import { scriptRemedies } from './scripts.ts'

export const directorRemedies = {
  ...processRemedies,
  ...instanceRemedies,
  ...networkRemedies,
  ...scriptRemedies,
  ...ipvsRemedies,
  ...restlessRemedies,
  ...pathRemedies,
  ...configAndLogRemedies,
  ...packetFilterRemedies,
  ...markRemedies,
  ...remoteRemedies,
} as const satisfies Remedies<typeof directorRules>
