/** `@lvs/checks/facts` has the facts that the checks gather, and the functions that derive more of them. */

export {
  type CheckedVip,
  type DatabaseResult,
  type FailingTracker,
  maxChecked,
  type ObservedFacts,
  type RequestResult,
} from '../core/observed.ts'
export { compareFacts } from '../ipvs-drift/compare-facts.ts'
export { type DriftFacts, syncDaemonGap } from '../ipvs-drift/facts.ts'
export type { ConfigFacts } from '../keepalived-config/facts.ts'
export type { DirectorFacts, LocalDirectorFacts } from '../lvs-director/facts.ts'
export { listSources } from '../lvs-director/firewall/adverts-to-follow.ts'
export type { InstanceLog, LogFacts } from '../lvs-director/log/facts.ts'
export { withoutQueued } from '../lvs-director/path/gather/count-answers.ts'
export { locateVips } from '../lvs-director/roles/vip-locations.ts'
export { listExpected } from '../lvs-realserver/expected/gather.ts'
export { isTcpChecker, portsOf, targetsOfModel } from '../lvs-realserver/expected/targets.ts'
export {
  type ForwardedService,
  isOfDirector,
  type LocalServerFacts,
  type RealServerFacts,
} from '../lvs-realserver/facts.ts'
export { findDirectorFacingLinks, isInNetwork } from '../lvs-realserver/interfaces/director-links.ts'
export {
  isUntested,
  listOwnServices,
  type ServiceReadiness,
  socketStates,
} from '../lvs-realserver/on-director/readiness.ts'
export { readOpenFiles } from '../lvs-realserver/path/gather/open-files.ts'
export { mayHaveNatRules } from '../lvs-realserver/redirect/gather/refute.ts'
export { aboutTargets } from '../lvs-realserver/sentences.ts'
export { socketEndpointOf } from '../lvs-realserver/service/listening.ts'
export { findAbsentVips, listTunnelDevices } from '../lvs-realserver/tunnel/devices.ts'
export type { TunnelDevice, TunnelTraffic } from '../lvs-realserver/tunnel/unpacking.ts'
export { readLocalRoutes } from '../lvs-realserver/vips/gather.ts'
export { compare } from '../shared/drift/compare.ts'
export type { ExpectedTableFacts } from '../shared/drift/facts.ts'
export { explainUnread, notAsked } from '../shared/firewall/facts.ts'
export type { PacketToTrace } from '../shared/firewall/packet-to-follow.ts'
export { findLoaded, findStartTime, listLoads } from '../shared/loaded-config/config-loaded.ts'
export { findLoad, findNewest } from '../shared/loaded-config/last-load.ts'
export { findLoadedModel } from '../shared/loaded-config/loaded-model.ts'
export {
  type DirectorSetup,
  findOtherServers,
  kernelTable,
  lacksKeepalived,
  listOtherServers,
  noKeepalived,
} from '../shared/other-servers/find.ts'
export { type SavedIpvsEntry, trackIpvsEntries } from '../shared/other-servers/history.ts'
export { failedToConnect, type ServiceAttempt, type ServiceFacts } from '../shared/requests/facts.ts'
