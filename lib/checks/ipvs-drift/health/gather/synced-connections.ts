/**
 * Uses the connections that the IPVS sync daemon copies to find real servers that fail here, but serve clients of the other
 * director.
 */

import { formatHexEndpoint, type IpvsConnection, keyOfConnection, readConnections } from '@lvs/host/ipvs'
import { type Probes, pause } from '@lvs/host/probes'
import { type Deadline, remaining } from '@lvs/plugin'
import type { CheckCandidate } from './choose-checks.ts'
import { isUnreached, type RepeatedCheckResult } from './contradiction.ts'

/** The minimum number of new connections to one real server that proves anything. A single one may be an old one that was idle. */
const minNewConnections = 2
/** A list with fewer connections than this is complete. */
const completeListSize = 5_000

/** Reads the connections of the other director, if real servers are down here. The sync daemons of IPVS copy them. */
export async function readSyncedConnections(
  candidates: readonly CheckCandidate[],
  pid: number | undefined,
  probes: Pick<Probes, 'readFileStart'>,
): Promise<readonly IpvsConnection[]> {
  if (candidates.every(({ isUp }) => isUp)) return []
  const copies = await readConnections(pid, probes, 'SYNC')
  return copies.ok ? copies.value : []
}

/**
 * Returns the hosts that serve clients of the other director: clients have opened connections to them between the two
 * readings. IPVS copies a connection only after the client has acknowledged the reply of the real server.
 */
function findAnswering(
  before: readonly IpvsConnection[],
  after: readonly IpvsConnection[],
): ReadonlySet<string> {
  const known = new Set(before.map(keyOfConnection))
  // The end of a long list may be cut at another place than before: entries there are not new.
  const certain = after.length < completeListSize ? after : after.slice(0, after.length * 0.9)
  const fresh = certain.filter(
    connection => connection.state !== 'SYN_RECV' && !known.has(keyOfConnection(connection)),
  )
  const byHost = Map.groupBy(fresh, ({ server }) => formatHexEndpoint(server))
  return new Set([...byHost].flatMap(([host, { length }]) => (length < minNewConnections ? [] : host)))
}

/** Seconds to wait for a client of the other director, if no real server answers this one. */
const waitingForClients = 4

/** Returns the real servers that are silent here, but serve clients of the other director. */
export async function findReached(
  answers: readonly RepeatedCheckResult[],
  before: readonly IpvsConnection[],
  read: () => Promise<readonly IpvsConnection[]>,
  deadline: Deadline,
): Promise<ReadonlySet<string>> {
  if (!answers.some(isUnreached)) return new Set()
  let reached = findAnswering(before, await read())
  // A standby director has few other ways to find out that only it is cut off.
  const isCutOff = answers.every(isUnreached)
  for (let left = waitingForClients; isCutOff && reached.size === 0 && left > 0; left--) {
    if (remaining(deadline) < 2 * waitingForClients * 1000) break
    await pause(1000, deadline)
    reached = findAnswering(before, await read())
  }
  return reached
}
