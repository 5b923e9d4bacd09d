import type { About } from '../../core/finding.ts'
import type { Impact } from '../../core/rule.ts'
import type { State } from '../../core/state.ts'
import type { Service } from './parts.ts'
import type { Problem } from './problem.ts'

/** One fault, with everything that the checks report about it. */
export interface Fault {
  readonly cause: Problem
  /** The cause itself, and the same problem of other hosts or checks. */
  readonly alike: readonly Problem[]
  readonly consequences: readonly Problem[]
  /** The consequences that it may explain, but need not. */
  readonly uncertain: ReadonlySet<Problem>
  /** Other problems lie on the way of its service, but do not explain it. */
  readonly hasOthersOnItsWay: boolean
  readonly state: State
  /** The worst that its problems mean for clients. */
  readonly clients: Impact
  /** The problems that clients feel. */
  readonly hurting: readonly Problem[]
  readonly hurtsUsers: boolean
  /** Clients are hurt, but its cause need not be the reason. */
  readonly isUnproven: boolean
  /** It follows from planned work, and clients do not feel it. */
  readonly isPlanned: boolean
  readonly harms: readonly Harm[]
}

/** What clients use: a service, or a VIP without any. */
export type Target = Service | string

/** What one fault does to the clients of one target. */
export interface Harm {
  readonly target: Target
  readonly state: 'CRITICAL' | 'WARNING'
  /** Only these websites or pools of the service fail. */
  readonly part?: Pick<About, 'websites' | 'pools'> | undefined
  /** The problem that shows it. */
  readonly problem: Problem
  /** A connection through the VIP has shown it. Otherwise another check expects it. */
  readonly isSeen: boolean
}
