import type { Readiness } from '../../checks/lvs-realserver/on-director/readiness.ts'
import type { Action } from '../../core/action.ts'
import type { About, Values } from '../../core/finding.ts'
import type { Gap } from '../../core/gap.ts'
import type { Phrase } from '../../core/phrase.ts'
import type { Measured } from '../../core/prometheus.ts'
import type { Impact, RuleId } from '../../core/rule.ts'
import type { State } from '../../core/state.ts'
import type { Traffic } from '../../parsers/ipvs/statistics.ts'
import type { Candidate, Tracker } from '../../parsers/keepalived/candidate.ts'
import type { Cause } from '../../parsers/log/event.ts'
import type { Refusal } from '../../parsers/log/tracking.ts'
import type { Manager } from '../../probe/host/keepalived-manager.ts'
import type { Kernel } from '../../simulation/ipvs/kernel.ts'
import type { TableRow } from '../../simulation/situation.ts'

/** The result of one check. */
export interface Report {
  /** The host that it is about: a director, a real server, or the address of a VIP. */
  readonly host: string
  readonly check: string
  /** Tells this call from others of the same check: `192.0.2.10 80`. */
  readonly target: string
  /** The other director of a comparison. */
  readonly peer?: string
  /** The port of a service behind a VIP. */
  readonly port?: number
  /** Absent for TCP. */
  readonly protocol?: 'UDP'
  /** When the monitoring host got it, in milliseconds since the epoch. An agent does not send this. */
  readonly time?: number
  readonly state: State
  /** Its statements that are not OK. */
  readonly problems: readonly SentProblem[]
  readonly metrics: Measured['metrics']
  /** The check could not read the packet filter, but that is excused. This command helps; it is empty if none does. */
  readonly filterGrant?: string
  /** What it could not check. Agents before 0.8.0 do not send this. */
  readonly unchecked?: readonly Gap[]
  /** Its advice about the shares of connections. */
  readonly shares?: readonly SentProblem[]
  /** When the first certificate of a service expires, or one of its issuers, in milliseconds since the epoch. */
  readonly certificateEnd?: number
}

/** The facts of a problem. The diagnosis uses nothing else but its rule and its state. */
export interface ProblemData {
  readonly about: About
  readonly clients: Impact
  readonly values: Values
  readonly actions: readonly Action[]
}

/** A finding that is not OK. Agents before 0.4.0 send no ProblemData. */
export interface SentProblem extends Partial<ProblemData> {
  /** A later agent may send an id that this version does not have. */
  readonly rule: RuleId
  readonly variant?: string
  readonly state: State
  /** The sentence as the check prints it. */
  readonly text: string
  /** The same with its placeholders, if it has any. */
  readonly phrase?: Phrase
  /** The actions in one line. */
  readonly hint?: string
  /** For monitoring hosts before 0.4.0, which do not know `about`: `192.0.2.21`, `192.0.2.10 80`, `FWM 1`. */
  readonly mentions: readonly string[]
}

/** What a host knows about itself. */
export interface View {
  readonly host: string
  /** When the monitoring host got it, in milliseconds since the epoch. */
  readonly time?: number
  /** undefined if it is not a director, or if the check cannot read its addresses. */
  readonly instances?: readonly Instance[]
  readonly table?: readonly TableRow[]
  /** undefined without IPVS, and from agents before 0.9.0. */
  readonly kernel?: Kernel
  /** undefined without the permission for ipvsadm, and from agents before 0.10.0. */
  readonly counters?: readonly Counters[]
  /** The addresses of a director that are not VIPs of its keepalived.conf. undefined if they are unknown, or too many. */
  readonly addresses?: readonly string[]
  /** undefined for keepalived.service, and from agents before 0.8.0. */
  readonly manager?: Manager
  /** VIPs outside its networks. */
  readonly routed?: readonly string[]
  /** Its packet filter drops the multicast adverts of some senders. */
  readonly advertFilter?: AdvertFilter
  /** The services that a director serves itself. */
  readonly services?: readonly LocalService[]
  /** Why its agent has not checked them. */
  readonly whyNoServices?: string
  /** With --since. */
  readonly history?: History
  /** Milliseconds by which its clock is ahead of this host's, and the largest possible error of this value. */
  readonly clock?: { readonly ahead: number; readonly error: number }
}

