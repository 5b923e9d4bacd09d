/** Thresholds for traffic that only the cluster applies. */

import { ownRequests, type Window } from '@lvs/checks/balancers'

/** Whether the requests of the monitoring host could have caused all of it. */
export function mayBeOwn({ failed, seconds, visitors }: Window): boolean {
  return visitors?.equal === undefined && failed <= 2 * ownRequests * Math.max(1, seconds / 60)
}

/** A mail needs so many seconds of harm. Two snapshots in a row prove them. */
export const minSecondsForMail: number = 45

/** The shares of resent segments that are too much, by what confirms them. */
export const resentLimits = { withPings: 0.03, withPeers: 0.04 } as const
