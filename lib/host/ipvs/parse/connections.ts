/**
 * Parses the connection table of IPVS (/proc/net/ip_vs_conn_sync), and derives the age of a connection from its remaining
 * timeout.
 */

import { formatEndpoint } from '#addresses/endpoint.ts'
import { readHexEndpoint } from './field.ts'

/** A connection of a client that IPVS forwards. Addresses and ports are as the kernel writes them: `C000020A 0050`. */
export interface IpvsConnection {
  readonly client: string
  readonly port: string
  /** The address and port that the client uses. */
  readonly virtual: string
  readonly server: string
  readonly serverPort: string
  readonly state: string
  /** Seconds until the entry expires. Each packet of the client restarts this timer. */
  readonly left: number
}

/**
 * Seconds for which the kernel keeps a connection after the last packet of its client (tcp_timeouts in ip_vs_proto_tcp.c).
 * ipvsadm --set changes those of ESTABLISHED and FIN_WAIT.
 */
export const defaultStateTimeouts: Readonly<Record<string, number>> = {
  SYN_RECV: 60,
  ESTABLISHED: 900,
  FIN_WAIT: 120,
  TIME_WAIT: 120,
  CLOSE_WAIT: 60,
  LAST_ACK: 30,
  CLOSE: 10,
}
/** Seconds after which a lost connection proves nothing: somebody may have fixed the cause. */
export const recentConnectionSeconds = 30

/** True if the client of the connection has sent a packet in the last half minute. */
export function isRecent({ state, left }: IpvsConnection): boolean {
  return (defaultStateTimeouts[state] ?? left) - left < recentConnectionSeconds
}

const opened: ReadonlySet<string> = new Set([
  'ESTABLISHED',
  'FIN_WAIT',
  'TIME_WAIT',
  'CLOSE_WAIT',
  'LAST_ACK',
])

/** True if the TCP handshake is complete. Only the state shows that: ActiveConn of the table includes half-open connections. */
export function hasHandshake({ state }: IpvsConnection): boolean {
  return opened.has(state)
}

/** Estimates the timeout of each state. If somebody has changed it, the youngest connection in that state shows the real one. */
export function estimateStateTimeouts(connections: readonly IpvsConnection[]): ReadonlyMap<string, number> {
  const longest = new Map<string, number>()
  for (const { state, left } of connections) longest.set(state, Math.max(left, longest.get(state) ?? 0))
  return new Map(
    [...longest].map(([state, left]) => {
      const usual = defaultStateTimeouts[state] ?? left
      // Only two timeouts can be changed. Their default counts if the youngest connection is at most a minute below it.
      const isUsual =
        !['ESTABLISHED', 'FIN_WAIT'].includes(state) ||
        (left <= usual && left > Math.max(usual / 2, usual - 60))
      return [state, isUsual ? usual : left]
    }),
  )
}

/**
 * Returns the states whose timeout `estimateStateTimeouts` can only guess, with that guess.
 * Somebody has changed the timeout, or all these connections are idle: one snapshot cannot distinguish that.
 */
export function findGuessedTimeouts(connections: readonly IpvsConnection[]): ReadonlyMap<string, number> {
  return new Map(
    [...estimateStateTimeouts(connections)].filter(
      ([state, time]) => time !== (defaultStateTimeouts[state] ?? time),
    ),
  )
}

/** Returns a key that identifies one connection in two readings of the connection table. */
export function keyOfConnection({ client, port, virtual }: IpvsConnection): string {
  return `${client} ${port} ${virtual}`
}

/**
 * Parses the remaining seconds.
 * Older kernels print an overdue timer as a negative difference without its sign: 18446744073709551.
 */
function readSeconds(digits: string = ''): number {
  return digits.length > 10 ? 0 : Number(digits)
}

const hex = '[\\dA-Fa-f]{4}'
const address = `${hex}(?:${hex}|(?::${hex}){7})`
const fields = `(${address}) (${hex}) (${address} ${hex}) (${address}) (${hex}) ([A-Z_]+) +(LOCAL|SYNC) +(\\d+)\n`

/**
 * Returns the connections that are new in the second snapshot. The check only reads the start of a long list.
 * Behind the last known connection, old ones may have moved into it, so these are ignored.
 */
export function selectNewConnections(
  first: readonly IpvsConnection[],
  second: readonly IpvsConnection[],
): IpvsConnection[] {
  const known = new Set(first.map(keyOfConnection))
  const end: number = second.findLastIndex(each => known.has(keyOfConnection(each)))
  return second.slice(0, end + 1).filter(connection => !known.has(keyOfConnection(connection)))
}

/**
 * Parses the TCP connections or UDP flows in `/proc/net/ip_vs_conn_sync` that this director forwards itself (ip_vs_conn_sync_seq_show in
 * ip_vs_conn.c). Ignores persistence templates, which have no client port, and a line that is cut at the end.
 * With `origin` SYNC, returns instead the copies of those that the other director forwards.
 */
export function parseConnections(
  text: string,
  origin: 'LOCAL' | 'SYNC' = 'LOCAL',
  protocol: 'TCP' | 'UDP' = 'TCP',
): IpvsConnection[] {
  const lines = text.matchAll(new RegExp(`^${protocol} +${fields}`, 'gm'))
  const connections: IpvsConnection[] = []
  // Thousands of lines: this is faster than a list of names.
  for (const {
    1: client = '',
    2: port = '',
    3: virtual = '',
    4: server = '',
    5: serverPort = '',
    6: state = '',
    7: from,
    8: left,
  } of lines) {
    if (port !== '0000' && from === origin)
      connections.push({ client, port, virtual, server, serverPort, state, left: readSeconds(left) })
  }
  return connections
}

const template = new RegExp(
  `^[A-Z]+ +${address} 0000 ${address} (${hex}) (${address}) (${hex}) [A-Z_]+ +(?:LOCAL|SYNC) +(\\d+)\n`,
  'gm',
)

/**
 * Parses the persistence templates in /proc/net/ip_vs_conn_sync: one for each client.
 * The kernel marks an invalid one with the ports 65535.
 */
export function parseTemplates(text: string): Pick<IpvsConnection, 'server' | 'left'>[] {
  return [...text.matchAll(template)].flatMap(({ 1: virtualPort, 2: server = '', 3: port, 4: left }) =>
    virtualPort === 'FFFF' && port === 'FFFF' ? [] : { server, left: readSeconds(left) },
  )
}

const flow = new RegExp(`^UDP +${address} (?!0000)${hex} ${address} ${hex} (${address}) `, 'gm')

/** Returns the real server of each UDP entry in /proc/net/ip_vs_conn_sync. */
export function parseFlows(text: string): string[] {
  return [...text.matchAll(flow)].map(({ 1: server = '' }) => server)
}

/** Formats `C000020A 0050` as `192.0.2.10:80`, and an address without a port as `192.0.2.10`. */
export function formatHexEndpoint(place: string): string {
  const [host = '', port] = place.split(' ')
  const read = readHexEndpoint(`${host.includes(':') ? `[${host}]` : host}:${port ?? '0000'}`)
  return formatEndpoint(read.address, port === undefined ? undefined : read.port)
}
