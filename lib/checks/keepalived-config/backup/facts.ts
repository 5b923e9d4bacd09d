import type { Failure, Outcome } from '../../../probe/outcome.ts'

/** How the backup of one file compares with the file. */
export interface BackupFact {
  readonly path: string
  readonly backup: string
  readonly answer: Outcome<{
    readonly verdict: 'equal' | 'line ends' | 'differs'
    /** The first line that differs. */
    readonly line?: number
    /** Seconds since the backup was written. */
    readonly age: number
  }>
}

/** A failure if the file or folder of --backup cannot be seen. */
export type Backups = Failure | readonly BackupFact[]
