/** All that decides whether an instance wins the election against that of another director, with the share of its sync group. */
export interface Candidate {
  readonly priority: number
  readonly nopreempt?: true
  /** Seconds for which it accepts a MASTER with a lower priority. */
  readonly preemptDelay?: number
  /** The name of its sync group. */
  readonly group?: string
  readonly trackers: readonly Tracker[]
  /** keepalived runs it when the instance becomes MASTER. */
  readonly notify?: {
    readonly keyword: string
    readonly program: string
    /** The service, if the command does nothing but start it. */
    readonly starts?: string
  }
}

/** Something that an instance tracks. An interface is only listed if it has a weight. */
export interface Tracker {
  readonly kind: 'script' | 'process' | 'file' | 'bfd' | 'interface'
  readonly name: string
  /** A positive weight counts while all is well, a negative one after a failure. With 0, a failure causes the FAULT state. */
  readonly weight: number
  /** Its success is the failure. `weight` already allows for that. */
  readonly isReversed?: true
  /** Why it has no effect. */
  readonly ignoredFor?: 'sync group' | 'priority 255'
  /** Of a file. */
  readonly path?: string
  /** Of a script: its program without arguments, the seconds between two runs, and the failed runs that make a failure. */
  readonly program?: string
  readonly interval?: number
  readonly fall?: number
}
