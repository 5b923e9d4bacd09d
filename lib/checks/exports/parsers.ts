/** `@lvs/checks/parsers` has the parsers for keepalived.conf, logs, IPVS tables and firewalls, and their models. */

export { type AddressRange, contains, readAddressRange } from '../parsers/firewall/address-range.ts'
export { describeRule } from '../parsers/firewall/describe-rule.ts'
export { findTranslation, follow, followMark, mayStop } from '../parsers/firewall/follow.ts'
export {
  answersThroughNat,
  betweenDirectors,
  inboundHooks,
  outboundHooks,
  type Packet,
} from '../parsers/firewall/packet.ts'
export { parseIptablesSave } from '../parsers/firewall/parse-iptables.ts'
export { nameProtocol } from '../parsers/firewall/protocols.ts'
export {
  type Chain,
  type ChainBase,
  type Condition,
  type Hook,
  listValues,
  programIn,
  type Rule as FirewallRule,
  type RuleAction as FirewallAction,
  type Ruleset,
  unknown as unknownCondition,
  type ValueRange,
} from '../parsers/firewall/ruleset.ts'
export { findUndecidedRule, isDropped } from '../parsers/firewall/undecided-rule.ts'
export {
  type HandshakeProtocol,
  type HandshakeResult,
  namesAddress,
  productNames,
  protocols,
} from '../parsers/handshake/handshake-result.ts'
export { parseContainerName, parseStarter } from '../parsers/host/cgroup.ts'
export { formats } from '../parsers/host/formats.ts'
export { findAddressAssignments, type Interface, isLoopback, isRunning } from '../parsers/host/interface.ts'
export {
  type Fields,
  isObject,
  objectsIn,
  parseJson,
  parseObjects,
  textIn,
  textsIn,
} from '../parsers/host/json.ts'
export { defaultConfigs } from '../parsers/host/keepalived-process.ts'
export { localRouteOf, parseLocalRoutes } from '../parsers/host/local-route.ts'
export { findMount, type Mount, parseMounts, translatePath } from '../parsers/host/mounts.ts'
export { isPermanent, isUnanswered, type Neighbour } from '../parsers/host/neighbour.ts'
export { readEndpoint } from '../parsers/host/parse-sockets.ts'
export { readInterpreter, type ScriptDefect, type ScriptStarter } from '../parsers/host/script/script-flaw.ts'
export {
  parseShell,
  type ShellCommand,
  type Statement as ShellStatement,
} from '../parsers/host/script/shell.ts'
export { expandCommand, listAssignments, parseEnvironmentFile } from '../parsers/host/service-unit.ts'
export { isWildcard, type Socket } from '../parsers/host/socket.ts'
export {
  estimateStateTimeouts,
  formatHexEndpoint,
  type IpvsConnection,
  keyOf,
  parseConnections,
  parseFlows,
  parseTemplates,
} from '../parsers/ipvs/connections.ts'
export { parseTimeouts, type Timeouts } from '../parsers/ipvs/limits.ts'
export { parseTable } from '../parsers/ipvs/parse-table.ts'
export { findScheduler } from '../parsers/ipvs/schedulers.ts'
export type { IpvsTrafficCounters } from '../parsers/ipvs/statistics.ts'
export type { TableServer, TableService } from '../parsers/ipvs/table.ts'
export { toModel, toVirtualServer } from '../parsers/ipvs/virtual-servers.ts'
export type { ConfigRule } from '../parsers/keepalived/config-rule.ts'
export {
  address,
  balancing,
  candidate,
  configurationSchema,
  type DescribedChecker,
  type DescribedInstance,
  type DescribedModel,
  type DescribedRealServer,
  type DescribedVirtualServer,
  elections,
  type OtherServer,
  type PublicQuestion,
  path,
  port,
  tooManyServices,
  tunnel,
  word,
} from '../parsers/keepalived/configuration.ts'
export {
  type DetailedTracker,
  type ElectionSettings,
  findScript,
  listTrackers,
  maxTrackers,
  type NotifyScript,
  plainProgram,
  type Tracker,
} from '../parsers/keepalived/election-settings.ts'
export { conceal } from '../parsers/keepalived/file/conceal.ts'
export { findSecret, hidden } from '../parsers/keepalived/file/secrets.ts'
export { adviseOnDrops } from '../parsers/keepalived/lint-model.ts'
export { matchInstances } from '../parsers/keepalived/match-instances.ts'
export type {
  Checker,
  CheckerUrl,
  HealthCheckRequest,
  Model,
  Script,
  Sourced,
} from '../parsers/keepalived/model.ts'
export { findMasterScript } from '../parsers/keepalived/notify.ts'
export { findOwnServers, isOwnServer } from '../parsers/keepalived/own-servers.ts'
export type { ParsedSyntax } from '../parsers/keepalived/parse.ts'
export { maxPools, namePool } from '../parsers/keepalived/pools.ts'
export type { KnownFiles, ReadConfig } from '../parsers/keepalived/read.ts'
export { type Config, filesOf, linesOf, readFiles } from '../parsers/keepalived/read-config.ts'
export { parserRules } from '../parsers/keepalived/rules.ts'
export { listNeededVips, listVipsWithoutVrrp, servicesOf } from '../parsers/keepalived/services.ts'
export { type ConfigFiles, listFiles, type Sources } from '../parsers/keepalived/sources.ts'
export { type Statement, textOf } from '../parsers/keepalived/tree.ts'
export { findTwinMarks } from '../parsers/keepalived/twin-marks.ts'
export { usualUdpPayload } from '../parsers/keepalived/udp-check.ts'
export { changesOf, isNewer, newestVersion, unknownVersion } from '../parsers/keepalived/version.ts'
export { suggestCheck } from '../parsers/keepalived/virtual-server/suggest-check.ts'
export { listLogErrorOnsets } from '../parsers/log/errors.ts'
export type { LoggedCause, LogLine, Reload } from '../parsers/log/event.ts'
export { findReloads } from '../parsers/log/reloads.ts'
export { externalCauseKinds } from '../parsers/log/role-history.ts'
export { findServerChanges } from '../parsers/log/server-changes.ts'
export { refusals, type ScriptRefusal, type TrackingLog } from '../parsers/log/tracking.ts'
export { findTransitions } from '../parsers/log/transitions.ts'
export { hideWords } from '../parsers/redaction/echoes.ts'
export { isHarmlessHeader } from '../parsers/redaction/headers.ts'
export { redactToolMessage } from '../parsers/redaction/redact.ts'
export { asksForActiveVault, findAskedRole } from '../parsers/role.ts'
export { itemsOfLists, list, type TypeOf } from '../parsers/schema.ts'
