/** `@lvs/checks/core` has addresses, services, lists, actions and findings. */

export {
  type Action,
  addLastingSteps,
  daemon,
  elsewhere,
  fix,
  type Hint,
  inspect,
  joinCommands,
  mergeHints,
  orElse,
  repeatFor,
  rollOut,
  runAfter,
  runCommand,
  untilReboot,
} from '../core/action.ts'
export {
  addressesOf,
  familyOf,
  isLoopbackAddress,
  parseAddress,
  parseNetwork,
  vipsOf,
} from '../core/address.ts'
export { decodeBytes } from '../core/bytes.ts'
export { checksum, checksumOfSecret } from '../core/checksum.ts'
export { countColumns } from '../core/columns.ts'
export { describeAge, describeDaysLeft } from '../core/days.ts'
export {
  type Endpoint,
  explainLongName,
  formatEndpoint,
  guessHost,
  parseEndpoint,
  parseHost,
  toAsciiName,
} from '../core/endpoint.ts'
export {
  aboutAll,
  type FindingOf,
  joinAbout,
  listLimit,
  makeReporter,
  type ProblemSubjects,
  worstImpact,
} from '../core/finding.ts'
export { firewallKind } from '../core/firewall-gap.ts'
export { groupAlike, type NonEmpty } from '../core/group-alike.ts'
export { findOutputLimit, limits, outputLimits } from '../core/limits.ts'
export {
  extractValues,
  findMax,
  findNamed,
  hasNamed,
  keysOf,
  namesOf,
  orderBy,
  sumOf,
  unique,
  uniqueBy,
} from '../core/lists.ts'
export type { LineMark } from '../core/mark.ts'
export { missingProgramsFile } from '../core/missing-programs.ts'
export { type FactSource, factSources, type SourceId } from '../core/permissions.ts'
export { partsOf, placeholder, thisHost } from '../core/phrase.ts'
export {
  helperDirectory,
  helperRefusal,
  helperService,
  helperSettings,
  helperWorkerStateDirectory,
  helperWorkerUser,
  locateHelper,
  progress,
} from '../core/privileged-helper.ts'
export { explainCommand, programService } from '../core/program.ts'
export {
  describePause,
  describeReplication,
  isReplicationBroken,
  maxReplicas,
  type Replication,
  replicationReasons,
  replicationStates,
} from '../core/replication.ts'
export {
  formatService,
  keyOfService,
  listPorts,
  namePorts,
  type Protocol,
  type ServiceId,
  type ServicePort,
  shortenKey,
} from '../core/service.ts'
export { omission, type Setting, type SettingKind, settingKinds, withChecksum } from '../core/setting.ts'
export { isAgentCheck, sshVariable } from '../core/ssh-call.ts'
export { isInSubnet, networkOf } from '../core/subnet.ts'
export { locateSudoRules, sudoRulesDirectory } from '../core/sudo-rules.ts'
export { sudoersRule, sudoersUser, sudoersWord, withTimeout } from '../core/sudoers-word.ts'
export { readSummary } from '../core/summary.ts'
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
} from '../core/systems.ts'
export { readZone } from '../core/time-zones.ts'
export type { Tunnel } from '../core/tunnel.ts'
