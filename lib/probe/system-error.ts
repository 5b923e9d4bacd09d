import type { Hint } from '../core/action.ts'
import { blameLookalike } from '../core/lookalike.ts'
import { type Failure, type FailureKind, failure } from './outcome.ts'

const reasons: Readonly<Record<string, readonly [FailureKind, string]>> = {
  ENOENT: ['missing', 'no such file'],
  ENOTDIR: ['missing', 'no such file'],
  // A process has ended while its file in /proc was open.
  ESRCH: ['missing', 'no such process'],
  EACCES: ['denied', 'permission denied'],
  EPERM: ['denied', 'permission denied'],
  EROFS: ['malformed', 'the file system is read-only'],
  ENOSPC: ['malformed', 'the file system is full'],
  EDQUOT: ['malformed', 'the disk quota is used up'],
  EFBIG: ['malformed', 'the file is larger than this process may write'],
  EIO: ['malformed', 'input/output error'],
}

/** The code of an error of a system call, '' for any other error. */
export function codeOf(error: unknown): string {
  return error instanceof Error && 'code' in error ? String(error.code) : ''
}

/**
 * The failure of a system call: `cannot read '/etc/x': permission denied`.
 * @param action `cannot read '/etc/x'`
 * @param grant writes the hint if this user lacks a permission
 */
export function explainSystemError(action: string, error: unknown, grant?: () => Hint): Failure {
  const code = codeOf(error)
  const [kind, reason] = reasons[code] ?? ['malformed', code || String(error)]
  const pasted: string | undefined = kind === 'missing' ? blameLookalike(action) : undefined
  return failure(
    kind,
    `${action}: ${reason}${pasted ? `, and its name ${pasted}` : ''}`,
    kind === 'denied' ? grant?.() : undefined,
  )
}
