/** `@lvs/checks/simulation` has the simulation of VRRP. */

export type {
  ConnectionListStatistics,
  SimulatedIpvsState,
  VirtualServerConnections,
} from '../simulation/kernel.ts'
export type {
  Event,
  InstanceState,
  Link,
  SecondsRange,
  SimulatedCluster,
  SimulatedDirector,
  TableRow,
  TrackerRef,
} from '../simulation/situation.ts'
export type {
  AdvertRefusalReason,
  Doubt,
  FailoverObstacle,
  FailoverResult,
  VipFailoverResult,
} from '../simulation/vrrp/course.ts'
export { findPreemptionBlocker, toObstacle } from '../simulation/vrrp/election.ts'
export { identifyInstance } from '../simulation/vrrp/identity.ts'
export { simulateEvent } from '../simulation/vrrp/play.ts'
export { findPriority } from '../simulation/vrrp/priority.ts'
export { simulateHealthyStart } from '../simulation/vrrp/settle.ts'
export { findDevice, isSameTracker, keyOf, listTracked, listWatches } from '../simulation/vrrp/trackers.ts'
