import { isUnanswered, readKernelCounters, readNeighbours } from '@lvs/host/network'
import { type Probes, pause } from '@lvs/host/probes'
import { type Deadline, remaining } from '@lvs/plugin'
import { countRefused, type LostAnswers } from '../facts.ts'

export type DropCounters = ReadonlyMap<string, number>

/** The counters of packets that the kernel drops between the interface and the service, or on the return path. */
const dropCounterNames = [
  // No route for an answer.
  'OutNoRoutes',
  'Ip6OutNoRoutes',
  // Connections refused by a listening socket, for every reason, and those for which a queue was full.
  'ListenDrops',
  'ListenOverflows',
  'TCPReqQFullDrop',
  'IPReversePathFilter',
  // The connection tracking table had no room.
  'drop',
]

export async function readCounters(
  probes: Pick<Probes, 'readFile'>,
  names: readonly string[] = dropCounterNames,
): Promise<DropCounters> {
  const all = await readKernelCounters(['snmp', 'netstat', 'snmp6', 'stat/nf_conntrack'], probes)
  return new Map([...all].filter(([name]) => names.includes(name)))
}

/** Returns the increase of each counter that has risen. Absolute values say nothing: they count since the boot. */
export function compareCounters(first: DropCounters, second: DropCounters): Record<string, number> {
  const rises = [...second].map(([name, value]) => [name, value - (first.get(name) ?? value)] as const)
  return Object.fromEntries(rises.filter(([, rise]) => rise > 0))
}

/** Maximum age of a failed neighbour entry, in seconds. Clients that wait repeat their first packet at least that often. */
const maxNeighbourAgeSeconds = 10
/**
 * Maximum number of counter snapshots. The kernel looks for a neighbour for three seconds.
 * Then it drops the connection that waits for it.
 */
const maxSnapshots = 5
/** Milliseconds between two snapshots, and milliseconds left for everything after the last one. */
const [interval, reserve] = [1_000, 1_500]

/**
 * Finds a neighbour that does not answer ARP while connections get lost because of that: a client that the switch separates from
 * this host, or a gateway that does not exist. Such connections leave no trace but the counter ListenDrops.
 * `links` are the interfaces on which responses may leave, and `first` the counters at the start of the check.
 */
export async function findLostAnswers(
  links: readonly string[],
  first: DropCounters,
  probes: Pick<Probes, 'command' | 'readFile' | 'thisHost'>,
  deadline: Deadline,
): Promise<LostAnswers | undefined> {
  if ((first.get('ListenDrops') ?? 0) === 0) return undefined
  const neighbours = await readNeighbours(probes, deadline, 'with times')
  const silent = neighbours.ok
    ? neighbours.value.find(
        ({ device, state, updated = Number.POSITIVE_INFINITY }) =>
          links.includes(device) && isUnanswered(state) && updated <= maxNeighbourAgeSeconds,
      )
    : undefined
  if (silent === undefined) return undefined
  for (let reading = 0; reading < maxSnapshots && remaining(deadline) > interval + reserve; reading++) {
    await pause(interval, deadline)
    const lost = countRefused(compareCounters(first, await readCounters(probes)))
    if (lost > 0) return { neighbour: silent.address, link: silent.device, connections: lost }
  }
  return undefined
}
