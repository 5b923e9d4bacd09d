import type { Situation } from '../../simulation/situation.ts'
import type { Gathered } from '../agent/run-check.ts'
import type { Director } from '../site/directors.ts'

/** All that a prediction starts from. */
export interface Cluster {
  readonly situation: Situation
  /** In the same order as those of the situation. */
  readonly directors: readonly Director[]
  /** With files alone, only the layout. */
  readonly facts: Gathered
  readonly isFilesOnly: boolean
  /** Trackers whose weight is not meant to move a VIP. */
  readonly preferences: readonly string[]
}
