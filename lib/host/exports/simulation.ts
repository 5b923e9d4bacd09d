/** `@lvs/host/simulation` predicts what keepalived and IPVS do after a failure or a reload. */

export type {
  Event,
  InstanceState,
  Link,
  SecondsRange,
  SimulatedCluster,
  SimulatedDirector,
  TableRow,
  TrackerRef,
} from '../simulation/cluster-state.ts'
export { canDrain } from '../simulation/ipvs/drain.ts'
export { hasPersistentClients, loseServer } from '../simulation/ipvs/lose-server.ts'
export { translateKey } from '../simulation/ipvs/matching-marks.ts'
export { moveServices } from '../simulation/ipvs/move.ts'
export { countEntries, failChecks, lacksFallback, predictOutcome } from '../simulation/ipvs/outcome.ts'
export {
  countOpen,
  hasAlpha,
  hasFlows,
  hasHealthCheck,
  idleWeightOfSorry,
  isDnsServiceKey,
  isDown,
  isServing,
  listServerAddresses,
  poolsOf,
  type SimulatedPool,
  type SimulatedServer,
} from '../simulation/ipvs/pool.ts'
export type {
  ConnectionLossReason,
  OutcomeReason,
  PredictedServiceImpact,
  ServiceOutcome,
} from '../simulation/ipvs/service-impact.ts'
export { timeToAdmit, timeToNotice } from '../simulation/ipvs/timing.ts'
export {
  indexVipOwners,
  type PlacedPool,
  placeServers,
  type ServiceAnchors,
} from '../simulation/ipvs/vip-owners.ts'
export type {
  ConnectionListStatistics,
  SimulatedIpvsState,
  VirtualServerConnections,
} from '../simulation/kernel.ts'
export { findPreemptionBlocker, toObstacle } from '../simulation/vrrp/election.ts'
export type {
  AdvertRefusalReason,
  Doubt,
  FailoverObstacle,
  VipFailoverResult,
} from '../simulation/vrrp/failover-result.ts'
export { identifyInstance } from '../simulation/vrrp/identity.ts'
export { findPriority } from '../simulation/vrrp/priority.ts'
export { simulateHealthyStart } from '../simulation/vrrp/settle.ts'
export { simulateEvent } from '../simulation/vrrp/simulate-event.ts'
export {
  findDevice,
  isSameTracker,
  keyOfTracker,
  listTracked,
  listWatches,
} from '../simulation/vrrp/trackers.ts'
