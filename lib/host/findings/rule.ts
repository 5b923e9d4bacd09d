import type { Rule as PluginRule } from '@lvs/plugin'
import type { SettingKind } from '#data/setting.ts'
import type { Action } from './action.ts'
import type { ClusterComponent } from './part.ts'

/** What a problem means for the clients of the services that it is about. */
export type Impact = 'all fail' | 'some fail' | 'slow' | 'nothing yet' | 'unknown'

/** How a rule knows about an impact on clients. The cluster model weighs each problem by it. */
export type EvidenceBasis =
  | 'observed' // a request, a log or the balancer itself shows the impact
  | 'inferred' // a setting or a state implies the impact
  | 'risk' // no client is affected until something else happens, such as a failover
  | 'lint' // a file or a setting has a flaw

/** The position of a problem in the dependency graph of the components. The cluster model finds causes and effects with it. */
export interface CausalLinks {
  /**
   * Set for a symptom: the problem shows that this component fails, but not why.
   * Problems of the component and its dependencies explain it.
   */
  readonly shows?: ClusterComponent
  /**
   * The components that fail because of the problem; by default the one that it shows.
   * With an empty list, it cannot explain a symptom.
   */
  readonly breaks?: readonly ClusterComponent[]
  /** Problems and predictions that this problem explains although no dependency shows that, each as `RULE` or `RULE:VARIANT`. */
  readonly explains?: readonly string[]
  /** The kinds of gaps that may hide its cause, each with the step that reads the source. The alarm names such a gap. */
  readonly hiddenCauses?: Readonly<Record<string, Action>>
}

/** A property that the problems of several rules share. The cluster model tests for these, not for lists of rule ids. */
export type Trait =
  | 'silent host' // a host check gets no answer at all
  | 'absence' // it is normal for a while when a host shuts down or starts
  | 'cannot take over' // this director is not a standby
  | 'hides configuration' // it explains why a director does not describe itself
  | 'unread log' // the check has not read the log of keepalived
  | 'unread table' // the check has not read the IPVS table
  | 'unread firewall'
  | 'no result' // a host has sent no result, and the value `reason` says why
  | 'nothing checked' // the run could check nothing in the cluster
  | 'unexpected role' // planned work on any director explains it
  | 'address not moved' // a script should have moved the address, or its route
  | 'no socket' // no program listens for the service
  | 'of program' // a request of the host itself would meet it too
  | 'way back' // the return path is broken for all responses of a host, also to ping
  | 'blocks servers' // a setting of the director keeps its packets from real servers
  | 'no connection' // a request has not reached a program
  | 'no reply' // nothing has come back from the server, not even a refusal
  | 'no answer' // a request has reached a program, but the client gets no usable response
  | 'error answer' // the server reports an error
  | 'answered' // the server has accepted the connection
  | 'no writes' // a database responds, but accepts no changes
  | 'wrong content' // the server reports success, but its response is wrong
  | 'of monitoring' // it changes nothing in the cluster, nor in what the checks see
  | 'guess' // it only counts while a VIP fails for no proven reason
  | 'certificate'
  | 'script cannot run'
  | 'script misleads' // keepalived runs it, but its result may say nothing about what it should test
  | 'of backend' // each director reports it about the same servers behind its proxy
  | 'of database' // the server reports it about itself, whichever path a request has taken
  | 'of traffic' // real clients show it, so it only notifies once it has lasted
  | 'hides clients' // some clients may fail without a line in the logs that the checks read
  | 'of own host' // check_lvs_cluster has found it on a host itself, and not from outside
  | 'contradicts role' // the director has other VIPs than the role of its instance says
  | 'caused by server' // a director reports it, but the next one sends clients to the same server
  | 'past event' // a log shows that it has happened. It only lasts if its values say so
  | 'lost packets' // packets do not reach a host that is running
  | 'of draining' // weight 0 in keepalived.conf can cause it

type FindingValues = Readonly<Record<string, unknown>>

/** How new client connections that get a response contradict a finding. */
export interface Refutation {
  /** The kind of subject of the finding. Each of its subjects of this kind needs a connection. */
  readonly of: 'services' | 'vips' | 'realServers'
  /** Only connections with this forwarding method count. */
  readonly method?: string
  /** Selects the findings that connections can contradict; by default all. `isTotal`: it claims that all clients of its subjects fail. */
  readonly if?: (values: FindingValues, isTotal: boolean) => boolean
  /** What remains true, after "although". */
  readonly although: (values: FindingValues) => string
}

/** A problem that a check can report, with what is known about its impact and its causes. */
export interface Rule extends PluginRule, CausalLinks {
  readonly basis: EvidenceBasis
  /** The impact on clients, unless a finding sets its own. Default: `nothing yet`. */
  readonly clients?: Impact
  /** For each impact, the words before the name of the service, if the general ones do not fit: `Writes hang at`. */
  readonly effects?: Readonly<Partial<Record<Impact, string>>>
  /** From declareValues(). A rule needs that if other code reads its values. */
  readonly values?: object
  readonly traits?: readonly Trait[]
  /** The kinds of host settings that the rule blames. An alarm then only lists their changes. */
  readonly blames?: readonly SettingKind[]
  /** Of all sysctls, the rule only blames those whose name contains this. */
  readonly sysctl?: string
  /** For a failover risk: the components whose present faults can lead to it. */
  readonly followsFrom?: readonly ClusterComponent[]
  /** The connections that contradict a finding, and lower it to the state of the case `if clients get through anyway`. */
  readonly refutedBy?: Refutation
  /** For a rule that assumes the forwarding method of keepalived.conf: what the real servers do if the IPVS table has another. */
  readonly ifOtherMethod?: string
  /** If only ipvsadm can have caused it: what was set by hand, such as `the weight`. */
  readonly setByHand?: string
  /** For each variant, the links that replace those of the rule. */
  readonly variants?: Readonly<Record<string, CausalLinks>>
  /** Why it matters although keepalived itself does not report it, as a sentence for the docs. */
  readonly silence?: string
}

/** A table of rules by their ids. */
export type Rules = Readonly<Record<string, Rule>>

/** The ids of all rules in these tables, which are listed by the name of their check. */
export type RuleIdOf<Tables> = { [Check in keyof Tables]: keyof Tables[Check] & string }[keyof Tables]
