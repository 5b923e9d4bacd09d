/** `@lvs/host/log` finds and reads the log of keepalived, and extracts its events. */

export type { LogClock } from '../log/parse/clock.ts'
export { type JudgedConfig, unavailableConfig } from '../log/parse/complaints.ts'
export { aboutLogError, findLogErrors, listLogErrorOnsets } from '../log/parse/errors.ts'
export type {
  LogError,
  LogGap,
  LoggedCause,
  LoggingFailure,
  LogLine,
  LogReadResult,
  Reload,
  ServerChange,
  UnreadLogPart,
  VrrpState,
} from '../log/parse/event.ts'
export { entryExists } from '../log/parse/existing-entries.ts'
export type { LogAnalysisContext } from '../log/parse/fault-duration.ts'
export { aboutFaultCause } from '../log/parse/fault-errors.ts'
export { readStamp } from '../log/parse/formats/stamp.ts'
export { compareFiles } from '../log/parse/rejection-errors.ts'
export { findReloads, reloadOf, withoutAbortedStarts } from '../log/parse/reloads.ts'
export { readRoleEvent } from '../log/parse/role-events.ts'
export {
  buildRoleHistories,
  type PriorityChange,
  type RoleChange,
  type RoleHistory,
} from '../log/parse/role-history.ts'
export { findServerChanges } from '../log/parse/server-changes.ts'
export { aboutService } from '../log/parse/subjects.ts'
export { followTracking, refusals, type ScriptRefusal, type TrackingLog } from '../log/parse/tracking.ts'
export { findTransitions } from '../log/parse/transitions.ts'
export { findRepeatedLines, type RepeatedLine } from '../log/parse/unknown-lines.ts'
export { isCrashOfOtherProgram, type LogOwner, readLogOf } from '../log/probe/keepalived-log.ts'
export { readLog } from '../log/probe/log.ts'
export type { LastRun } from '../log/probe/log-request.ts'
export { findLoggingFailure } from '../log/probe/log-silence.ts'
export { addDeletedLines, type SeenInstance } from '../log/probe/saved-log-lines.ts'
export {
  findFrequentError,
  findLastError,
  type LoggedError,
  maxErrors,
  readUnitLog,
  selectErrors,
  type UnitLine,
} from '../log/probe/unit-log.ts'
