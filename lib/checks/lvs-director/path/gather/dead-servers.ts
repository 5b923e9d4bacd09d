/**
 * Finds dead real servers that keep their clients, because no health check takes these away.
 * A few half-open connections prove nothing alone, since a scan leaves them too. So the check tests the real server itself.
 */

import { formatEndpoint, formatService } from '@lvs/host/addresses'
import {
  estimateStateTimeouts,
  formatHexEndpoint,
  hasHandshake,
  type IpvsConnection,
  readConnections,
  type TableServer,
  type TableService,
} from '@lvs/host/ipvs'
import { servicesOf } from '@lvs/host/keepalived-conf'
import { isUnanswered, readNeighbours } from '@lvs/host/network'
import { noteTimeoutGap, type Probes, valueIfOk } from '@lvs/host/probes'
import { type Deadline, remaining, withinSeconds } from '@lvs/plugin'
import { type DeadServer, minUnansweredWithControl } from '../facts.ts'
import { findTableServices, getsClients } from './answers.ts'
import type { PathRequest } from './request.ts'

/** A real server whose clients may fail. */
interface Suspect extends Omit<DeadServer, 'failure'> {
  /** The results of a direct connection that confirm the failure. Without any, only ARP can confirm it. */
  readonly confirmedBy: readonly DeadServer['failure'][]
}

/** Maximum number of direct connections in one run. */
const maxConnections: number = 8
/** Seconds for a direct connection. In this time, the kernel repeats a lost SYN. */
const connectSeconds: number = 1.5

/** Returns the suspects whose failure ARP or a direct connection confirms; undefined if there is no suspect. */
export async function findDeadServers(
  request: PathRequest,
  probes: Probes,
  deadline: Deadline,
): Promise<DeadServer[] | undefined> {
  const unchecked: Set<TableServer> = listUnchecked(request)
  if (unchecked.size === 0) return undefined
  const connections: readonly IpvsConnection[] = valueIfOk(await readConnections(undefined, probes)) ?? []
  const suspects: Suspect[] = [
    ...listFailing(connections, unchecked, request),
    ...listUdpServers(unchecked, request),
  ]
  if (suspects.length === 0) return undefined
  const neighbours = valueIfOk(await readNeighbours(probes, deadline)) ?? []
  const byAddress = Map.groupBy(neighbours, ({ address }) => address)
  let connected: number = 0
  const confirm = async ({ confirmedBy, ...server }: Suspect): Promise<DeadServer | []> => {
    if (byAddress.get(server.address)?.every(({ state }) => isUnanswered(state)))
      return { ...server, failure: 'unreachable' }
    if (confirmedBy.length === 0 || connected++ >= maxConnections) return []
    const seconds: number = Math.min(connectSeconds, remaining(deadline) / 2_000)
    const target = { host: server.address, port: server.port }
    const reply = await probes.tcp({ target }, withinSeconds(seconds, deadline))
    // With a cause, the failure is one of this host, such as a firewall rule for the user of the check.
    const failure = confirmedBy.find(kind => !reply.ok && reply.kind === kind && reply.cause === undefined)
    if (failure !== 'timeout' || seconds === connectSeconds) return failure ? { ...server, failure } : []
    noteTimeoutGap('half-open connections', probes)
    return []
  }
  return (await Promise.all(suspects.map(confirm))).flat()
}

/** Lists the real servers that have clients, and would keep them after the death of their service. */
function listUnchecked({ table, blocks = [], keepsDrainedClients }: PathRequest): Set<TableServer> {
  const configured = new Map(
    blocks.flatMap(({ realServers, ...block }) => [
      // A short line can configure a huge range.
      ...servicesOf(block)
        .take(table.services.size)
        .map(service => [formatService(service), realServers] as const),
    ]),
  )
  const unchecked = [...table.services].flatMap(([key, service]) => {
    const checkers = configured.get(key)?.flatMap(real => real.checkers) ?? []
    const checked = new Set(checkers.flatMap(({ address, port }) => [`${address} ${port}`, `${address} 0`]))
    return service.servers.filter(
      server =>
        (server.active || server.inactive) &&
        getsClients(server, service, keepsDrainedClients) &&
        (server.weight === 0 || !checked.has(`${server.address} ${server.port}`)),
    )
  })
  return new Set(unchecked)
}

