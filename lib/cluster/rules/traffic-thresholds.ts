/** Thresholds for traffic that only the cluster applies. */

import { type TrafficWindow, testRequestsPerRun } from '@lvs/balancers/traffic'

/**
 * True if the test requests of the monitoring host, at two runs a minute, could explain all these failures.
 * `visitors.equal` is only set if at least three client addresses are affected.
 */
export function mayBeTestRequests({ failed, seconds, visitors }: TrafficWindow): boolean {
  return visitors?.equal === undefined && failed <= 2 * testRequestsPerRun * Math.max(1, seconds / 60)
}

/** Failures must last so many seconds before they trigger a notification. Two snapshots in a row prove that. */
export const minSecondsForNotification: number = 45

/** The thresholds for the share of retransmitted segments, by the evidence that confirms the loss. */
export const resentLimits = { withPings: 0.03, withPeers: 0.04 } as const
