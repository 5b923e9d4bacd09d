import type { Mark } from '#core/mark.ts'
import type { Seconds, Situation, Tracked } from '../situation.ts'

/** What an event does to the VIPs. */
export interface Course {
  /** When everything has settled. The next event may start from it. */
  readonly after: Situation
  /** Each VIP of each director is in exactly one, also if nothing happens to it. */
  readonly vips: readonly VipCourse[]
}

/** VIPs that share their fate, usually those of one instance. An instance without VIPs has one too. */
export interface VipCourse {
  readonly vips: readonly string[]
  /** Its name on the director of the event, or else on the first one that has it. */
  readonly instance: string
  /** The directors that have the VIPs. After a death, that host is not among them. */
  readonly before: readonly string[]
  readonly after: readonly string[]
  /** From the event until `after` has come about. Absent if the holders do not change. */
  readonly settled?: Seconds
  /** How long no director has the VIPs. Absent if that never happens, or if it lasts. */
  readonly vacant?: Seconds
  /** How long several directors have them. Absent if that never happens, or if it lasts. */
  readonly shared?: Seconds
  /** The holders keep changing, so `after` lists all that take part. */
  readonly isRestless?: true
  /** An instance of the director of the event has these VIPs, and it or its sync group tracks what has failed or recovered. */
  readonly isTracked?: true
  /** Why other directors have not taken over, or have done so although a MASTER lives. One for each of them. */
  readonly obstacles: readonly Obstacle[]
  /** The model cannot tell. `after` is then only a guess. */
  readonly doubt?: Doubt
}

export type Obstacle = {
  /** The director that it keeps from doing the right thing. */
  readonly director: string
  /** The line that is to blame, and the director whose file has it. */
  readonly place?: { readonly director: string; readonly mark: Mark }
} & (
  | {
      /** `weight`: its priority is not above that of the holder. `nopreempt`: that does not matter. */
      readonly kind: 'weight' | 'nopreempt'
      /** Another member of the sync group, if that one loses. */
      readonly instance: string
      readonly holder: string
      /** With all weights, after the event. */
      readonly holderPriority: number
      readonly priority: number
      /** Of the tracker of the event. 0 if that instance does not track it. */
      readonly weight: number
      /** A round weight that would move the VIPs. 0: only no weight does. */
      readonly neededWeight: number
      /** Trackers that lower its own priority. */
      readonly failing: readonly Tracked[]
    }
  /** It takes over, but only after so many seconds. */
  | { readonly kind: 'preempt delay'; readonly seconds: number }
  | { readonly kind: 'tracker ignored'; readonly reason: 'sync group' | 'priority 255' }
  /** Another member of its sync group cannot become MASTER. */
  | { readonly kind: 'sync group'; readonly instance: string }
  /** `failing` is empty if the cause is unknown. */
  | { readonly kind: 'FAULT'; readonly failing: readonly Tracked[] }
  /** It is MASTER, but the kernel has removed the VIPs together with the first address of their subnet. */
  | { readonly kind: 'secondary'; readonly primary: string }
  | { readonly kind: 'stopped' | 'host down' | 'no such instance' }
  | {
      /** It does not get or accept the adverts of `sender`. */
      readonly kind: 'deaf'
      readonly sender: string
      readonly reason: Deafness
      /** The setting on both sides, unless it is a secret. */
      readonly own?: string
      readonly theirs?: string
    }
)

export type Deafness =
  | 'virtual_router_id'
  | 'version'
  | 'advert_int'
  | 'authentication'
  | 'VIPs'
  | 'unicast'
  | 'unicast_peer'
  | 'multicast group'
  | 'packet filter'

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
  /** All lists of holders that can come about. Absent if not even they are known. */
  readonly outcomes?: readonly (readonly string[])[]
}
