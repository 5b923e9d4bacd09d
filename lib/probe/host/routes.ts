import { parseRoutes4, parseRoutes6, type RouteEntry } from '../../parsers/host/route-table.ts'
import { type Outcome, success } from '../outcome.ts'
import type { Probes } from '../probes.ts'

/** Several thousand routes. A router of the Internet has more, but few of them concern this host. */
const limit = 1024 * 1024

/** The routes of one family, without starting a program. */
export async function readRoutes(
  family: 4 | 6,
  probes: Pick<Probes, 'readFileStart'>,
): Promise<Outcome<readonly RouteEntry[]>> {
  const content = await probes.readFileStart(`/proc/net/${family === 4 ? 'route' : 'ipv6_route'}`, limit)
  if (!content.ok) return content
  const text = content.value.toString('latin1')
  return success(family === 4 ? parseRoutes4(text) : parseRoutes6(text))
}

/** The routes of both families, as far as the check can read them. */
export async function readAllRoutes(probes: Pick<Probes, 'readFileStart'>): Promise<RouteEntry[]> {
  const read = await Promise.all(([4, 6] as const).map(family => readRoutes(family, probes)))
  return read.flatMap(each => (each.ok ? each.value : []))
}
