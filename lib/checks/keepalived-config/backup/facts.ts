import type { Failure, Outcome } from '#probe/outcome.ts'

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
}

/** A failure if the file or folder of --backup cannot be seen. */
export type Backups = Failure | readonly BackupFact[]
