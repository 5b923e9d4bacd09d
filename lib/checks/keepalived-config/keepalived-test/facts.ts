import type { Remark } from '../file/facts.ts'

/** The result of `keepalived -t`. */
export interface TestFacts {
  readonly exitCode: number | undefined
  readonly signal: string | undefined
  /** The user of a script, if it is not root: keepalived before 2.2.8 then ends itself. */
  readonly scriptUser?: string
  /** What keepalived reports and no rule of this check does. */
  readonly remarks: readonly Remark[]
  /** How many different messages there are in all. */
  readonly messages: number
}