/** The traffic of a virtual server, since it was added to the table. */
export interface Counters {
  readonly key: string
  readonly traffic: Traffic
  /** Those of each real server, in the order of its row in the table. null: it has just been removed. */
  readonly connections?: readonly (number | null)[]
}

export interface LocalService extends Readiness {
  /** The established ones, on the holder. Absent if they are unknown, and from agents before 0.9.0. */
  readonly connections?: number
}

export interface Instance {
  readonly name: string
  /** According to its VIPs and the log. `stopped`: keepalived is not running. */
  readonly role: 'MASTER' | 'BACKUP' | 'FAULT' | 'stopped' | 'unknown'
  readonly held: readonly string[]
  readonly notHeld: readonly string[]
  /** Its VIPs have come to this director while its checks ran. */
  readonly isJustTaken?: true
  /** The addresses from which it may send multicast adverts. */
  readonly sources?: readonly string[]
  /** undefined without a log, and from agents before 0.7.0. */
  readonly past?: Past
  /** Absent if keepalived may use another configuration than its files contain. */
  readonly standing?: Standing
}

/** How an instance stands in the election, according to its configuration and the log. */
export interface Standing extends Omit<Candidate, 'trackers' | 'notify'> {
  readonly trackers: readonly TrackerState[]
  /** With all weights. Absent if the log does not show it. */
  readonly effectivePriority?: number
  readonly notify?: NonNullable<Candidate['notify']> & {
    /** Since the instance became MASTER. */
    readonly seconds?: number
    readonly refusal?: Refusal
  }
}

export interface TrackerState extends Tracker {
  /** `begins to fail`: fewer than `fall` runs of a script have failed. */
  readonly state: 'succeeds' | 'begins to fail' | 'hangs' | 'fails' | 'not run' | 'unknown'
  readonly refusal?: Refusal
}

export interface AdvertFilter {
  /** Networks and addresses. The smallest one that contains a sender stands for it. */
  readonly senders: readonly string[]
  /** Each problem only exists if another director of the instance is among its senders. */
  readonly drops: readonly {
    readonly instance: string
    readonly senders: readonly string[]
    readonly problem: SentProblem
  }[]
}

/** What the log of a director shows about an instance. Seconds count back from its check, so they need no clock. */
export interface Past {
  /** Within --since of check_lvs_director, oldest first. */
  readonly upsets: readonly Upset[]
  /** It has not been MASTER for so long, or for longer if that is not exact. `last` has made it FAULT or has stopped it. */
  readonly idle?: {
    readonly seconds: number
    readonly isExact: boolean
    readonly last?: Cause & { readonly seconds: number }
  }
  /** How it became MASTER. undefined if the log shows another role, and from agents before 0.10.0. */
  readonly master?: {
    /** Milliseconds since the epoch, on the clock of its host. Unlike an age, this is the same in each run. */
    readonly since: number
    /** `before the log`: `since` is the beginning of the log. */
    readonly kind: 'failover' | 'start' | 'before the log'
  }
}

/** The beginning of a disturbance of the roles. */
export interface Upset extends Cause {
  readonly seconds: number
  /** If this director took over: when it gave the role back. */
  readonly ended: number
}

export interface History {
  /** Oldest first. */
  readonly events: readonly LogEvent[]
  /** Older events are missing, although they were requested. */
  readonly begins?: number
  /** Why the log could not be read. */
  readonly problem?: string
}

export interface LogEvent {
  /** Milliseconds since the epoch, on the clock of its host. */
  readonly time: number
  readonly kind: 'MASTER' | 'BACKUP' | 'FAULT' | 'removed' | 'added' | 'note'
  /** An instance, the address of a real server, or a sentence. */
  readonly subject: string
}
