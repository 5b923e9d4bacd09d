/** `@lvs/host/keepalived-conf` finds, reads and parses keepalived.conf. */

export type { ConfigRule } from '../keepalived-conf/config-rule.ts'
export {
  address,
  balancing,
  candidate,
  configurationSchema,
  type DescribedChecker,
  type DescribedHmac,
  type DescribedInstance,
  type DescribedModel,
  type DescribedRealServer,
  type DescribedVip,
  type DescribedVirtualServer,
  elections,
  type OtherServer,
  type PublicQuestion,
  path,
  port,
  tooManyServices,
  tunnel,
  word,
} from '../keepalived-conf/configuration.ts'
export type { Diagnostic } from '../keepalived-conf/diagnostic.ts'
export { dependsOnVersion, describeDropped } from '../keepalived-conf/dropped.ts'
export {
  type DetailedTracker,
  type ElectionSettings,
  findScript,
  listTrackers,
  maxTrackers,
  type NotifyScript,
  plainProgram,
  type Tracker,
} from '../keepalived-conf/election-settings.ts'
export { conceal } from '../keepalived-conf/file/conceal.ts'
export { type Lines, showLine } from '../keepalived-conf/file/lines.ts'
export { messagePlace } from '../keepalived-conf/file/message-place.ts'
export { findSecret, hidden } from '../keepalived-conf/file/secrets.ts'
export { findPrefix, gatewaysOf, usualPrefix } from '../keepalived-conf/gateways.ts'
export { requiredAccount, usualUser } from '../keepalived-conf/global/account.ts'
export { judgeLines } from '../keepalived-conf/judged-lines.ts'
export { adviseOnDrops } from '../keepalived-conf/lint-model.ts'
export { type InstancePair, matchInstances } from '../keepalived-conf/match-instances.ts'
export { keepFirst } from '../keepalived-conf/merge.ts'
export type {
  Account,
  Checker,
  CheckerUrl,
  GlobalModel,
  HealthCheckRequest,
  HmacKey,
  Method,
  Model,
  NamedInterface,
  Origin,
  RealServer,
  Script,
  Sourced,
  SyncDaemon,
  SyncGroup,
  VirtualServer,
  VirtualServerTarget,
  VrrpInstance,
} from '../keepalived-conf/model.ts'
export { findMasterScript } from '../keepalived-conf/notify.ts'
export { findOwnServers, isOwnServer, listOwnServers } from '../keepalived-conf/own-servers.ts'
export type { ParsedSyntax } from '../keepalived-conf/parse.ts'
export { maxPools, namePool } from '../keepalived-conf/pools.ts'
export { watchConfigFiles } from '../keepalived-conf/probe/config-files.ts'
export { parseCompleteConfig, readModel } from '../keepalived-conf/probe/config-model.ts'
export { withProcessRoot } from '../keepalived-conf/probe/container.ts'
export type { ConfigFileOrigin } from '../keepalived-conf/probe/copied-include.ts'
export {
  type ConfigLocation,
  findConfigAtBoot,
  findKeepalivedOf,
  findManager,
  locateByOptions,
  locateConfig,
  readLocated,
} from '../keepalived-conf/probe/locate.ts'
export {
  findDeletedInclude,
  findMissingInclude,
  findUncopiedDirectory,
} from '../keepalived-conf/probe/lost-includes.ts'
export { findDefaultConfig, resolveConfig } from '../keepalived-conf/probe/running-file.ts'
export { type KnownFiles, type ReadConfig, readConfigOf } from '../keepalived-conf/read.ts'
export { type Config, filesOf, linesOf, readFiles } from '../keepalived-conf/read-config.ts'
export { nameOf } from '../keepalived-conf/report.ts'
export {
  asksForActiveVault,
  findAskedRole,
  findReportedRole,
  isVaultStandby,
  reportsOtherRole,
} from '../keepalived-conf/role.ts'
export { parserRules } from '../keepalived-conf/rules.ts'
export {
  granularityOf,
  listNeededVips,
  listVipsWithoutVrrp,
  serves,
  servicesOf,
  syncDaemonOf,
} from '../keepalived-conf/services.ts'
export { findSoughtProgram } from '../keepalived-conf/sought-program.ts'
export {
  type ConfigFiles,
  isEmptied,
  listFiles,
  type SourceFile,
  type Sources,
} from '../keepalived-conf/sources.ts'
export {
  type KeepalivedProcessRole,
  type Statement,
  type SyntaxTree,
  textOf,
} from '../keepalived-conf/tree.ts'
export { findTwinMarks } from '../keepalived-conf/twin-marks.ts'
export { matchesReply, usualUdpPayload } from '../keepalived-conf/udp-check.ts'
export { readSocketAddress } from '../keepalived-conf/values/address.ts'
export {
  assumesVersion,
  changes,
  changesOf,
  isNewer,
  newestVersion,
  oldestVersion,
  unknownVersion,
} from '../keepalived-conf/version.ts'
export { suggestCheck } from '../keepalived-conf/virtual-server/suggest-check.ts'
export { listDroppableScripts } from '../keepalived-conf/vrrp/dropped-scripts.ts'
