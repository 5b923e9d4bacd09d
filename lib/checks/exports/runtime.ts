/** `@lvs/checks/runtime` has what runs a check: its definition, and the client of the privileged helper. */

export { parts } from '../registry.ts'
export { endpoint } from '../runtime/address-kinds.ts'
export { type AnyMode, type Call, type Check, type CheckEnvironment, defineMode } from '../runtime/check.ts'
export { openIniFiles } from '../runtime/ini-files.ts'
export { main, mainOf, ownProcess, runViaHelperIfAvailable } from '../runtime/main.ts'
export { type FactSource, factSources, type SourceId } from '../runtime/permissions.ts'
export { forwardCall } from '../runtime/privileged-helper/forward.ts'
export {
  type FailedHelperCall,
  type HelperRequest,
  identifyNetwork,
  requestHelperOnce,
  requestHelperWithRetries,
  spareSeconds,
} from '../runtime/privileged-helper/helper-client.ts'
export { listRiskyOptions } from '../runtime/privileged-helper/options.ts'
export { helperRules } from '../runtime/privileged-helper/rules.ts'
export { hasSystemd, nameHelper, readAllowed } from '../runtime/privileged-helper/settings.ts'
export { explainCommand, programService } from '../runtime/program.ts'
export { defineCheck } from '../runtime/suite.ts'
export { readSummary } from '../runtime/summary.ts'
export type { Examined } from '../runtime/supervise.ts'
export { synonyms } from '../runtime/synonyms.ts'
export { describeTarget } from '../runtime/target.ts'
export { version } from '../version.ts'
