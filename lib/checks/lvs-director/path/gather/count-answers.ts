/**
 * Counts answered and unanswered client connections for each virtual server and real server, from the TCP states in the IPVS
 * connection table.
 */

import { groupAlike } from '@lvs/host/data'
import {
  defaultStateTimeouts,
  estimateStateTimeouts,
  findGuessedTimeouts,
  formatHexEndpoint,
  hasHandshake,
  type IpvsConnection,
  keyOfConnection,
  recentConnectionSeconds,
} from '@lvs/host/ipvs'
import type { ServerAnswers, SynRetries, VirtualAnswers } from '../facts.ts'

/** The seconds after which a half-open connection counts as unanswered. A client answers a SYN-ACK at once. */
const maxWaitSeconds = 3
/** Another real server's response proves that a client works if it is at most so many seconds older than the loss. */
const sameServiceSeconds = 30
/** The same for a response of another virtual server. After a longer time, the client may have lost its network. */
const otherServiceSeconds = 8
/** The maximum age of a response that counts as recent, in seconds. */
const recentAnswerSeconds = 60
/**
 * A real server repeats a lost SYN-ACK within so many seconds. After a repair it arrives, and the client resets the old connection.
 * IPVS keeps SYN_RECV then, but starts its time again: the connection looks newer than the first good ones.
 */
const repeatedWithin = 17

/** One connection of a client to a real server. */
interface Attempt {
  readonly client: string
  readonly server: string
  readonly isAnswered: boolean
  /** True if the connection has no response, and is too old to get one. */
  readonly isLost: boolean
  /** True if IPVS got only the first and the last packet of the client. */
  readonly isCut: boolean
  /** Seconds since the last packet of the client. */
  readonly age: number
  /** True if the connection may be much older than `age`. */
  readonly isIdle: boolean
  /** Set if the connection is half-open, and has got a packet since the earlier reading. */
  readonly packet?: 'new' | 'repeated'
}

/** Between two readings, the remaining time of a connection without a packet falls by at least so many seconds. */
const betweenReadings = 2

/** Seconds in which all neighbours have found the new MASTER. The log is exact to a second. */
const failoverSeconds = 5

/**
 * Removes the half-open connections from just after a failover.
 * While nobody has a VIP, a router or client queues the packets for it.
 * The new MASTER then gets SYNs of clients that have given up. They reset the reply, but IPVS keeps SYN_RECV.
 * A client that still waits repeats its SYN, so its connection counts again.
 * @param secondsAsMaster since this director has last become MASTER
 */
export function withoutQueued(
  connections: readonly IpvsConnection[],
  secondsAsMaster: number,
): IpvsConnection[] {
  return connections.filter(
    ({ state, left }) =>
      state !== 'SYN_RECV' ||
      (defaultStateTimeouts[state] ?? left) - left < secondsAsMaster - failoverSeconds,
  )
}

/**
 * Returns the states whose youngest connection only looks young: its time is a guess, and no packet has renewed it between
 * two readings.
 */
export function findIdleStates(
  first: readonly IpvsConnection[],
  second: readonly IpvsConnection[],
): Set<string> {
  const earlier = findGuessedTimeouts(first)
  const idle = [...findGuessedTimeouts(second)].filter(
    ([state, time]) => time <= (earlier.get(state) ?? 0) - betweenReadings,
  )
  return new Set(idle.map(([state]) => state))
}

/**
 * Counts for each virtual server and real server how many clients get an answer. With DR and TUN, the director only sees
 * what clients send: after an answer they send more, and the connection leaves the state SYN_RECV. If IPVS sees no answers,
 * it becomes TIME_WAIT only if the packet after that is a FIN (tcp_states in ip_vs_proto_tcp.c): all others have got lost on
 * the way to IPVS.
 * @param twoWay the addresses of real servers whose answers IPVS may see
 * @param waiting the connections that had no answer a few seconds ago: their keys, and the seconds that they had left
 * @param idle the states whose connections do not prove that their real server still answers
 */
export function countAnswers(
  connections: readonly IpvsConnection[],
  twoWay: ReadonlySet<string> = new Set(),
  waiting?: ReadonlyMap<string, number>,
  idle: ReadonlySet<string> = new Set(),
): VirtualAnswers[] {
  const times = estimateStateTimeouts(connections)
  const places = new Map<string, string>()
  const nameOf = (place: string) => places.getOrInsertComputed(place, formatHexEndpoint)
  const wasCut = ({ state, server }: IpvsConnection): boolean =>
    state === 'TIME_WAIT' && !twoWay.has(nameOf(server))
  const readAttempt = (connection: IpvsConnection): Attempt => {
    const { client, state, left } = connection
    const server = nameOf(connection.server)
    const age = Math.max(0, (times.get(state) ?? left) - left)
    const isCut = wasCut(connection)
    const isAnswered = state !== 'SYN_RECV' && !isCut
    const earlier = isAnswered ? undefined : waiting?.get(keyOfConnection(connection))
    const isLost = isCut || (!isAnswered && (age >= maxWaitSeconds || earlier !== undefined))
    const isFresh = state === 'SYN_RECV' && waiting !== undefined && age <= maxWaitSeconds
    const isRepeated = isFresh && earlier !== undefined && earlier - left < betweenReadings
    const packet = isRepeated ? 'repeated' : isFresh && earlier === undefined ? 'new' : undefined
    return { client, server, isAnswered, isLost, isCut, age, isIdle: idle.has(state), packet }
  }
  // Only virtual servers with a half-open or cut connection are counted. Most answer all their clients.
  const doubtful = new Set<string>()
  const waitingClients = new Set<string>()
  for (const connection of connections) {
    const { state, virtual, client } = connection
    if (state !== 'SYN_RECV' && !wasCut(connection)) continue
    doubtful.add(virtual)
    waitingClients.add(client)
  }
  const concerned: IpvsConnection[] = []
  const elsewhere = new Map<string, number>()
  const proven = new Set<string>()
  for (const connection of connections) {
    const { virtual, client } = connection
    if (waitingClients.has(client) && hasHandshake(connection)) proven.add(client)
    if (doubtful.has(virtual)) concerned.push(connection)
    else if (waitingClients.has(client))
      elsewhere.set(
        client,
        Math.min(readAttempt(connection).age, elsewhere.get(client) ?? recentAnswerSeconds),
      )
  }
  return [...Map.groupBy(concerned, ({ virtual }) => virtual)]
    .map(([virtual, own]) => countForOne(nameOf(virtual), own.map(readAttempt), elsewhere, proven))
    .filter(({ servers }) => servers.some(server => server.unanswered + server.pending > 0))
}

