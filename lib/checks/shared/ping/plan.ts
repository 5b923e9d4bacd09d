/** Computes how long the pings of check_vip_ping take, and whether the timeout is long enough. */

import type { PingLimits } from './option-types.ts'

/** Packets to each target, unless -p or -n is given. */
export const usualPackets = 5
/** How many targets are pinged at the same time: more would flood the network, fewer would take too long. */
export const maxParallelTargets = 50

/**
 * The seconds to wait for a router's error.
 * It sends three ARP requests, one a second, before it reports Destination Host Unreachable.
 */
const maxRouterWait = 3
/** The time to start ping and to read its summary. */
const overhead = 0.3

/** The options that decide how long a ping takes. */
interface PingTimes {
  readonly packets: number | undefined
  readonly number: number | undefined
  readonly interval: number
  readonly critical: PingLimits
  readonly timeout: number
}

export function packetsOf({ packets, number }: Pick<PingTimes, 'packets' | 'number'>): number {
  return packets ?? number ?? usualPackets
}

/**
 * Plans the time for one ping in whole `seconds`, as `ping -w` takes it.
 * If the deadline allows it, the time is long enough for the report of a router.
 * `enough` is false if the deadline is too short, and `needed` is the shortest deadline.
 */
export function planPing(
  options: PingTimes,
  targets: number,
): { enough: boolean; seconds: number; needed: number } {
  const waves = Math.max(1, Math.ceil(targets / maxParallelTargets))
  const sending = (packetsOf(options) - 1) * options.interval
  // Ping must wait as long as the critical round trip time, or a slow reply would count as lost.
  const maxWait = options.critical.rta / 1000
  const min = Math.ceil(sending + Math.max(1, maxWait))
  const expected = Math.ceil(sending + Math.max(maxRouterWait, maxWait))
  const capacity = Math.floor((options.timeout - overhead) / waves)
  const needed = Math.ceil(min * waves + overhead)
  return { enough: capacity >= min, seconds: Math.max(min, Math.min(expected, capacity)), needed }
}
