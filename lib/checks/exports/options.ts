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
export { pingOptions } from '../shared/ping/options.ts'
export { queryName, recordType } from '../shared/requests/dns/option-types.ts'
export { dnsOptions } from '../shared/requests/dns/options.ts'
export { httpOptions } from '../shared/requests/http/options.ts'
export { proxyOptions, type ServiceOptions, serviceOptions } from '../shared/requests/options.ts'
export { tcpOptions } from '../shared/requests/tcp/options.ts'
export { hexBytes, hexPattern } from '../shared/requests/udp/option-types.ts'
export { udpOptions } from '../shared/requests/udp/options.ts'
export { conflictOptions } from '../vip-conflict/options.ts'
