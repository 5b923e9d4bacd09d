/** `@lvs/checks/simulation` has the simulation of VRRP. */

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
  FailoverResult,
  VipFailoverResult,
} from '../simulation/vrrp/failover-result.ts'
export { identifyInstance } from '../simulation/vrrp/identity.ts'
export { findPriority } from '../simulation/vrrp/priority.ts'
export { simulateHealthyStart } from '../simulation/vrrp/settle.ts'
export { simulateEvent } from '../simulation/vrrp/simulate-event.ts'
export { findDevice, isSameTracker, keyOf, listTracked, listWatches } from '../simulation/vrrp/trackers.ts'
