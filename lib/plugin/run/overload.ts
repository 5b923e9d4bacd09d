import type { Action } from '../result/action.ts'
import type { Deadline } from './deadline.ts'

/** The lost milliseconds from which a host counts as overloaded. A check on a host that is merely busy loses less. */
export const starvedMs = 3_000

/**
 * The reason and the hint for anything that fails because this host is overloaded.
 * Other versions of these checks search for this text, so it must not change.
 */
export const overload: { readonly text: string; readonly hint: readonly Action[] } = {
  text: 'the host of the check is overloaded',
  hint: [{ kind: 'look', text: 'Find what keeps that host busy', command: 'top -b -n 1' }],
}

/** True if this host has not run the check for so long that a timeout proves nothing about a server. */
export function isStarved({ lost }: Deadline): boolean {
  return (lost?.() ?? 0) >= starvedMs
}
