/** `@lvs/balancers/proxy` finds the running HAProxy or nginx, and reads its configuration and its state. */

export { type AbsentVips, findAbsentVips } from '../proxy/absent-vips.ts'
export { findEdit, maxNeeds } from '../proxy/change.ts'
export { listWithoutDefault, type PortWithoutDefaultSite } from '../proxy/defaults.ts'
export { listEntrances, listProxiedPorts } from '../proxy/entrances.ts'
export { ProxyFiles } from '../proxy/files.ts'
export { gatherPrograms, listProxyProcesses } from '../proxy/programs.ts'
export { type LocatedConfig, type ProxyResources, type ResourceError, recentMs } from '../proxy/proxy.ts'
export { formatReload } from '../proxy/reload.ts'
export { type FoundProxy, findProxies, readConfig } from '../proxy/running.ts'
export { readServedTraffic, type ServedPort } from '../proxy/served.ts'
export { showsUse } from '../proxy/used-pools.ts'
