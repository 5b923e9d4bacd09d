/** `@lvs/checks/simulation` has the simulation of VRRP. */

export type { Kernel, Load, Sample } from '../simulation/kernel.ts'
export type {
  Director,
  Event,
  InstanceState,
  Link,
  Seconds,
  Situation,
  TableRow,
  Tracked,
} from '../simulation/situation.ts'
export type { Course, Deafness, Doubt, Obstacle, VipCourse } from '../simulation/vrrp/course.ts'
export { findDefeat, toObstacle } from '../simulation/vrrp/election.ts'
export { identifyInstance } from '../simulation/vrrp/identity.ts'
export { play } from '../simulation/vrrp/play.ts'
export { findPriority } from '../simulation/vrrp/priority.ts'
export { settle } from '../simulation/vrrp/settle.ts'
export { findDevice, isSameTracker, keyOf, listTracked, listWatches } from '../simulation/vrrp/trackers.ts'
