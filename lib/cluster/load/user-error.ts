/** Turns failures into errors that the user can correct. */

import { fix } from '@lvs/host/findings'
import { explainSystemError } from '@lvs/host/probes'
import { quotePath, UserError } from '@lvs/objects/site'

/**
 * Returns a caught error as a `UserError`. A RangeError counts as one: it reports a text that a file or a command line cannot contain.
 * Any other error is a bug, and is thrown again.
 */
export function toUserError(error: unknown): UserError {
  if (error instanceof UserError) return error
  if (error instanceof RangeError) return new UserError(error.message)
  throw error
}

/** Returns the error for a failed system call: `cannot write '/etc/x': permission denied`. */
export function refuseAfter(action: string, path: string, error: unknown): UserError {
  if (error instanceof UserError) return error
  const { text, hint } = explainSystemError(`cannot ${action} ${quotePath(path)}`, error, () => [
    fix('Run this as root'),
  ])
  return new UserError(text, hint)
}
