import { parseRouteGet } from '../../../../parsers/host/route.ts'
import type { RouteEntry } from '../../../../parsers/host/route-table.ts'
import type { Deadline } from '../../../../probe/deadline.ts'
import { askIp } from '../../../../probe/host/iproute.ts'
import { readNeighbours } from '../../../../probe/host/neighbours.ts'
import type { Probes } from '../../../../probe/probes.ts'
import type { VirtualAnswers, WayBack } from '../facts.ts'

/** With NAT, answers return through the director. If a service answers nobody any more, the kernel shows where it sends them. */
export async function findWayBack(
  answers: readonly VirtualAnswers[],
  findRoute: (address: string) => RouteEntry | undefined,
  probes: Pick<Probes, 'command' | 'thisHost'>,
  deadline: Deadline,
): Promise<WayBack | undefined> {
  const silent = answers.find(
    ({ method, regular, servers }) =>
      method === 'NAT' && regular !== undefined && servers.every(each => each.unanswered + each.pending > 0),
  )
  const [client, server] = [silent?.regular, silent?.servers[0]?.address]
  if (client === undefined || server === undefined) return undefined
  const { device: link, network, hasGateway } = findRoute(server) ?? {}
  if (link === undefined) return undefined
  const about = { client, server, link }
  if (!hasGateway && findRoute(client)?.network === network) return { ...about, end: 'same network' }
  const route = await askIp(
    ['-j', 'route', 'get', client, 'from', server, 'iif', link],
    parseRouteGet,
    probes,
    deadline,
  )
  if (!route.ok) return route.kind === 'unreachable' ? { ...about, end: 'dropped' } : undefined
  const { gateway = client, device } = route.value
  const neighbours = await readNeighbours(probes, deadline)
  const known = (neighbours.ok ? neighbours.value : []).filter(({ address }) => address === gateway)
  const isSilent = known.some(each => each.device === device && each.mac === undefined)
  // A client in a network of this host may simply be gone, unless it has answered on another interface.
  const isAstray = gateway !== client || known.some(({ mac }) => mac !== undefined)
  return isSilent && isAstray
    ? { ...about, end: 'nobody', via: gateway === client ? device : gateway }
    : undefined
}
