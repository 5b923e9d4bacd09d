/** `@lvs/checks/balancers` has the tree of websites, pools and servers, its traffic, and the adapters for IPVS, HAProxy and nginx. */

export type { Balancer, Switch, SwitchRequest } from '../balancers/balancer.ts'
export { balancers, findBalancer, formatLogCommand } from '../balancers/balancers.ts'
export {
  type Contrast,
  contrastKinds,
  type Defect,
  defectKinds,
  describeDefect,
  locateDefect,
} from '../balancers/defect.ts'
export { ipvs } from '../balancers/ipvs/balancer.ts'
export {
  type CertificateFile,
  describeSkipped,
  maxCertificateFiles,
  type OwnProgram,
  type ProgramFacts,
  withoutTree,
} from '../balancers/program.ts'
export { findEdit, maxNeeds } from '../balancers/proxy/change.ts'
export { ProxyFiles } from '../balancers/proxy/files.ts'
export {
  type Complaint,
  type Entrance,
  findEntrances,
  type LocatedConfig,
  type PortsTraffic,
  type ProxyNeeds,
  recentMs,
} from '../balancers/proxy/proxy.ts'
export { formatReload } from '../balancers/proxy/reload.ts'
export { type FoundProxy, findProxies, readConfig } from '../balancers/proxy/running.ts'
export {
  limitSources,
  maxSources,
  type NoteSource,
  reportSource,
  type SourceReport,
} from '../balancers/source.ts'
export { diverge, evidence, weighLess } from '../balancers/traffic/chance.ts'
export { followCounters, type Reading } from '../balancers/traffic/counters.ts'
export { findHarm, findPeak, type Harm, hasReached, weighLimit } from '../balancers/traffic/harm.ts'
export { joinTraffic } from '../balancers/traffic/join.ts'
export { continueTraffic, keyOfServer, loadTraffic } from '../balancers/traffic/memory.ts'
export { hasHarm, mayAlarm, shortenPast } from '../balancers/traffic/past.ts'
export { isRepaired } from '../balancers/traffic/repair.ts'
export {
  countIdle,
  courseSeconds,
  failureKinds,
  freshSeconds,
  maxBuckets,
  maxPastBuckets,
  maxPastSeconds,
  maxRunIntervalSeconds,
  medianShare,
  minFailures,
  ownRequests,
  type PastBucket,
  presentSeconds,
  type RequestFailure,
  roundSeconds,
  type Sample as TrafficSample,
  shareOf,
  slowMs,
  sumBuckets,
  sumPresent,
  type TimeBucket,
  type Traffic,
  type TrafficSource,
  tooLarge,
  trafficSources,
  type Usual,
  usualLimit,
  type Visitors,
} from '../balancers/traffic/traffic.ts'
export { rateHarm, selectPast, type Window } from '../balancers/traffic/windows.ts'
export {
  type Access,
  hasDetour,
  hasServer,
  isPaused,
  isUsable,
  listChosen,
  listLeaders,
  listPoolNames,
  listServing,
  markBackups,
  matchesName,
  maxPages,
  nameWebsites,
  observations,
  obstacles,
  type Page,
  type Pool,
  poolNeeds,
  type Route,
  roles,
  type Seen,
  type Server,
  serverStates,
  splitAddress,
  summarizeServer,
  type Tree,
  unusedReasons,
  type Website,
  webProtocols,
} from '../balancers/tree.ts'
