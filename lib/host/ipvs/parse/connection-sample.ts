/**
 * Summarizes the IPVS connection table of a director without client addresses, so that the tables of two directors can be
 * compared.
 */

import { findMax } from '#data/lists.ts'
import {
  formatHexEndpoint,
  type IpvsConnection,
  parseConnections,
  parseFlows,
  parseTemplates,
} from './connections.ts'

/** A TCP connection without the address of its client. */
export interface ConnectionFingerprint {
  /** The virtual server, such as `192.0.2.10:80`. */
  readonly virtual: string
  /** The address of its real server. */
  readonly server: string
  /** `idle`: established, and silent for some seconds. `busy`: established. `closed`: it has just ended. */
  readonly kind: 'idle' | 'busy' | 'closed'
  /** Four hexadecimal digits, the same on each director. */
  readonly fingerprint: string
}

export interface ConnectionSample {
  /** The connections. Absent if there are too many. */
  readonly prints?: readonly ConnectionFingerprint[]
  /** The share of the established connections that are idle, from 0 to 1. */
  readonly idleShare: number
  /** The number of connections that ended on this director some seconds ago. */
  readonly ended: number
  /** The number of closing connections that the sync daemon has copied from another director. */
  readonly endedCopies: number
  /** For each real server: its persistent clients with the longest time left (`remembered`), and its UDP entries (`flows`). */
  readonly remembered: readonly (readonly [address: string, clients: number, seconds: number])[]
  readonly flows: readonly (readonly [address: string, entries: number])[]
}

/**
 * The seconds after which a connection must have reached the other director.
 * A copy waits up to 3 s for its sync packet to fill. The rest allows for agents that start at different moments.
 */
const settlingSeconds = 6
/** How many seconds later than another agent an agent may read its list. */
const maxReadLagSeconds = 15
const maxFingerprints = 1_000

/** Returns what is needed to compare the connections of two directors, from the text of `/proc/net/ip_vs_conn_sync`. */
export function summarizeConnections(
  text: string,
  connections: readonly IpvsConnection[] = parseConnections(text),
): ConnectionSample {
  // A copy stays marked as one after a failover, although this director forwards it.
  const copies = parseConnections(text, 'SYNC')
  const all = [...connections, ...copies]
  const silenceOf = measureSilence(all)
  const { established = [], closed = [] } = Object.groupBy(all, ({ state }) =>
    state === 'ESTABLISHED' ? 'established' : closing.has(state) ? 'closed' : 'other',
  )
  const isIdle = (connection: IpvsConnection) => silenceOf(connection) >= settlingSeconds
  const recent = closed.filter(each => silenceOf(each) < maxReadLagSeconds)
  // The copy of an entry that ends soon may be gone when the other agent reads its list.
  const hasEnded = (connection: IpvsConnection) =>
    closing.has(connection.state) && connection.left > maxReadLagSeconds
  const print = (connection: IpvsConnection, kind: ConnectionFingerprint['kind']): ConnectionFingerprint => ({
    virtual: formatHexEndpoint(connection.virtual),
    server: formatHexEndpoint(connection.server),
    kind,
    fingerprint: makeFingerprint(connection),
  })
  return {
    prints:
      established.length + recent.length > maxFingerprints
        ? undefined
        : [
            ...established.map(each => print(each, isIdle(each) ? 'idle' : 'busy')),
            ...recent.map(each => print(each, 'closed')),
          ],
    idleShare: Math.floor((100 * established.filter(isIdle).length) / Math.max(1, established.length)) / 100,
    ended: connections.filter(connection => hasEnded(connection) && isIdle(connection)).length,
    endedCopies: copies.filter(({ state }) => closing.has(state)).length,
    flows: [...Map.groupBy(parseFlows(text), flow => flow)].map(([server, own]) => [
      formatHexEndpoint(server),
      own.length,
    ]),
    remembered: [...Map.groupBy(parseTemplates(text), ({ server }) => server)].map(([server, clients]) => [
      formatHexEndpoint(server),
      clients.length,
      findMax(clients, ({ left }) => left),
    ]),
  }
}

/** The states of a closing connection. IPVS synchronizes each change to one of them. */
const closing: ReadonlySet<string> = new Set(['FIN_WAIT', 'TIME_WAIT', 'CLOSE_WAIT', 'CLOSE'])

/** The default timeouts of the states that last. */
const usualTimeouts: Readonly<Record<string, number>> = { ESTABLISHED: 900, FIN_WAIT: 120, TIME_WAIT: 120 }

/**
 * Returns a function for the minimum time since the last packet of a connection, which is also its minimum age.
 * The list only shows the time that is left, and only root may read the timeouts.
 * But a timeout is a round number, and at least as long as any time that is left.
 */
function measureSilence(all: readonly IpvsConnection[]): (connection: IpvsConnection) => number {
  const timeouts = new Map<string, number>()
  for (const [state, own] of Map.groupBy(all, connection => connection.state)) {
    const max = findMax(own, ({ left }) => left)
    const usual = Object.hasOwn(usualTimeouts, state) ? (usualTimeouts[state] ?? 0) : 0
    // A time left just below the default timeout confirms that default. Otherwise round it up to 10 s.
    timeouts.set(state, max > 0.85 * usual && max <= usual ? usual : Math.ceil(max / 10) * 10)
  }
  return ({ state, left }) => (timeouts.get(state) ?? left) - left
}

/**
 * Hashes a connection to 16 bits of FNV-1a.
 * A third of all addresses have a port that leads to the same value, so the hash cannot confirm a guessed client.
 */
function makeFingerprint({ client, port, virtual }: IpvsConnection): string {
  const text = `${client} ${port} ${virtual}`
  let hash = 0x81_1c_9d_c5
  for (let at = 0; at < text.length; at++) hash = Math.imul(hash ^ text.charCodeAt(at), 0x1_00_01_93)
  return (((hash >>> 16) ^ hash) & 0xff_ff).toString(16).padStart(4, '0')
}
