import type { Deadline } from '@lvs/plugin'
import { parseAddress } from '#core/address.ts'
import { unique } from '#core/lists.ts'
import { type LocalRoute, localRouteOf, parseLocalRoutes } from '#parsers/host/local-route.ts'
import { queryIp } from '#probe/host/iproute.ts'
import { type Outcome, success } from '#probe/outcome.ts'
import type { Probes } from '#probe/probes.ts'
import type { LocalServerFacts } from '../facts.ts'

/**
 * Reads the local routes that cover the VIPs.
 * They decide which packets the kernel accepts: for addresses in use, and for whole networks.
 */
export async function readLocalRoutes(
  vips: readonly string[],
  probes: Probes,
  deadline: Deadline,
): Promise<LocalServerFacts['routes']> {
  const read = async (family: 4 | 6): Promise<Outcome<readonly LocalRoute[]> | undefined> => {
    const own = vips.filter(vip => parseAddress(vip)?.family === family)
    if (own.length === 0) return undefined
    const argv = [`-${family}`, '-j', 'route', 'show', 'table', 'local', 'type', 'local']
    const all = await queryIp(argv, parseLocalRoutes, probes, deadline)
    return all.ok ? success(unique(own.flatMap(each => localRouteOf(each, all.value) ?? []))) : all
  }
  const [four, six] = await Promise.all([read(4), read(6)])
  return { 4: four, 6: six }
}
