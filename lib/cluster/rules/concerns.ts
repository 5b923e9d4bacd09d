/** The ids and values of the concerns that a prediction can have. A concern is one thing that would be wrong after an event. */

import type { Obstacle as BootObstacle } from '@lvs/host/boot'
import type {
  ConnectionLossReason,
  Doubt,
  FailoverObstacle,
  OutcomeReason,
  ServiceOutcome,
} from '@lvs/host/simulation'
import type { State } from '@lvs/plugin'
import type { RuleId } from './findings.ts'

/** The concerns that only planned work has. Those of failures are the rules of check_lvs_failover. */
export type ConcernId =
  | 'boot-unknown'
  | 'change-by-hand-stays'
  | 'change-by-hand-undone'
  | 'change-needs-restart'
  | 'connections-may-break'
  | 'connections-unknown'
  | 'connections-would-break'
  | 'dead-server-would-return'
  | 'deaf-at-boot'
  | 'drain-would-not-end'
  | 'failure-would-be-worse'
  | 'file-has-mistake'
  | 'file-not-loaded'
  | 'file-prevents-start'
  | 'health-check-would-fail'
  | 'keepalived-defect'
  | 'keepalived-would-end'
  | 'kernel-differs'
  | 'lost-at-boot'
  | 'new-server-not-ready'
  | 'new-server-unseen'
  | 'not-found-at-boot'
  | 'other-maintenance'
  | 'ports-would-be-reused'
  | 'reload-would-be-refused'
  | 'server-not-drained'
  | 'servers-would-wait'
  | 'service-would-be-removed'
  | 'standby-not-drained'
  | 'vip-changes-instance'
  | 'vip-removed-first'
  | 'vip-would-be-removed'
  | 'vmac-would-move'

/**
 * Why a prediction has a concern: the rule of a present problem, an obstacle or a doubt of the simulation, or one of these words.
 * `unseen` means that no check could read something. The saved alarm state contains these ids, so they must not change.
 */
export type ReasonId =
  | RuleId
  | Doubt['kind']
  | BootObstacle['reason']
  | FailoverObstacle['kind']
  | 'alone'
  | 'direct cable'
  | 'filter unseen'
  | 'finds itself'
  | 'gateway differs'
  | 'gateway unseen'
  | 'SNAT unseen'
  | 'load unseen'
  | 'method differs'
  | 'network by script'
  | 'network differs'
  | 'not loaded'
  | 'outdated'
  | 'other program'
  | 'own address'
  | 'servers unseen'
  | 'table'
  | 'table by script'
  | 'table unseen'
  | 'undescribed'
  | 'unmanaged'
  | 'untested'
  | 'scheduler'
  | 'stale ARP'
  | 'host down'
  | 'not the leader'
  | 'not run'
  | 'drop rule stays'
  | 'pools unseen'
  | 'link of servers'
  | 'back end role'
  | 'back end unproven'
  | 'replica not ready'
  | 'majority of etcd'

/** The machine-readable details of a concern. The JSON output shows them. */
export interface ConcernValues {
  readonly reason?: ReasonId
  /** The director that the reason is about. */
  readonly director?: string
  /** Where the path of the clients ends. */
  readonly hop?: string
  /** True if clients are already affected. */
  readonly isPresent?: boolean
  /** What the clients of a service would get, and (`cause`) why. */
  readonly outcome?: ServiceOutcome
  readonly cause?: OutcomeReason | `flows ${string}`
  /** Why open connections would break. */
  readonly loss?: ConnectionLossReason
  readonly quorum?: number
  /** The rule id of a mistake in a file. */
  readonly rule?: string
  /** The concern that a later failure would have, and its `state`. */
  readonly concern?: RuleId | ConcernId
  readonly state?: State

  /** A duration, such as that of the impact. The table of what-if counts a CRITICAL concern without it as lasting until a fix. */
  readonly seconds?: number
  /** This value and the following ones, except `flows`, are for people. Code only uses them to tell two concerns apart. */
  readonly broken?: number
  readonly young?: number
  /** The UDP flows that would break. If there are any, what-if does not say that no connection breaks. */
  readonly flows?: number
  readonly clients?: number
  readonly entries?: number
  readonly kind?: string
  readonly name?: string
  readonly settings?: string
  readonly defect?: string
  readonly fixedIn?: string
}
