import type { Level } from './state.ts'

/** A problem that a check can report. Its id is stable: `--state`, the help and the JSON use it. */
export interface Rule {
  /** Its usual state; `range` if thresholds decide. */
  readonly state: Level | 'range'
  /** When the check reports it, as a clause: `no packet was answered`. */
  readonly when: string
  /** Its other states, each for a named case such as `'on a standby'`. */
  readonly cases?: Readonly<Record<string, Level>>
  /** The option that sets its state, such as `-M`. */
  readonly stateOption?: string
}

/** The rules of a check, by their ids. */
export type Rules = Readonly<Record<string, Rule>>
