/** `@lvs/host/keepalived` finds the running keepalived, and repeats its health checks. */

export { defaultConfigs } from '../keepalived/command-line.ts'
export { repeatCheck } from '../keepalived/health/repeat.ts'
export type { FailedVerdict, FailureCause, HealthCheckResult } from '../keepalived/health/verdict.ts'
export { readKeepalivedProcessTree } from '../keepalived/probe/family.ts'
export { findKeepalived, type KeepalivedSearchResult, notFound } from '../keepalived/probe/find.ts'
export type { KeepalivedManager } from '../keepalived/probe/manager.ts'
export type { ChildRole } from '../keepalived/probe/pid-files.ts'
export { describeKeepalived, type Keepalived, processOf } from '../keepalived/probe/process.ts'
export {
  findOtherKeepaliveds,
  type KeepalivedLaunch,
  type OtherKeepalived,
  readLaunch,
  readOtherModel,
} from '../keepalived/probe/second-keepalived.ts'
export { readService, startsAtBoot } from '../keepalived/probe/service.ts'
export { installedPrograms, type KeepalivedVersionSource } from '../keepalived/probe/version.ts'
export { readInterpreter, type ScriptDefect } from '../keepalived/scripts/defect.ts'
export { findFlaw, scriptLimit } from '../keepalived/scripts/find-defect.ts'
export {
  accountOf,
  type DescribeFile,
  findStartedPath,
  lacksInterpreter,
  scriptSearchPath,
  searchProgram,
  textLimit,
} from '../keepalived/scripts/script-start.ts'
export { parseTrackedScript } from '../keepalived/scripts/tracked-script.ts'
export { findScriptUser, type ScriptUser } from '../keepalived/scripts/user.ts'
