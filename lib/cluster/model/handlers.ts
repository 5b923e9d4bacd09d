import type { RuleId } from '#rules/findings.ts'
import type { Facts } from './facts.ts'
import type { ClusterParts } from './parts.ts'
import type { Problem } from './problem.ts'

/**
 * Optional hooks with which the cluster model treats the problems of one rule specially.
 * `all` are the problems of all rules that are not OK.
 */
export interface RuleHandler {
  /** True if the finding of a single check is normal in this cluster. The model then drops it. */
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
