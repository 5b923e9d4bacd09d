/** `@lvs/host/system` reads processes, mounts, scripts and the units of systemd. */

export { missingProgramsFile } from '../system/missing-programs.ts'
export { parseContainerName, parseStarter } from '../system/parse/cgroup.ts'
export { countProcessors, type LoadAverages, parseLoadAverages } from '../system/parse/load.ts'
export { findMount, type Mount, parseMounts, translatePath } from '../system/parse/mounts.ts'
export { baseName, isAlive, isStopped, type Process } from '../system/parse/processes.ts'
export {
  helperDirectory,
  helperRefusal,
  helperService,
  helperSettings,
  helperWorkerStateDirectory,
  helperWorkerUser,
  locateHelper,
  progress,
} from '../system/privileged-helper.ts'
export { hasNetAdmin } from '../system/probe/capabilities.ts'
export {
  findIdleUnits,
  type InactiveService,
  nameSettings,
  namesPort,
  readSettings,
} from '../system/probe/idle-units.ts'
export { readModules } from '../system/probe/modules.ts'
export {
  compareNetworkNamespace,
  explainHiddenProcesses,
  isInNamespace,
  isOutsideNamespace,
  isStartedByRoot,
  listProcesses,
  readCommandLine,
  readMounts,
  readProcess,
  readUptime,
} from '../system/probe/processes.ts'
export {
  type BootStartBlocker,
  findBootStartBlocker,
  hasUnitFile,
  readLastReload,
  readServiceState,
  readUnitProperties,
} from '../system/probe/systemd.ts'
export { type AgentCheck, isAgentCheck, sshVariable } from '../system/ssh-call.ts'
export { locateSudoRules, sudoRulesDirectory } from '../system/sudo-rules.ts'
export { sudoersRule, sudoersUser, sudoersWord, withTimeout } from '../system/sudoers-word.ts'
export {
  type DistributionFamily,
  type DistributionProfile,
  families,
  formatForDistribution,
  install,
  keepalivedUnit,
  listSystems,
  networkDirectories,
  rulesFiles,
  systems,
  type Tool,
} from '../system/systems.ts'
