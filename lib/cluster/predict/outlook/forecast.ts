import type { State } from '../../../core/state.ts'

/** What some single failures would do. They have the same result. */
export interface Forecast {
  /** `lvs1 dies`, `any one of 4 real servers dies` */
  readonly condition: string
  /** The number of these failures; 0 for the present state. */
  readonly failures: number
  readonly state: State
  /** `lvs2 takes over within 3.6 s` */
  readonly result: string
  /** The cluster is built that way, as with a service that has one real server. */
  readonly isByDesign?: true
}