/** Lists the real servers whose TCP connections have all failed since the last one that got a response. */
function listFailing(
  connections: readonly IpvsConnection[],
  unchecked: ReadonlySet<TableServer>,
  { table }: PathRequest,
): Suspect[] {
  const times = estimateStateTimeouts(connections)
  const ageOf = ({ state, left }: IpvsConnection): number => (times.get(state) ?? left) - left
  const proven = new Set(connections.filter(hasHandshake).map(({ client }) => client))
  const groups = Map.groupBy(connections, ({ virtual, server }) => `${virtual},${server}`)
  return [...groups].flatMap(([key, entries]) => {
    if (entries.every(hasHandshake)) return []
    const [virtual = '', address] = key.split(',').map(formatHexEndpoint)
    return findTableServices(virtual, table).flatMap(service =>
      service.servers.flatMap((server): Suspect | [] => {
        if (server.address !== address || !unchecked.has(server)) return []
        const isNat: boolean = server.forward === 'NAT'
        // With NAT, the reset of a closed port passes the director.
        const { failed = [], answered = [] } = Object.groupBy(
          entries.filter(({ serverPort }) => [0, Number.parseInt(serverPort, 16)].includes(server.port)),
          ({ state }) => (state === 'SYN_RECV' || (isNat && state === 'CLOSE') ? 'failed' : 'answered'),
        )
        const lastAnswer: number = Math.min(...answered.map(ageOf))
        const lost: IpvsConnection[] = failed.filter(entry => ageOf(entry) < lastAnswer)
        if (lost.length < minUnansweredWithControl) return []
        // With DR and TUN, a healthy service may only listen on the VIP. Its clients must then be real.
        const clients = new Set(lost.map(({ client }) => client))
        const isRetried: boolean = answered.length === 0 && lost.length > clients.size
        const isComparable: boolean = isNat || isRetried || !clients.isDisjointFrom(proven)
        // With a firewall mark or port 0, anybody can reach a port that is closed on purpose.
        const hasOnePort: boolean = service.service.kind === 'address' && service.service.port > 0
        const isWaiting: boolean = lost.some(({ state }) => state === 'SYN_RECV')
        const confirmedBy: Suspect['confirmedBy'] = isWaiting
          ? ['refused', 'unreachable', 'timeout']
          : ['refused']
        return {
          ...describeServer(server, service, lost.length),
          virtual,
          confirmedBy: isComparable && hasOnePort ? confirmedBy : [],
        }
      }),
    )
  })
}

/**
 * Lists the real servers with UDP flows. They get no test datagram, which a service such as syslog would store.
 * The flows of a real server with weight 0 may be idle, so check_ipvs_drift watches those.
 */
function listUdpServers(unchecked: ReadonlySet<TableServer>, { table }: PathRequest): Suspect[] {
  return [...table.services.values()].flatMap(entry => {
    const { service, servers } = entry
    if (service.kind !== 'address' || service.protocol !== 'UDP') return []
    const virtual: string = formatEndpoint(service.address, service.port)
    return servers
      .filter(server => server.weight > 0 && unchecked.has(server))
      .map(server => ({ ...describeServer(server, entry, server.inactive ?? 0), virtual, confirmedBy: [] }))
  })
}

function describeServer(
  { address, port, weight }: TableServer,
  { service }: TableService,
  connections: number,
): Omit<DeadServer, 'virtual' | 'failure'> {
  return { service: formatService(service), address, port, weight, connections }
}
