import type { Outlook } from '../predict/outlook/weakness.ts'
import type { Look } from '../wire/look.ts'

/** The facts of check_lvs_failover. */
export interface FailoverFacts extends Pick<Look, 'problem' | 'planned'> {
  readonly cluster: string
  /** Absent if there is a problem. */
  readonly outlook?: Outlook
}
