import { joinWords } from '../text/text.ts'
import type { Action } from './action.ts'

/** Something that a check could not check, because it has not read or understood a source. */
export interface Gap {
  /** Code that treats some gaps differently reads this, and never the subject: `firewall`. */
  readonly kind?: string | undefined
  /** `traffic control` */
  readonly subject: string
  /** `tc qdisc show ended with exit code 1` */
  readonly reason: string
  readonly actions: readonly Action[]
}

/** The gap if a check cannot save its state. The check has still seen the present state of its host. */
export const storeGap = { kind: 'state directory', subject: 'changes since earlier runs' } as const

/** The most gaps in one result. */
export const gapLimit = 10

/** The end of a sentence that says that all is well: ` (not checked: traffic control)`. */
export function mentionGaps(subjects: readonly string[]): string {
  return subjects.length === 0 ? '' : ` (not checked: ${joinWords([...new Set(subjects)], 3)})`
}
