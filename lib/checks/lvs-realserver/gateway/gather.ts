/**
 * Finds out how the responses of a real server behind NAT return to the directors: by the default route, by another route,
 * or by SNAT.
 */

import { familyOf } from '@lvs/host/addresses'
import {
  type Interface,
  parseRuleTables,
  parseTableRoutes,
  queryIp,
  readClients,
  readDefaultRoutes,
  readNeighbours,
  type TableRoute,
} from '@lvs/host/network'
import type { Probes } from '@lvs/host/probes'
import { singlePing } from '@lvs/host/requests'
import { type Deadline, withinSeconds } from '@lvs/plugin'
import type { ForwardedService, LocalServerFacts, RealServerExpectations, ReturnPath } from '../facts.ts'
import { hasAddress, isInNetwork } from '../interfaces/director-links.ts'
import { listBehindNat, listUsableGateways, selectNextHop } from './behind-nat.ts'

/** Seconds for a connection to a VIP. The kernel repeats a lost SYN after one second. */
const connectSeconds = { usual: 1.3, overloaded: 4 }

/** Reads the default routes. If one does not lead to the directors, looks for other return paths. */
export async function gatherGateways(
  expected: RealServerExpectations,
  interfaces: readonly Interface[],
  probes: Probes,
  deadline: Deadline,
): Promise<Pick<LocalServerFacts, 'defaultRoutes' | 'waysBack'>> {
  if (expected.targets.every(({ method }) => method !== 'NAT')) return {}
  const gather = async (family: 4 | 6) => {
    const served: ForwardedService[] = listBehindNat(expected.targets, family)
    if (served.length === 0) return {}
    const routes = await readDefaultRoutes(family, probes, deadline)
    if (!routes.ok) return { routes }
    const gateways: string[] = listUsableGateways(expected.gateways, served, family, interfaces)
    const route = selectNextHop(routes.value, gateways)
    if (route !== undefined && (gateways.length === 0 || gateways.includes(route.gateway ?? '')))
      return { routes }
    const router = route?.gateway
    const request: NatFamily = { ...expected, targets: served, gateways, family, interfaces, router }
    return { routes, back: await findReturnPath(request, probes, deadline) }
  }
  const [four, six] = await Promise.all([gather(4), gather(6)])
  return {
    defaultRoutes: { 4: four.routes, 6: six.routes },
    ...((four.back ?? six.back) && { waysBack: { 4: four.back, 6: six.back } }),
  }
}

/** The targets and gateways of one family. */
interface NatFamily extends RealServerExpectations {
  readonly family: 4 | 6
  readonly interfaces: readonly Interface[]
  /** The next hop of the default route. */
  readonly router: string | undefined
}

/**
 * Looks for a return path other than the default route: another route to the directors, or SNAT on them.
 * It also notes if the default route leads to the active director by an address that is not a gateway VIP.
 */
async function findReturnPath(request: NatFamily, probes: Probes, deadline: Deadline): Promise<ReturnPath> {
  const { targets, gateways, family, interfaces, router, directors = [] } = request
  const route = gateways.length === 0 ? undefined : await findOtherRoute(request, probes, deadline)
  if (route !== undefined) return { route }
  const clients: string[] = (await readClients(probes, deadline)).flatMap(({ address, served }) =>
    targets.some(({ rip = served }) => rip === served) && familyOf(address) === family ? address : [],
  )
  if (gateways.length === 0)
    return { hasLostClients: clients.some(client => !interfaces.some(link => isInNetwork(client, link))) }
  const [isConnected, isDirector] = await Promise.all([
    connectToVip(request, probes, deadline),
    router !== undefined && isOnSameHost(router, gateways, probes, deadline),
  ])
  // A client with the address of a gateway shows SNAT, unless that is a VIP: the kernel also records the test connection to it.
  // With IPv6 it shows nothing, because health checks may come from the gateway.
  const isGateway = (client: string): boolean =>
    gateways.includes(client) && targets.every(({ vip }) => vip !== client)
  const usesSnat = isConnected ?? ((family === 4 && clients.some(isGateway)) || undefined)
  // Only the source of its health checks distinguishes the own address of a director from one that moves.
  const sources: string[] = [...clients, ...directors].filter(each => !gateways.includes(each))
  if (!isDirector || sources.length === 0) return { usesSnat }
  if (sources.includes(router ?? '')) return { usesSnat, director: 'own address' }
  // Only keepalived.conf has the ports of the VIPs. With --gateway, the user has named all addresses that move.
  const isNamed: boolean = Object.keys(request.vipPorts ?? {}).length === 0
  return isNamed ? { usesSnat } : { usesSnat, director: 'other address' }
}

/**
 * Finds another route to the directors, in any table that is in use.
 * A second default route of the main table does not count: the first one wins.
 */
async function findOtherRoute(
  { family, gateways }: NatFamily,
  probes: Probes,
  deadline: Deadline,
): Promise<TableRoute | undefined> {
  const show = [`-${family}`, '-j', 'route', 'show', 'table', 'all']
  const all = await queryIp(show, parseTableRoutes, probes, deadline)
  const routes = (all.ok ? all.value : []).filter(({ gateway = '' }) => gateways.includes(gateway))
  const { main = [], others = [] } = Object.groupBy(routes, ({ table }) =>
    table === 'main' ? 'main' : 'others',
  )
  const special = main.find(({ destination }) => destination !== 'default')
  if (others.length === 0) return special
  const used = await queryIp([`-${family}`, '-j', 'rule', 'show'], parseRuleTables, probes, deadline)
  return others.find(({ table }) => used.ok && used.value.includes(table)) ?? special
}

/**
 * Tests for SNAT by connecting to a VIP: true if that works, false after a timeout.
 * Without SNAT, a real server cannot use its own VIP: the response comes directly from its neighbour, with a wrong address.
 * A refusal shows nothing, because the VIP may have another port than this host.
 */
async function connectToVip(
  { targets, vipPorts = {}, gateways, interfaces }: NatFamily,
  probes: Probes,
  deadline: Deadline,
): Promise<boolean | undefined> {
  const [target] = targets.flatMap(({ vip: host, service }) => {
    if (host === undefined || interfaces.some(link => hasAddress(link, host))) return []
    // Options do not name the port of the VIP. With a wrong guess, another service could answer.
    const port =
      vipPorts[host] ?? (gateways.includes(host) && service?.protocol === 'TCP' ? service.port : undefined)
    return port === undefined ? [] : { host, port }
  })
  if (target === undefined) return undefined
  const connect = (seconds: number) => probes.tcp({ target }, withinSeconds(seconds, deadline))
  const first = await connect(connectSeconds.usual)
  const outcome = !first.ok && first.cause === 'overloaded' ? await connect(connectSeconds.overloaded) : first
  return outcome.ok || (outcome.kind === 'timeout' ? false : undefined)
}

/** True if the router has the same MAC address as one of the gateways. A ping makes the kernel resolve them. */
async function isOnSameHost(
  router: string,
  gateways: readonly string[],
  probes: Probes,
  deadline: Deadline,
): Promise<boolean> {
  const asked: string[] = [router, ...gateways.slice(0, 2)].filter(each => !each.startsWith('fe80'))
  await Promise.all(asked.map(target => probes.ping(singlePing(target), deadline)))
  const neighbours = await readNeighbours(probes, deadline)
  const known = neighbours.ok ? neighbours.value : []
  const own = known.find(({ address }) => address === router)?.mac
  return own !== undefined && known.some(({ address, mac }) => mac === own && gateways.includes(address))
}
