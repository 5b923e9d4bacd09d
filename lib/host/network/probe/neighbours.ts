import type { Deadline } from '@lvs/plugin'
import type { Outcome } from '#probes/outcome.ts'
import type { Probes } from '#probes/probes.ts'
import { type Neighbour, parseNeighbours } from '../parse/neighbour.ts'
import { queryIp } from './iproute.ts'

/** The MAC addresses of other hosts that this host knows, for IPv4 and IPv6. Needs no privilege and sends nothing. */
export async function readNeighbours(
  probes: Pick<Probes, 'command' | 'thisHost'>,
  deadline: Deadline,
  times?: 'with times',
): Promise<Outcome<readonly Neighbour[]>> {
  return queryIp(
    ['-j', ...(times === undefined ? [] : ['-s']), 'neigh', 'show'],
    parseNeighbours,
    probes,
    deadline,
  )
}
