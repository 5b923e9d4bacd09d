import { isUnanswered } from '../../../../parsers/host/neighbour.ts'
import { type Deadline, remaining } from '../../../../probe/deadline.ts'
import { readNeighbours } from '../../../../probe/host/neighbours.ts'
import { pause } from '../../../../probe/pause.ts'
import type { Probes } from '../../../../probe/probes.ts'
import type { LostAnswers } from '../facts.ts'
import { type Counters, compareCounters, readCounters } from './counters.ts'

/** Seconds. Clients that wait repeat their first packet at least that often. */
const recently = 10
/** The kernel looks for a neighbour for three seconds. Then it drops the connection that waits for it. */
const looks = 5
/** Milliseconds between two looks, and for everything after the last one. */
const [interval, reserve] = [1_000, 1_500]

/**
 * Finds a neighbour that does not answer ARP while connections get lost because of that: a client that the switch separates
 * from this host, or a gateway that does not exist. Such connections leave no trace but a counter.
 * @param links the interfaces on which answers may leave
 */
export async function findLostAnswers(
  links: readonly string[],
  first: Counters,
  probes: Pick<Probes, 'command' | 'readFile' | 'thisHost'>,
  deadline: Deadline,
): Promise<LostAnswers | undefined> {
  if ((first.get('ListenDrops') ?? 0) === 0) return undefined
  const neighbours = await readNeighbours(probes, deadline, 'with times')
  const silent = neighbours.ok
    ? neighbours.value.find(
        ({ device, state, updated = Number.POSITIVE_INFINITY }) =>
          links.includes(device) && isUnanswered(state) && updated <= recently,
      )
    : undefined
  if (silent === undefined) return undefined
  for (let look = 0; look < looks && remaining(deadline) > interval + reserve; look++) {
    await pause(interval, deadline)
    const rises = compareCounters(first, await readCounters(probes))
    // A full queue drops connections too.
    const lost = (rises.ListenDrops ?? 0) - (rises.ListenOverflows ?? 0) - (rises.TCPReqQFullDrop ?? 0)
    if (lost > 0) return { neighbour: silent.address, link: silent.device, connections: lost }
  }
  return undefined
}
