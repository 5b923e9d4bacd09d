/** Finds where the responses of real servers with NAT get lost on this director. */

import { type MatchedRoute, parseRouteGet, queryIp, readNeighbours } from '@lvs/host/network'
import type { Probes } from '@lvs/host/probes'
import type { Deadline } from '@lvs/plugin'
import type { AnswerLoss, VirtualAnswers } from '../facts.ts'

/**
 * Finds where the responses of a NAT service that answers nobody get lost.
 * They return through the director, so its kernel shows where it sends them.
 */
export async function findReturnPath(
  answers: readonly VirtualAnswers[],
  findRoute: (address: string) => MatchedRoute | undefined,
  probes: Pick<Probes, 'command' | 'thisHost'>,
  deadline: Deadline,
): Promise<AnswerLoss | undefined> {
  const silent = answers.find(
    ({ method, regular, isOneWay, servers }) =>
      method === 'NAT' &&
      (regular !== undefined || isOneWay) &&
      servers.every(server => server.unanswered + server.pending > 0),
  )
  const [client, server] = [silent?.regular ?? silent?.waiting, silent?.servers[0]?.address]
  if (client === undefined || server === undefined) return undefined
  const { device: link, network, hasGateway } = findRoute(server) ?? {}
  if (link === undefined) return undefined
  const about = { client, server, link }
  if (!hasGateway && findRoute(client)?.network === network) return { ...about, end: 'same network' }
  const argv = ['-j', 'route', 'get', client, 'from', server, 'iif', link]
  const route = await queryIp(argv, parseRouteGet, probes, deadline)
  if (!route.ok) return route.kind === 'unreachable' ? { ...about, end: 'dropped' } : undefined
  const { gateway = client, device } = route.value
  const neighbours = await readNeighbours(probes, deadline)
  const known = (neighbours.ok ? neighbours.value : []).filter(({ address }) => address === gateway)
  const isSilent = known.some(neighbour => neighbour.device === device && neighbour.mac === undefined)
  // A client in a network of this host may simply be gone, unless it has answered on another interface.
  const isAstray = gateway !== client || known.some(({ mac }) => mac !== undefined)
  return isSilent && isAstray
    ? { ...about, end: 'nobody', via: gateway === client ? device : gateway }
    : undefined
}
