/** Computes how long the requests for all VIPs take, and limits how many run at once. */

import { Semaphore } from '@lvs/host/probes'

/** The maximum number of VIPs that are probed at the same time. */
const maxParallelVips = 100

/** Requests for each VIP, unless --count is given. */
export const usualCount = 3

/** Seconds to start a program and to read its output. */
const overhead = 0.5

/** Seconds for one VIP: arping sends one request per second, and waits a second after the last one. */
export function secondsOf(count: number): number {
  return count + overhead
}

/** Returns whether a timeout is long enough to probe all VIPs once, and the shortest one that is. All times are in seconds. */
export function planRound(vips: number, count: number, timeout: number): { enough: boolean; needed: number } {
  const waves = Math.max(1, Math.ceil(vips / maxParallelVips))
  const min = waves * secondsOf(count)
  return { enough: min <= timeout, needed: Math.ceil(min) }
}

/** Seconds that a run with --config needs before its first request and after its last one. */
const reserve = 2

/**
 * The number of VIPs of keepalived.conf that fit into the timeout, with `count` requests each.
 * They are probed in waves of `maxParallelVips`, and each wave gets a second to start its programs.
 */
export function countVipsWithin(timeout: number, count: number): number {
  return maxParallelVips * Math.max(1, Math.floor((timeout - reserve) / (count + 1)))
}

/** The shortest -t with which a run probes so many VIPs of keepalived.conf. */
export function timeoutFor(vips: number, count: number): number {
  return Math.ceil(vips / maxParallelVips) * (count + 1) + reserve
}

/** Works on up to `maxParallelVips` items at the same time. The results are in the order of the items. */
export function mapVipsInParallel<T, R>(items: readonly T[], work: (item: T) => Promise<R>): Promise<R[]> {
  const turns = new Semaphore(maxParallelVips)
  return Promise.all(items.map(item => turns.run(() => work(item))))
}
