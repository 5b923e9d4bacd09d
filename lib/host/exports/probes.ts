/** `@lvs/host/probes` has the interface of all I/O, its outcomes, and the real probes. */

export { collectGarbage, stopCountingGarbage } from '../probes/force-gc.ts'
export { formats } from '../probes/formats.ts'
export { type GapRecorder, noteGap, noteTimeoutGap } from '../probes/gaps.ts'
export { installCommand } from '../probes/install-command.ts'
export {
  type Failure,
  type FailureKind,
  failure,
  type Outcome,
  overLimit,
  success,
  valueIfOk,
} from '../probes/outcome.ts'
export { handleEvents, pause, waitAtMost, waitUntilIdle } from '../probes/pause.ts'
export type { Probes } from '../probes/probes.ts'
export { readOutput } from '../probes/program-output.ts'
export {
  type CommandOutcome,
  type CommandResult,
  delegateCommands,
  environment,
  explainKill,
  explainTimeout,
  findProgram,
  killGroup,
  limitTime,
  locateProgram,
  runChild,
  runCommand,
} from '../probes/programs/command.ts'
export { startGuarded, withGuard } from '../probes/programs/kill-children.ts'
export { runSudo } from '../probes/programs/sudo.ts'
export { makePing, realProbes } from '../probes/real-probes.ts'
export { Semaphore } from '../probes/semaphore.ts'
export { forFirstReading, readShared, shareCommands, shareSources } from '../probes/share.ts'
export { netDirectory, readKernelFile, readKernelFileStart, readProgramOutput } from '../probes/sources.ts'
export { explainSystemError } from '../probes/system-error.ts'
export { findFamily } from '../probes/this-host.ts'
export {
  checkPathTrust,
  denyPrivilegedAccess,
  explainChangeable,
  restrictProbes,
  type UntrustedSourceFailure,
} from '../probes/untrusted-source.ts'
