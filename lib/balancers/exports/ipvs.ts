/** `@lvs/balancers/ipvs` turns the table and the connections of IPVS into pools and traffic. */

export { ipvs } from '../ipvs/balancer.ts'
export { connectionList, ownConnections } from '../ipvs/counts.ts'
export { healthCheckedSettings, listTableSettings } from '../ipvs/settings.ts'
export { followConnections } from '../ipvs/traffic.ts'
export { readVirtualServer } from '../ipvs/tree.ts'
