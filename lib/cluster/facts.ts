import type { Readiness } from '../checks/lvs-realserver/on-director/readiness.ts'
import type { Action } from '../core/action.ts'
import type { About, Values } from '../core/finding.ts'
import type { Gap } from '../core/gap.ts'
import type { Phrase } from '../core/phrase.ts'
import type { Measured } from '../core/prometheus.ts'
import type { Impact, RuleId } from '../core/rule.ts'
import type { State } from '../core/state.ts'
import type { Traffic } from '../parsers/ipvs/statistics.ts'
import type { Candidate, Tracker } from '../parsers/keepalived/candidate.ts'
import type { Method } from '../parsers/keepalived/model.ts'
import type { Cause } from '../parsers/log/event.ts'
import type { Refusal } from '../parsers/log/tracking.ts'
import type { Manager } from '../probe/host/keepalived-manager.ts'
import type { Kernel } from '../simulation/ipvs/kernel.ts'
import type { TableRow } from '../simulation/situation.ts'
import type { Forecast } from './failover/forecast.ts'
import type { RestingOutlook } from './failover/weakness.ts'

/** Everything that is known about a cluster at one moment, as plain JSON without passwords. */
export interface ClusterFacts {
  /** Nothing was checked. */
  readonly problem?: Pick<Problem, 'text' | 'hint' | 'actions'>
  readonly layout: Layout
  /** When the checks began and ended, in milliseconds since the epoch. */
  readonly began: number
  readonly ended: number
  readonly reports: readonly Report[]
  /** One for each host that has answered. */
  readonly views: readonly View[]
  /** What the directors answer if they get the request to a VIP themselves. */
  readonly direct?: readonly DirectAnswer[]
  /** Real servers of a large cluster whose agents were not asked, because nothing points to them. */
  readonly skipped?: number
  /** The names of the hosts in maintenance. */
  readonly planned?: readonly string[]
  /** One for each director. */
  readonly origins?: readonly Origin[]
  /** From --state, or from the same option in the site file. */
  readonly states?: readonly { readonly rule: string; readonly state: State }[]
  /** Advice about the site file. */
  readonly notes?: readonly string[]
  /** With --configuration: no host and no service was checked. */
  readonly isOnlyConfiguration?: true
  /** Only for a cluster at rest. Otherwise the predictions would be consequences of what is reported already. */
  readonly outlook?: RestingOutlook
  /** Only for the page of `status`. Absent if no time was left. */
  readonly forecasts?: readonly Forecast[]
  /** With --describe or --boot: the answer. */
  readonly description?: string
}

/** The answer of one director for a service that it serves itself. */
export interface DirectAnswer {
  readonly host: string
  /** As formatService() writes it. */
  readonly key: string
  readonly from: 'monitoring host' | 'agent'
  /** A rule of check_vip_service. */
  readonly problem?: { readonly rule: RuleId; readonly symptom: string; readonly doesHurt: boolean }
}

/** How the check knows the configuration of a director. */
export interface Origin {
  readonly host: string
  readonly from: 'director' | 'earlier answer' | 'copy' | 'nothing'
  readonly file?: string
  /** Its version. */
  readonly keepalived?: string
  readonly loaded?: 'yes' | 'no' | 'unknown' | 'stopped'
  /** Seconds since the earlier answer. */
  readonly age?: number
  /** Why the director has not described itself. */
  readonly silence?: string
  /** Its unicast peers that belong to no director. */
  readonly strangers?: readonly string[]
  /** The ports on which its programs may serve a VIP. */
  readonly ports?: readonly number[]
  /** It sends its adverts by multicast, and no other director is known. */
  readonly isAlone?: true
}

/** The cluster as it is configured. */
export interface Layout {
  readonly name: string
  /** Only one host was checked. */
  readonly isOneHost?: true
  readonly directors: readonly Host[]
  readonly realServers: readonly Host[]
  readonly vips: readonly string[]
  readonly services: readonly VirtualService[]
  readonly instances?: readonly ConfiguredInstance[]
  /** Those of `vips` that a script moves. */
  readonly floating?: readonly FloatingAddress[]
}

export interface FloatingAddress {
  readonly address: string
  /** It follows the MASTER of this instance; undefined: of the only one. */
  readonly instance?: string
  /** The directors that should have it on an interface. */
  readonly bound: 'master' | 'all' | 'none'
}

/** A VRRP instance of one director. It needs the interfaces and trackers of its whole sync group. */
export interface ConfiguredInstance {
  readonly name: string
  readonly vips: readonly string[]
  readonly interfaces?: readonly string[]
  readonly trackers?: readonly string[]
}

export interface Host {
  readonly name: string
  readonly addresses: readonly string[]
  readonly isBehindNat?: true
}

export interface VirtualService {
  /** As formatService() writes it. */
  readonly key: string
  /** Where clients connect to. For a firewall mark, only the site file knows. */
  readonly vip?: string
  readonly port?: number
  /** A firewall mark whose clients use UDP, according to the site file. */
  readonly isUdpMark?: true
  /** undefined for a program on the directors, such as HAProxy. */
  readonly scheduler?: string
  readonly servers: readonly Server[]
  /** What the monitoring host asks for as a client; undefined unless it uses HTTP. */
  readonly request?: PageRequest
  /** What it asks instead. `one-way`: a datagram that needs no answer. */
  readonly question?: 'dns' | 'datagram' | 'one-way'
  readonly sendsProxyHeader?: true
  /** Why it sends nothing to this UDP service. */
  readonly unasked?: WhyUnasked
}

/** `older agent`: its description has the health check, but not its question. */
export type WhyUnasked = 'no question' | 'secret' | 'older agent'

export interface PageRequest {
  readonly isTls: boolean
  /** Without its query. */
  readonly path: string
  /** undefined: it sends an address. */
  readonly host?: string
}

export interface HealthCheck {
  readonly type: string
  /** undefined for a script, a file or BFD. */
  readonly address?: string
  readonly port?: number
  readonly timeout?: number
  /** Only if it is known to ask for exactly one page. */
  readonly page?: PageRequest
  readonly comparesPage?: boolean
}

export interface Server {
  readonly address: string
  readonly port: number
  readonly method: Method
  readonly weight?: number
  readonly isSorry?: true
  /** undefined if they are unknown, or differ between the directors. */
  readonly checks?: readonly HealthCheck[]
}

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
  readonly state: State
  /** Its statements that are not OK. */
  readonly problems: readonly Problem[]
  readonly metrics: Measured['metrics']
  /** The check could not read the packet filter, but that is excused. This command helps; it is empty if none does. */
  readonly filterGrant?: string
  /** What it could not check. Agents before 0.8.0 do not send this. */
  readonly unchecked?: readonly Gap[]
  /** Its advice about the shares of connections. */
  readonly shares?: readonly Problem[]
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
export interface Problem extends Partial<ProblemData> {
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
    readonly problem: Problem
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
