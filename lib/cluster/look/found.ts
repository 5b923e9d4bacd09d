import type { Director } from '../site/directors.ts'
import type { Plan } from '../site/plan.ts'
import type { Asking } from './agents.ts'

/** All that is needed to ask a cluster further questions after a run. */
export interface Found {
  readonly directors: readonly Director[]
  readonly plan: Plan
  readonly asking: Asking
}
