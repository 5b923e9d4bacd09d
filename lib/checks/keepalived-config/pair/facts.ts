import type { Outcome } from '../../../probe/outcome.ts'
import type { Reading, Remark } from '../file/facts.ts'

/** The configuration of the other director. */
export interface PeerFacts {
  readonly path: string
  readonly reading: Outcome<Reading>
  /** undefined if one of the two could not be compared. */
  readonly differences?: readonly Remark[]
  /** Both are one file, read with one id. */
  readonly same?: true
  /** Several ids that could be that of the other director. */
  readonly ids?: readonly string[]
}
