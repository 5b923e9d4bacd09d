import { limits } from '#data/limits.ts'
import { formats } from '#probes/formats.ts'
import { type Outcome, success, valueIfOk } from '#probes/outcome.ts'
import type { Probes } from '#probes/probes.ts'
import { readKernelFileStart } from '#probes/sources.ts'
import { type MatchedRoute, parseRoutes4, parseRoutes6 } from '../parse/route-table.ts'

/** The routes of one family, without starting a program. */
async function readRoutes(
  family: 4 | 6,
  probes: Pick<Probes, 'readFileStart'>,
): Promise<Outcome<readonly MatchedRoute[]>> {
  const [name, format, parse] =
    family === 4 ? ['route', formats.routes4, parseRoutes4] : ['ipv6_route', formats.routes6, parseRoutes6]
  const text = await readKernelFileStart(`/proc/net/${name}`, limits.routes, format, probes)
  return text.ok ? success(parse(text.value)) : text
}

/**
 * The routes of IPv4, and those of IPv6 if one of the addresses needs them, as far as the check can read them. Each interface
 * has routes of IPv6, and the time that the kernel needs for their list grows with its square.
 */
export async function readRoutesFor(
  addresses: readonly string[],
  probes: Pick<Probes, 'readFileStart'>,
): Promise<MatchedRoute[]> {
  const families = addresses.some(address => address.includes(':')) ? ([4, 6] as const) : ([4] as const)
  const read = await Promise.all(families.map(family => readRoutes(family, probes)))
  return read.flatMap(outcome => valueIfOk(outcome) ?? [])
}
