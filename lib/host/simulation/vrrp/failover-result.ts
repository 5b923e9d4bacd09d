/** The result of a VRRP simulation: who has each VIP after an event, how long the change takes, and what prevents a failover. */

import type { LineMark } from '#data/mark.ts'
import type { SecondsRange, SimulatedCluster, TrackerRef } from '../cluster-state.ts'

/** What an event does to the VIPs. */
export interface FailoverResult {
  /** The cluster when everything has settled. The next event may start from it. */
  readonly after: SimulatedCluster
  /** Each VIP of each director is in exactly one entry, also if nothing happens to it. */
  readonly vips: readonly VipFailoverResult[]
}

/** The result for VIPs that move together, usually those of one instance. An instance without VIPs has one too. */
export interface VipFailoverResult {
  readonly vips: readonly string[]
  /** The name of the instance on the director of the event, or else on the first one that has it. */
  readonly instance: string
  /** The directors that have the VIPs before and after the event. A director that dies is not among them afterwards. */
  readonly before: readonly string[]
  readonly after: readonly string[]
  /** The time from the event until `after` is reached. Absent if the VIP owners do not change. */
  readonly settled?: SecondsRange
  /** How long no director has the VIPs. Absent if that never happens, or if it lasts. */
  readonly vacant?: SecondsRange
  /** How long several directors have them. Absent if that never happens, or if it lasts. */
  readonly shared?: SecondsRange
  /** True if the VIP owners keep changing. `after` then lists all that take part. */
  readonly isRestless?: true
  /** An instance of the director of the event has these VIPs, and it or its sync group tracks what has failed or recovered. */
  readonly isTracked?: true
  /** Why other directors have not taken over, or have done so although a MASTER lives. One for each of them. */
  readonly obstacles: readonly FailoverObstacle[]
  /** Why the model cannot predict the result. `after` is then only a guess. */
  readonly doubt?: Doubt
}

/** Why a director does not take the VIPs over, or takes them although a MASTER is alive. */
export type FailoverObstacle = {
  /** The director that the obstacle keeps from doing the right thing. */
  readonly director: string
  /** The line that is to blame, and the director whose file has it. */
  readonly place?: { readonly director: string; readonly mark: LineMark }
} & (
  | {
      /** `weight`: its priority is not above that of the VIP owner. `nopreempt`: its priority does not matter. */
      readonly kind: 'weight' | 'nopreempt'
      /** Another member of the sync group, if that one loses. */
      readonly instance: string
      readonly holder: string
      /** The priorities with all weights, after the event. */
      readonly holderPriority: number
      readonly priority: number
      /** The weight of the tracker of the event. 0 if that instance does not track it. */
      readonly weight: number
      /** A round weight that would move the VIPs. 0: only a tracker without a weight does. */
      readonly neededWeight: number
      /** Trackers that lower its own priority. */
      readonly failing: readonly TrackerRef[]
    }
  /** The director takes over, but only after `seconds`. */
  | { readonly kind: 'preempt delay'; readonly seconds: number }
  | { readonly kind: 'tracker ignored'; readonly reason: 'sync group' | 'priority 255' }
  /** Another member of its sync group cannot become MASTER. */
  | { readonly kind: 'sync group'; readonly instance: string }
  /** `failing` is empty if the cause is unknown. */
  | { readonly kind: 'FAULT'; readonly failing: readonly TrackerRef[] }
  /** It is MASTER, but the kernel has removed the VIPs together with the first address of their subnet. */
  | { readonly kind: 'secondary'; readonly primary: string }
  | { readonly kind: 'stopped' | 'host down' | 'no such instance' }
  | {
      /** It does not get or accept the adverts of `sender`. */
      readonly kind: 'deaf'
      readonly sender: string
      readonly reason: AdvertRefusalReason
      /** The setting on both sides, unless it is a secret. */
      readonly own?: string
      readonly theirs?: string
    }
)

/** The setting or cause because of which an instance does not receive or accept adverts. */
export type AdvertRefusalReason =
  | 'virtual_router_id'
  | 'version'
  | 'advert_int'
  | 'authentication'
  | 'VIPs'
  | 'unicast'
  | 'unicast_peer'
  | 'multicast group'
  | 'packet filter'
  | 'unheard' // the roles show that the adverts do not arrive, but nothing shows why

/** Why the result of a simulation is uncertain. */
export interface Doubt {
  readonly director: string
  readonly kind:
    | 'silent'
    | 'role unknown'
    | 'tracker unseen'
    /** Its agent is too old, or the instance has too many trackers. */
    | 'no candidate'
    | 'version unknown'
    /** Equal priorities are decided by addresses. */
    | 'address unknown'
    /** The result depends on which timer expires first. */
    | 'race'
    /** The kernel may remove the VIPs together with another one. */
    | 'secondary'
    | 'not modelled'
  /** The tracker, the keyword or the VIP. */
  readonly subject?: string
  /** All lists of VIP owners that are possible. Absent if not even they are known. */
  readonly outcomes?: readonly (readonly string[])[]
}
