/** `@lvs/checks/options` has the option tables of the checks. */

export { driftOptions, isSelected, serviceFilter } from '../ipvs-drift/options.ts'
export { maxHealthChecks, poolsCommand, poolThresholds } from '../ipvs-drift/pools/options.ts'
export { configOptions } from '../keepalived-config/options.ts'
export { type DirectorOptions, directorOptions } from '../lvs-director/options.ts'
export { realServerOptions } from '../lvs-realserver/options.ts'
export {
  configDefault,
  configFile,
  configId,
  configIdOption,
  leaderScriptOption,
  noKeepalivedOption,
} from '../shared/config-options.ts'
export { conflictOptions } from '../vip-conflict/options.ts'
export { pingOptions } from '../vip-ping/options.ts'
export { queryName, recordType } from '../vip-service/dns/option-types.ts'
export { dnsOptions } from '../vip-service/dns/options.ts'
export { httpOptions } from '../vip-service/http/options.ts'
export { proxyOptions, type ServiceOptions, serviceOptions } from '../vip-service/options.ts'
export { tcpOptions } from '../vip-service/tcp/options.ts'
export { hexBytes, hexPattern } from '../vip-service/udp/option-types.ts'
export { udpOptions } from '../vip-service/udp/options.ts'
