import { fix, type Hint } from '@lvs/host/findings'
import { listSome, nearest, quote } from '@lvs/plugin/text'

/** An error for the user, thrown if a command cannot continue. Its message says why, in one sentence without a full stop. */
export class UserError extends Error {
  /** What to do about it. */
  readonly hint: Hint | undefined
  /** What the monitoring system reported. */
  readonly details: readonly string[]

  constructor(message: string, hint?: Hint, details: readonly string[] = []) {
    super(message)
    this.hint = hint
    this.details = details
  }
}

/** Quotes a path for a message. A path may be longer than other quoted texts. */
export function quotePath(path: string): string {
  return quote(path, 300)
}

/** Throws if a setting of the site file has a name that does not exist in the cluster. */
export function refuseUnknown(
  setting: string,
  names: Iterable<string>,
  known: Iterable<string>,
  hint?: Hint,
): void {
  const all = [...new Set(known)]
  const unknown = [...names].find(name => !all.includes(name))
  if (unknown === undefined) return
  if (all.length === 0)
    throw new UserError(`${setting}: the cluster has none, so ${unknown} is unknown`, hint)
  const near = nearest(unknown, all)
  const advice = near === undefined ? `expected one of ${listSome(all)}` : `did you mean ${near}?`
  throw new UserError(`${setting}: the cluster does not have ${unknown}, ${advice}`, hint)
}

/** Returns the error for a call that names no director. */
export function refuseWithoutDirector(): UserError {
  return new UserError('no director is given', [
    fix('Name each director, on the command line or in the site file'),
  ])
}
