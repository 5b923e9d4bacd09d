/** `@lvs/host/ipvs` reads the table, the counters and the connections of IPVS. */

export { type ConnectionFingerprint, summarizeConnections } from '../ipvs/parse/connection-sample.ts'
export {
  defaultStateTimeouts,
  estimateStateTimeouts,
  findGuessedTimeouts,
  formatHexEndpoint,
  hasHandshake,
  type IpvsConnection,
  isRecent,
  keyOfConnection,
  parseConnections,
  recentConnectionSeconds,
  selectNewConnections,
} from '../ipvs/parse/connections.ts'
export { formatMask } from '../ipvs/parse/field.ts'
export {
  type ConnectionLimits,
  findLowerThreshold,
  parseDaemons,
  parseThresholds,
  parseTimeouts,
  type RunningDaemon,
  type TableThresholds,
  type Timeouts,
  timeoutNames,
} from '../ipvs/parse/limits.ts'
export { parseTable } from '../ipvs/parse/parse-table.ts'
export { findScheduler } from '../ipvs/parse/schedulers.ts'
export type { IpvsTrafficCounters } from '../ipvs/parse/statistics.ts'
export { findSyncDaemons, hasMulticastReceiver, type SyncRole } from '../ipvs/parse/sync-sockets.ts'
export type { Table, TableServer, TableService } from '../ipvs/parse/table.ts'
export { toModel, toVirtualServer } from '../ipvs/parse/virtual-servers.ts'
export { type IpvsadmQuery, type IpvsLimits, queryIpvsadm, readIpvsLimits } from '../ipvs/probe/limits.ts'
export { findOtherOwner, hasKubernetes, type OtherIpvsOwner } from '../ipvs/probe/owners.ts'
export {
  explainIncomplete,
  findRulesText,
  type RulesFile,
  type RulesText,
  readBootRules,
  readRules,
} from '../ipvs/probe/rules-file.ts'
export {
  type FoundTable,
  readConnections,
  readIpvsadmTable,
  readJiffiesRate,
  readLiveStatistics,
  readProcTable,
  readSavedTable,
  readServiceCounters,
  readStatistics,
} from '../ipvs/probe/table.ts'
export type { Tunnel } from '../ipvs/tunnel.ts'
