import { statfsSync } from 'node:fs'
import { quote } from '../../core/text.ts'
import { type Outcome, success } from '../outcome.ts'
import { explainSystemError } from '../system-error.ts'

/** The free space of a file system, in bytes. */
export interface Space {
  readonly total: number
  /** For root. */
  readonly free: number
  /** For other users: ext4 reserves some space for root. */
  readonly available: number
}

/** Describes the file system of a file or folder. */
export function describeSpace(path: string): Outcome<Space> {
  try {
    const { blocks, bfree, bavail, bsize } = statfsSync(path)
    return success({ total: blocks * bsize, free: bfree * bsize, available: bavail * bsize })
  } catch (error) {
    return explainSystemError(`cannot find out how much space ${quote(path)} has`, error)
  }
}
