import type { ClusterFacts } from '../facts.ts'
import type { Outlook } from './weakness.ts'

/** The facts of check_lvs_failover. */
export interface FailoverFacts extends Pick<ClusterFacts, 'problem' | 'planned'> {
  readonly cluster: string
  /** Absent if there is a problem. */
  readonly outlook?: Outlook
}
