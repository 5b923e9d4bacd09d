import { blameLookalike, codeOf, describeSystemError } from '@lvs/plugin/text'
import type { Hint } from '#findings/action.ts'
import { type Failure, type FailureKind, failure } from './outcome.ts'

const kinds: Readonly<Record<string, FailureKind>> = {
  ENOENT: 'missing',
  ENOTDIR: 'missing',
  ESRCH: 'missing',
  EACCES: 'denied',
  EPERM: 'denied',
}

/**
 * Converts the error of a system call to a failure such as `cannot read '/etc/x': permission denied`.
 * `action` is the part before the colon. `grant` returns the hint for a missing permission.
 */
export function explainSystemError(action: string, error: unknown, grant?: () => Hint): Failure {
  const kind = kinds[codeOf(error)] ?? 'malformed'
  const pasted: string | undefined = kind === 'missing' ? blameLookalike(action) : undefined
  return failure(
    kind,
    `${action}: ${describeSystemError(error)}${pasted ? `, and its name ${pasted}` : ''}`,
    kind === 'denied' ? grant?.() : undefined,
  )
}