/**
 * Counts the responses of one virtual server.
 * @param elsewhere clients of virtual servers that answer everybody, with the seconds since their last packet
 * @param proven clients that have completed a handshake
 */
function countForOne(
  virtual: string,
  attempts: readonly Attempt[],
  elsewhere: ReadonlyMap<string, number>,
  proven: ReadonlySet<string>,
): VirtualAnswers {
  const servers = [...Map.groupBy(attempts, ({ server }) => server)].map(([server, all]) => {
    const answered = all.filter(({ isAnswered }) => isAnswered)
    const last = answered
      .filter(({ isIdle }) => !isIdle)
      .reduce((min, { age }) => Math.min(min, age), Number.POSITIVE_INFINITY)
    // The recent connections without a response that are newer than the last response of this real server.
    const since = all.filter(
      ({ isAnswered, age }) => !isAnswered && age < Math.min(last, recentConnectionSeconds),
    )
    return { server, all, answered, since, last }
  })
  const answeredByClient = Map.groupBy(
    servers.flatMap(({ answered }) => answered),
    ({ client }) => client,
  )
  const answeringServers = new Set(
    servers.flatMap(({ server, since }) => (since.length === 0 ? [server] : [])),
  )
  const isWitness = ({ client, age }: Attempt) =>
    answeredByClient
      .get(client)
      ?.some(other => answeringServers.has(other.server) && other.age <= age + sameServiceSeconds) === true
  const describe = ({ server, all, answered, since }: (typeof servers)[number]): ServerAnswers => {
    const lost = since.filter(({ isLost }) => isLost)
    return {
      address: server,
      unanswered: lost.length,
      witnessed: lost.filter(isWitness).length,
      clients: countClients(lost),
      pending: since.length - lost.length,
      answeredClients: countClients(answered.filter(({ age }) => age <= recentAnswerSeconds)),
      lostClients: countClients(all.filter(({ isLost }) => isLost)),
    }
  }
  const lost = servers.flatMap(({ since }) => since.filter(({ isLost }) => isLost))
  // Regulars are clients that had a response before. They only count if a repeated SYN-ACK cannot explain the loss.
  const regular = lost.filter(({ client }) => answeredByClient.has(client))
  const lastAnswer = servers.reduce((min, { last }) => Math.min(min, last), Number.POSITIVE_INFINITY)
  const isAfterRepeats = lost.some(({ isCut, age }) => isCut || age + repeatedWithin < lastAnswer)
  const isAnsweredElsewhere = ({ client, age }: Attempt): boolean =>
    (elsewhere.get(client) ?? Number.POSITIVE_INFINITY) <= age + otherServiceSeconds
  return {
    virtual,
    cut: lost.filter(({ isCut }) => isCut).length,
    regulars: isAfterRepeats ? countClients(regular) : 0,
    regular: regular[0] && formatHexEndpoint(regular[0].client),
    answeredElsewhere: countClients(regular.filter(isAnsweredElsewhere)),
    servers: servers.map(describe),
    clients: countClients(lost),
    waiting: lost[0] && formatHexEndpoint(lost[0].client),
    provenClients: countClients(lost.filter(({ client }) => proven.has(client))),
    isNeverAnswered: answeredByClient.size === 0,
    retries: countRetries(attempts, isAnsweredElsewhere),
  }
}

/**
 * The maximum number of half-open connections of one client that count.
 * A fast flood from one address uses each port again, which looks like a repeated SYN.
 */
const maxPerClient = 1_000

function countRetries(
  attempts: readonly Attempt[],
  isWitness: (attempt: Attempt) => boolean,
): SynRetries | undefined {
  const fresh = attempts.filter(({ packet }) => packet !== undefined)
  const repeated = groupAlike(fresh, ({ client }) => client)
    .flatMap(attempts => (attempts.length > maxPerClient ? [] : attempts))
    .filter(({ packet }) => packet === 'repeated')
  return fresh.length === 0
    ? undefined
    : { connections: fresh.length, repeated: repeated.length, witnessed: repeated.filter(isWitness).length }
}

function countClients(attempts: readonly Attempt[]): number {
  return new Set(attempts.map(({ client }) => client)).size
}
