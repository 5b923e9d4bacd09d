import type { Deadline } from '@lvs/plugin'
import { parseAddress } from '#addresses/address.ts'
import { waitAtMost } from '#probes/pause.ts'
import type { Probes } from '#probes/probes.ts'
import type { FirstHop } from './first-hop.ts'

/** Examines the route and the neighbour entry of this host for an address that does not respond. */
export type FindFirstHop = (address: string) => Promise<FirstHop | undefined>

/** Milliseconds after which the kernel has resolved the neighbour, or has given up. */
const searchMs = 3_100

/**
 * Returns a function that examines the first hop to a target that may not respond.
 * That takes a second. So a check that may end waits early (`isHurried`) starts it after `searchMs` without a response.
 * `answer` ends when the target has responded, or has had all its time.
 */
export function prepareFirstHop(
  target: string | undefined,
  answer: Promise<object>,
  probes: Probes,
  deadline: Deadline,
): FindFirstHop {
  const search = async (address: string) =>
    (await import('./first-hop.ts')).findFirstHop(address, probes, deadline)
  const known = deadline.isHurried && target !== undefined ? parseAddress(target)?.text : undefined
  if (known === undefined) return search
  const early = waitAtMost(searchMs, answer).then(ended => (ended === undefined ? search(known) : undefined))
  // If the target responds late, the result stays unused.
  early.catch(() => undefined)
  return async address => (await early) ?? search(address)
}
