import { joinWords } from '../text/text.ts'
import type { Action } from './action.ts'

/** Something that a check could not check, because it has not read or understood a source. */
export interface Gap {
  /** The category, such as `firewall`. Code that treats some gaps differently reads this, and never the subject. */
  readonly kind?: string | undefined
  /** What was not checked, such as `traffic control`. */
  readonly subject: string
  /** Why it was not checked, such as `tc qdisc show ended with exit code 1`. */
  readonly reason: string
  readonly actions: readonly Action[]
}

/** The gap for a check that cannot save its state. The check has still seen the current state of its host. */
export const stateDirectoryGap = { kind: 'state directory', subject: 'changes since earlier runs' } as const

/** The maximum number of gaps in one result. */
export const gapLimit = 10

/** Returns the suffix for the sentence of an OK result: ` (not checked: traffic control)`. */
export function mentionGaps(subjects: readonly string[]): string {
  return subjects.length === 0 ? '' : ` (not checked: ${joinWords([...new Set(subjects)], 3)})`
}
