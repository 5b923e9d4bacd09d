import type { Failure, Outcome } from '@lvs/host/probes'

export interface BackupComparison {
  readonly verdict: 'equal' | 'line ends' | 'differs'
  /** The first line that differs. */
  readonly line?: number
}

export interface BackupFact {
  readonly path: string
  readonly backup: string
  /** `age`: seconds since the backup was written. */
  readonly answer: Outcome<BackupComparison & { readonly age: number }>
  /** Set if the path of the backup leads to the file in use. */
  readonly isLink?: true
  /** Set if --backup-age does not apply: for a script, and for a file beside the one that --backup names. */
  readonly isExtra?: true | undefined
}

/** The comparison of each file with its backup, or a failure if the file or directory of --backup is inaccessible. */
export type Backups = Failure | readonly BackupFact[]
