import type { Deadline } from '@lvs/plugin'
import { parseAddress } from '#core/address.ts'
import { waitAtMost } from '../pause.ts'
import type { Probes } from '../probes.ts'
import type { FirstHop } from './first-hop.ts'

export type FindFirstHop = (address: string) => Promise<FirstHop | undefined>

/** Milliseconds. By then the kernel has found the neighbour, or has given up. */
const searchMs = 3_100

/**
 * Prepares the look at the first hop of a target that may stay silent. The look takes a second, so a check in a hurry begins it
 * during the last second of its pings.
 * @param answer ends when the target has answered, or has had all its time
 */
export function prepareFirstHop(
  target: string | undefined,
  answer: Promise<object>,
  probes: Probes,
  deadline: Deadline,
): FindFirstHop {
  const look = async (address: string) =>
    (await import('./first-hop.ts')).findFirstHop(address, probes, deadline)
  const known = deadline.isHurried && target !== undefined ? parseAddress(target)?.text : undefined
  if (known === undefined) return look
  const early = waitAtMost(searchMs, answer).then(ended => (ended === undefined ? look(known) : undefined))
  // A target that answers late leaves the look unused.
  early.catch(() => undefined)
  return async address => (await early) ?? look(address)
}
