import type { RuleId } from '#rules/findings.ts'
import type { Facts } from './facts.ts'
import type { ClusterParts } from './parts.ts'
import type { Problem } from './problem.ts'

/** What only the whole cluster knows about the problems of one rule. `all` are the open problems of all rules. */
export interface RuleHandler {
  /** True if the finding of a single check is the usual state of this cluster. */
  readonly isUsual?: (finding: Problem, facts: Facts) => boolean
  /** Returns what the finding of a single check means in this cluster. */
  readonly interpret?: (finding: Problem, facts: Facts) => Problem
  /** True if another problem reports the same thing and shows more. */
  readonly isDuplicate?: (problem: Problem, all: readonly Problem[], parts: ClusterParts) => boolean
  /** Returns the problem with a better text or better actions, and with the same state. */
  readonly advise?: (problem: Problem, all: readonly Problem[], parts: ClusterParts) => Problem
}

/** The handlers of one topic, by rule id. Each rule belongs to one topic. */
export type RuleHandlers = Readonly<Partial<Record<RuleId, RuleHandler>>>
