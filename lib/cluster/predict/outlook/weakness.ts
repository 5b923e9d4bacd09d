import type { Action } from '../../../core/action.ts'
import type { About, Values } from '../../../core/finding.ts'
import type { Gap } from '../../../core/gap.ts'
import type { State } from '../../../core/state.ts'
import type { FailoverRule } from '../../rules/failover.ts'

/** What all single failures would do to a cluster. */
export interface Outlook {
  /** The number of failures that were played. */
  readonly failures: number
  /** The number of those that have a problem, and of those whose result is unknown. */
  readonly unsafe: number
  readonly unknown: number
  /** The most seconds for which no director has a VIP, in the failures after which one has it again. */
  readonly longestGap?: number
  /** The worst first. */
  readonly weaknesses: readonly Weakness[]
  readonly unseen: readonly Gap[]
}

/** One reason why some failures are not safe. Its words are those of the first failure. */
export interface Weakness {
  readonly rule: FailoverRule
  /** That of the prediction: CRITICAL if clients would be hurt, OK for advice. */
  readonly forecast: State
  /** The first of the failures that show it: `chk_haproxy fails on lvs1`. */
  readonly conditions: readonly string[]
  readonly failures: number
  readonly text: string
  readonly because?: string
  readonly actions: readonly Action[]
  readonly place?: string
  readonly about: About
  readonly values: Values
  /** They stay the same if the roles or the numbers change. */
  readonly keys: readonly string[]
  readonly isByDesign?: true
  /** It only exists while a host is in maintenance. */
  readonly isPlanned?: true
}

/** Only the weaknesses that alarm. */
export interface RestingOutlook extends Pick<Outlook, 'weaknesses' | 'unseen'> {
  /** The call of `lvs-checks what-if` for this cluster. */
  readonly command: string
  /** Keys of weaknesses that this run can neither show nor rule out. */
  readonly undecided?: readonly string[] | 'all'
}
