import type { locateDefect, Server } from '@lvs/balancers/pools'
import type { Impact, ProblemSubjects } from '@lvs/host/findings'
import type { State } from '@lvs/plugin'
import type { Service } from './parts.ts'
import type { Problem } from './problem.ts'

/** One fault, with everything that the checks report about it. */
export interface Fault {
  /** The problem that no other one explains. `consequences` are the problems that it explains. */
  readonly cause: Problem
  /** The cause itself, and the same problem of other hosts or checks. */
  readonly alike: readonly Problem[]
  readonly consequences: readonly Problem[]
  /** The consequences for which it is only a possible cause. */
  readonly uncertain: ReadonlySet<Problem>
  readonly state: State
  /** The worst that its problems mean for clients. */
  readonly clients: Impact
  /** The problems that affect clients. */
  readonly hurting: readonly Problem[]
  readonly hurtsUsers: boolean
  /** True if clients are affected, but the cause of this fault need not be the reason. */
  readonly isUnproven: boolean
  /** True if it follows from planned work, and clients are not affected. */
  readonly isPlanned: boolean
  readonly impacts: readonly ClientImpact[]
  /** The faults whose problems it has taken as consequences, because they share its change or its symptom. */
  readonly absorbed?: readonly Fault[]
  /** Set if this fault merges several failing pools: what their servers have in common. */
  readonly shared?: SharedCause
}

/** Where the connections to a server fail: at its `name`, on the network path (`way`), at its `port`, or in its `program`. */
export type FailureLocation = ReturnType<typeof locateDefect>

/** What the servers that fail together have in common. */
export interface SharedPart {
  /** `all`: the directors reach no server at all. `servers`: the pools only have the same servers. */
  readonly kind: 'all' | 'subnet' | 'port' | 'resolver' | 'servers'
  /** Identifies it among others of its kind: `192.0.2.0/24`, `8080`. */
  readonly name?: string | undefined
}

export interface SharedCause extends SharedPart {
  readonly location: FailureLocation
  readonly directors: readonly string[]
  readonly servers: readonly Server[]
}

/** What clients use: a service, or a VIP without any. */
export type ClientTarget = Service | string

/** The impact of one fault on the clients of one target. */
export interface ClientImpact {
  readonly target: ClientTarget
  readonly state: 'CRITICAL' | 'WARNING'
  /** Only these websites or pools of the service fail. */
  readonly part?: Pick<ProblemSubjects, 'websites' | 'pools'> | undefined
  /** The problem that shows it. */
  readonly problem: Problem
  /** True if a connection through the VIP has shown it. Otherwise another check expects it. */
  readonly isSeen: boolean
  /** The names of all websites of the cluster. Only set with a shared cause, whose impacts get one sentence. */
  readonly allWebsites?: ReadonlySet<string>
}
