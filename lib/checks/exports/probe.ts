/** `@lvs/checks/probe` has the ways to ask a host or the network, and their outcomes. */

export type { ConfigFileOrigin } from '../probe/files/copied-include.ts'
export { listParents } from '../probe/files/directory.ts'
export type { DiskSpace } from '../probe/files/disk-space.ts'
export { readFile } from '../probe/files/file.ts'
export { FileChangeTracker, statOf } from '../probe/files/file-changes.ts'
export { describeFile, type FileFacts } from '../probe/files/file-facts.ts'
export { matches } from '../probe/files/glob.ts'
export { formatAcl } from '../probe/files/grant-access.ts'
export { enableLinkGuard, explainForeignLink, followLinksOfRoot } from '../probe/files/link-guard.ts'
export { nameOnHost } from '../probe/files/process-root.ts'
export { findOwnId, type ListedFile, type StateDirectory } from '../probe/files/state-directory.ts'
export {
  makeReadOnly,
  nameFile,
  openStored,
  type Parser,
  type StateFileProbes,
  StoredFile,
} from '../probe/files/stored-file.ts'
export type { StateFileDeclaration } from '../probe/files/stored-files.ts'
export { type Watched, watchConfig } from '../probe/files/watch-config.ts'
export { collectGarbage, stopCountingGarbage } from '../probe/force-gc.ts'
export { noteGap } from '../probe/gaps.ts'
export { hasNetAdmin } from '../probe/host/capabilities.ts'
export { findCheckNrpe, isCutByNrpe, pluginDirectories, runNrpe } from '../probe/host/check-nrpe.ts'
export { parseCompleteConfig, readModel } from '../probe/host/config-model.ts'
export { type CounterRise, findRises } from '../probe/host/counter-history.ts'
export { readDevices } from '../probe/host/devices.ts'
export { readFirewall } from '../probe/host/firewall.ts'
export type { FirewallSnapshot } from '../probe/host/firewall-reading.ts'
export { probeNeighbourMacs } from '../probe/host/first-hop.ts'
export { repeatCheck } from '../probe/host/health/repeat.ts'
export { nameSettings, namesPort, readSettings } from '../probe/host/idle-units.ts'
export {
  matchRoute,
  queryInterfaces,
  queryIp,
  readDefaultRoutes,
  readFouPorts,
  readInterfaces,
  readRoute,
} from '../probe/host/iproute.ts'
export { readServiceCounters } from '../probe/host/ipvs.ts'
export { findKeepalived } from '../probe/host/keepalived.ts'
export {
  type ConfigLocation,
  findKeepalivedOf,
  findManager,
  locateByOptions,
  locateConfig,
  readLocated,
} from '../probe/host/keepalived-config.ts'
export { isCrashOfOtherProgram, readLogOf } from '../probe/host/keepalived-log.ts'
export type { KeepalivedManager } from '../probe/host/keepalived-manager.ts'
export type { ChildRole } from '../probe/host/keepalived-pid-files.ts'
export { type Keepalived, processOf } from '../probe/host/keepalived-process.ts'
export { readService, startsAtBoot } from '../probe/host/keepalived-service.ts'
export { readKernelCounters } from '../probe/host/kernel-counters.ts'
export { runSsWithCgroups } from '../probe/host/listeners.ts'
export { readLocalAddresses } from '../probe/host/local-addresses.ts'
export { readLog } from '../probe/host/log.ts'
export { readNeighbours } from '../probe/host/neighbours.ts'
export { isStartedByRoot, readMounts, readProcess } from '../probe/host/processes.ts'
export { readOutput } from '../probe/host/program-output.ts'
export { findFlaw, scriptLimit } from '../probe/host/script-flaw.ts'
export {
  accountOf,
  findStartedPath,
  lacksInterpreter,
  scriptSearchPath,
  searchProgram,
  textLimit,
} from '../probe/host/script-start.ts'
export { readSockets } from '../probe/host/sockets.ts'
export {
  netDirectory,
  readKernelFile,
  readKernelFileStart,
  readProgramOutput,
} from '../probe/host/sources.ts'
export { readSetting, readSysctl } from '../probe/host/sysctl.ts'
export { findBootStartBlocker } from '../probe/host/systemd.ts'
export {
  listNames,
  parseTextFile,
  readHostName,
  readTextFile,
  readTextOrEmpty,
} from '../probe/host/text-file.ts'
export { readUnitLog } from '../probe/host/unit-log.ts'
export { BoundedBytes } from '../probe/http/bounded-bytes.ts'
export type { HttpReply } from '../probe/http/http.ts'
export { matchWithin } from '../probe/http/pattern.ts'
export type { HttpRequest } from '../probe/http/request.ts'
export { type ConnectionFacts, findEarliestExpiry, type TlsFacts } from '../probe/net/connection-facts.ts'
export { buildNrpeVersionRequest } from '../probe/net/nrpe.ts'
export type { PingRequest } from '../probe/net/ping.ts'
export type { ProxyVersion } from '../probe/net/proxy-header.ts'
export { resolve } from '../probe/net/resolve.ts'
export type { Target } from '../probe/net/target.ts'
export { findPortConvention, mayBePlainHttp, nrpePort } from '../probe/net/usual-ports.ts'
export { type Failure, failure, type Outcome, success, valueIfOk } from '../probe/outcome.ts'
export { handleEvents, pause, waitAtMost, waitUntilIdle } from '../probe/pause.ts'
export type { Probes } from '../probe/probes.ts'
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
} from '../probe/programs/command.ts'
export { startGuarded } from '../probe/programs/kill-children.ts'
export { Semaphore } from '../probe/semaphore.ts'
export { forFirstReading, readShared, shareSources } from '../probe/share.ts'
export { explainSystemError } from '../probe/system-error.ts'
export { findFamily } from '../probe/this-host.ts'
export { checkPathTrust, explainChangeable, restrictProbes } from '../probe/untrusted-source.ts'
