import { statfsSync } from 'node:fs'
import { quote } from '@lvs/plugin/text'
import { type Outcome, success } from '#probes/outcome.ts'
import { explainSystemError } from '#probes/system-error.ts'
import { resolveForSyscall } from './process-root.ts'

/** The free space of a file system, in bytes. */
export interface DiskSpace {
  readonly total: number
  /** Bytes that root may use. */
  readonly free: number
  /** Bytes that other users may use: ext4 reserves some space for root. */
  readonly available: number
  /** Both numbers are 0 if the file system has no limit of inodes. */
  readonly inodes?: { readonly total: number; readonly free: number }
}

/** Returns the free space of the file system of a file or directory. */
export function describeSpace(path: string): Outcome<DiskSpace> {
  try {
    const { blocks, bfree, bavail, bsize, files, ffree } = statfsSync(resolveForSyscall(path))
    const inodes = { total: files, free: ffree }
    return success({ total: blocks * bsize, free: bfree * bsize, available: bavail * bsize, inodes })
  } catch (error) {
    return explainSystemError(`cannot find out how much space ${quote(path)} has`, error)
  }
}
