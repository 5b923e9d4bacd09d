/** Measures the traffic of each real server from the IPVS connection list, which every user may read. */

import {
  estimateStateTimeouts,
  formatHexEndpoint,
  type IpvsConnection,
  type TableService,
} from '@lvs/host/ipvs'
import { type Probes, pause } from '@lvs/host/probes'
import { type Deadline, remaining } from '@lvs/plugin'
import { poolOf } from '#traffic/keys.ts'
import { continueTraffic, loadTraffic } from '#traffic/saved-traffic.ts'
import { listByServer, type ServerTraffic, scaleTraffic } from '#traffic/select.ts'
import { minFailures, type TimeBucket, type Traffic } from '#traffic/traffic.ts'
import { listRemoteAges } from '#traffic/visitors/remote.ts'
import { countConnections, isUnanswered } from './counts.ts'
import { findCutOff, type UsualRate } from './cut-off.ts'
import { type Entry, groupConnectionsByServer, type PoolEntries } from './entries.ts'
import { type ConnectionListSample, compareLifetimes, isSuspicious } from './lifetimes.ts'

export interface ConnectionList {
  readonly services: readonly TableService[]
  /** The connections that this director forwards. The copies from the sync daemon do not show how a connection ends. */
  readonly connections: readonly IpvsConnection[]
  /** When they were read, in milliseconds since the epoch. */
  readonly time: number
  /** Only for a sample: it contains one of so many connections. */
  readonly oneIn: number | undefined
  /** Returns undefined after a failure. An empty list would mean that all connections have ended. */
  readAgain(): Promise<readonly IpvsConnection[] | undefined>
}

/** The pause between two readings, and the time to leave for all that follows the last one. */
const intervalMs: number = 1_000
const reserveMs: number = 3_000
const maxReadings: number = 7

/**
 * Returns the traffic of each real server from up to three sources: `connections` (answered or not), `handshakes` (all
 * clients are cut off) and `lifetimes` (slow or reset on one server). Each source saves its history for the next run.
 */
export async function followConnections(
  list: ConnectionList,
  probes: Probes,
  deadline: Deadline,
): Promise<ServerTraffic[]> {
  const { services, connections, time, oneIn } = list
  const pools: PoolEntries[] = groupConnectionsByServer(services, connections)
  if (pools.length === 0) return []
  const networks = await probes.attachedNetworks?.()
  const remote = new Map(pools.map(pool => [pool.key, listRemoteAges(listAnswered(pool), networks)]))
  const buckets = countConnections(pools, oneIn === undefined, key => remote.get(key) !== undefined)
  const lastRun = await loadTraffic('ipvs', probes, deadline)
  const counted = await continueTraffic(lastRun, { source: 'connections', time, buckets })
  for (const [key, each] of counted) counted.set(key, { ...each, remote: remote.get(poolOf(key)) })
  const scaled = [...counted, ...(await followHandshakes(pools, list, probes, deadline))].map(
    ([key, each]): [string, Traffic] => [
      key,
      oneIn === undefined ? each : { ...scaleTraffic(each, oneIn), oneIn },
    ],
  )
  return listByServer([...scaled, ...(await followLifetimes(pools, list, probes, deadline))])
}

function* listAnswered({ servers }: PoolEntries): Generator<{ client: string; age: number }> {
  const answered: Entry[] = servers.flatMap(({ entries }) => entries.filter(entry => !isUnanswered(entry)))
  for (const { client, age } of answered.sort((one, other) => one.age - other.age))
    yield { client: formatHexEndpoint(client), age }
}

interface KeptHandshakes {
  readonly rates: readonly UsualRate[]
  /** The timeout of each state. */
  readonly times: Readonly<Record<string, number>>
}

/**
 * Finds the virtual servers whose clients get no response from any real server, as with a wrong return route.
 * A SYN flood leaves the same entries, but in addition to the usual connections. Here they replace them.
 */
async function followHandshakes(
  pools: readonly PoolEntries[],
  { services, connections, time, oneIn }: ConnectionList,
  probes: Probes,
  deadline: Deadline,
): Promise<Map<string, Traffic>> {
  const lastRun = await loadTraffic<KeptHandshakes>('ipvs-handshakes', probes, deadline)
  const times = new Map(estimateStateTimeouts(connections))
  // Only new connections show the timeouts. Without them, the old ones would look young.
  const mayLackNew: boolean = connections.filter(isUnanswered).length >= 2 * minFailures
  for (const [state, seconds] of mayLackNew ? times : [])
    times.set(state, Math.max(seconds, lastRun.own?.times?.[state] ?? 0))
  const aged: readonly PoolEntries[] = mayLackNew
    ? groupConnectionsByServer(services, connections, times)
    : pools
  const { buckets, rates } = findCutOff(aged, lastRun.own?.rates, time, oneIn)
  const own: KeptHandshakes = { rates, times: rates.length > 0 ? Object.fromEntries(times) : {} }
  return continueTraffic(lastRun, { source: 'handshakes', time, buckets, own })
}

/**
 * Compares the connection lifetimes by reading the list for some seconds.
 * It does so only if a real server differs from its siblings, or did so in the last run.
 */
async function followLifetimes(
  pools: readonly PoolEntries[],
  { services, readAgain }: ConnectionList,
  probes: Probes,
  deadline: Deadline,
): Promise<Map<string, Traffic>> {
  const lastRun = await loadTraffic('ipvs-lifetimes', probes, deadline)
  const known = new Set(lastRun.subjects.keys().map(poolOf))
  const watched = new Map<string, ConnectionListSample[]>(
    pools.filter(pool => known.has(pool.key) || isSuspicious(pool)).map(({ key }) => [key, []]),
  )
  const buckets = new Map<string, TimeBucket[]>()
  const began: number = deadline.elapsed()
  for (
    let at = 0;
    at < maxReadings && watched.size > 0 && remaining(deadline) > intervalMs + reserveMs;
    at++
  ) {
    if (at > 0) await pause(intervalMs, deadline)
    const seconds: number = (deadline.elapsed() - began) / 1000
    const connections: readonly IpvsConnection[] | undefined = await readAgain()
    if (connections === undefined) break
    for (const pool of groupConnectionsByServer(services, connections)) {
      const glimpses: ConnectionListSample[] | undefined = watched.get(pool.key)
      glimpses?.push({ seconds, pool })
      const found = glimpses && compareLifetimes(glimpses, known.has(pool.key))
      if (found === undefined) continue
      watched.delete(pool.key)
      if (found !== 'alike') for (const [key, own] of found) buckets.set(key, own)
    }
  }
  if (known.size + buckets.size === 0) return new Map()
  return continueTraffic(lastRun, { source: 'lifetimes', time: deadline.today(), buckets })
}
