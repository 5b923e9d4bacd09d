/** `@lvs/checks/balancers` has the tree of websites, pools and servers, its traffic, and the adapters for IPVS, HAProxy and nginx. */

export type { Balancer, ServerAdminState, SwitchRequest } from '../balancers/balancer.ts'
export { balancers, findBalancer, formatLogCommand } from '../balancers/balancers.ts'
export {
  contrastKinds,
  type Defect,
  defectKinds,
  describeDefect,
  type HealthCheckContrast,
  locateDefect,
} from '../balancers/defect.ts'
export { ipvs } from '../balancers/ipvs/balancer.ts'
export {
  type CertificateFile,
  describeSkipped,
  maxCertificateFiles,
  type OwnProgram,
  withoutTree,
} from '../balancers/program.ts'
export { findEdit, maxNeeds } from '../balancers/proxy/change.ts'
export { ProxyFiles } from '../balancers/proxy/files.ts'
export {
  findProxyListeners,
  type LocatedConfig,
  type PortsTraffic,
  type ProxyListener,
  type ProxyResources,
  type ResourceError,
  recentMs,
} from '../balancers/proxy/proxy.ts'
export { formatReload } from '../balancers/proxy/reload.ts'
export { type FoundProxy, findProxies, readConfig } from '../balancers/proxy/running.ts'
export { showsUse } from '../balancers/proxy/used-pools.ts'
export {
  limitSources,
  maxSources,
  type NoteSource,
  reportSource,
  type SourceReport,
} from '../balancers/source.ts'
export { type CounterReading, followCounters } from '../balancers/traffic/counters.ts'
export {
  evidenceForThreshold,
  findImpact,
  findPeak,
  hasReached,
  type TrafficImpact,
} from '../balancers/traffic/impact.ts'
export { joinTraffic } from '../balancers/traffic/join.ts'
export { hasImpact, mayAlarm, shortenPast } from '../balancers/traffic/past.ts'
export { isRepaired } from '../balancers/traffic/repair.ts'
export { continueTraffic, keyOfServer, loadTraffic, poolOf } from '../balancers/traffic/saved-traffic.ts'
export { evidence, evidenceBelowShare, klDivergence } from '../balancers/traffic/significance.ts'
export {
  bucketRangeSeconds,
  countIdle,
  defaultFailureThreshold,
  failureKinds,
  freshSeconds,
  type HistoryBucket,
  maxBuckets,
  maxPastBuckets,
  maxPastSeconds,
  maxRunIntervalSeconds,
  medianShare,
  minFailures,
  presentSeconds,
  type RequestFailure,
  type RequestSample as TrafficSample,
  roundSeconds,
  shareOf,
  slowMs,
  sumBuckets,
  sumPresent,
  type TimeBucket,
  type Traffic,
  type TrafficBaseline,
  type TrafficSource,
  testRequestsPerRun,
  tooLarge,
  trafficSources,
  type VisitorCounts,
} from '../balancers/traffic/traffic.ts'
export { listRemoteAges, remoteClients } from '../balancers/traffic/visitors/remote.ts'
export { rateImpact, selectPast, type TrafficWindow } from '../balancers/traffic/windows.ts'
export {
  hasDetour,
  hasServer,
  isPaused,
  isUsable,
  listChosen,
  listLeaders,
  listPoolNames,
  listServing,
  matchesName,
  maxPages,
  nameWebsites,
  observations,
  obstacles,
  type Pool,
  poolNeeds,
  roles,
  type Server,
  serverStates,
  splitAddress,
  summarizeServer,
  type Tree,
  unusedReasons,
  type Website,
  type WebsiteAccess,
  type WebsitePage,
  type WebsiteRoute,
  webProtocols,
  type YesNoUnknown,
} from '../balancers/tree.ts'
