/** Groups the IPVS connections by the virtual servers and real servers of the table. */
import { formatEndpoint, formatService } from '@lvs/host/addresses'
import {
  estimateStateTimeouts,
  findScheduler,
  formatHexEndpoint,
  type IpvsConnection,
  keyOfConnection,
  type TableServer,
  type TableService,
} from '@lvs/host/ipvs'

/** A TCP connection. The address of its client never leaves this host. */
export interface Entry extends Pick<IpvsConnection, 'client' | 'state'> {
  readonly id: string
  /** Seconds since its last packet. */
  readonly age: number
}

export interface ServerEntries {
  readonly endpoint: string
  /** True with NAT, where IPVS also sees the responses of the server. */
  readonly isNat: boolean
  /** True if the server has weight 0. */
  readonly isDrained: boolean
  readonly entries: readonly Entry[]
}

export interface PoolEntries {
  /** As formatService() writes it. */
  readonly key: string
  /** True if each client stays with one real server. Then the behaviour of one client says nothing about that server. */
  readonly isPinned: boolean
  /** The list contains the connections that have ended within so many seconds. */
  readonly reach: number
  readonly servers: readonly ServerEntries[]
}

/** The kernel keeps an unanswered connection for so many seconds. */
const maxReachSeconds: number = 60

export function hasEnded({ state }: Entry): boolean {
  return state !== 'ESTABLISHED' && state !== 'SYN_RECV'
}

/**
 * Groups the connections by virtual server and real server. Virtual servers without a connection are omitted.
 * `times` has the timeout of each TCP state. An entry only shows the seconds that are `left`, so its age is the difference.
 */
export function groupConnectionsByServer(
  services: readonly TableService[],
  connections: readonly IpvsConnection[],
  times: ReadonlyMap<string, number> = estimateStateTimeouts(connections),
): PoolEntries[] {
  const findServer = indexServers(services)
  const places = new Map<string, TableServer | undefined>()
  const byServer = Map.groupBy(connections, connection =>
    places.getOrInsertComputed(connection.virtual + connection.server + connection.serverPort, () =>
      findServer(connection),
    ),
  )
  const toEntry = (connection: IpvsConnection): Entry => {
    const { client, state, left } = connection
    return {
      id: keyOfConnection(connection),
      client,
      state,
      age: Math.max(0, (times.get(state) ?? left) - left),
    }
  }
  return services
    .filter(({ servers }) => servers.some(server => byServer.has(server)))
    .map(({ service, scheduler, persistence, servers }) => ({
      key: formatService(service),
      isPinned:
        persistence !== undefined ||
        findScheduler(scheduler).hashes !== undefined ||
        scheduler.startsWith('lblc'),
      reach: Math.max(1, Math.min(maxReachSeconds, times.get('FIN_WAIT') ?? maxReachSeconds)),
      servers: servers.map(server => ({
        endpoint: formatEndpoint(server.address, server.port),
        isNat: server.forward === 'NAT',
        isDrained: server.weight === 0,
        entries: byServer.get(server)?.map(toEntry) ?? [],
      })),
    }))
}

/**
 * Returns a function that finds the real server of a connection.
 * An entry does not show its firewall mark, so it belongs to no server if several marks fit.
 */
function indexServers(
  services: readonly TableService[],
): (connection: IpvsConnection) => TableServer | undefined {
  const byKey = new Map(services.map(({ service, servers }) => [formatService(service), servers]))
  const marked = services.flatMap(({ service, servers }) => (service.kind === 'fwmark' ? servers : []))
  return ({ virtual, server, serverPort }) => {
    const key: string = `TCP ${formatHexEndpoint(virtual)}`
    const address: string = formatHexEndpoint(server)
    const all = byKey.get(key) ?? byKey.get(key.replace(/\d+$/, '0')) ?? marked
    const servers: TableServer[] = all.filter(server => server.address === address)
    const exact: TableServer[] = servers.filter(({ port }) => port === Number.parseInt(serverPort, 16))
    const [only, other] = exact.length > 0 ? exact : servers
    return other === undefined ? only : undefined
  }
}
