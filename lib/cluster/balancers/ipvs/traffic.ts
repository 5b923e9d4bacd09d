/** The traffic of each real server, from the list of connections. Every user may read it. */

import {
  continueTraffic,
  loadTraffic,
  minFailures,
  type TimeBucket,
  type Traffic,
} from '@lvs/checks/balancers'
import { type Connection, findTimes, type TableService } from '@lvs/checks/parsers'
import { type Probes, pause } from '@lvs/checks/probe'
import { type Deadline, remaining } from '@lvs/plugin'
import { listByServer, type ServerTraffic, scaleTraffic } from '../traffic/select.ts'
import { countConnections, isUnanswered } from './counts.ts'
import { type PoolEntries, sortEntries } from './entries.ts'
import { findCutOff, type UsualRate } from './handshakes.ts'
import { compareLifetimes, type Glimpse, isSuspicious } from './lifetimes.ts'

export interface ConnectionList {
  readonly services: readonly TableService[]
  /** Those that this director forwards. Copies of the sync daemon do not show how a connection ends. */
  readonly connections: readonly Connection[]
  /** When they were read, in milliseconds since the epoch. */
  readonly time: number
  /** Only for a sample: it contains one of so many connections. */
  readonly oneIn: number | undefined
  /** Returns undefined after a failure. An empty list would mean that all connections have ended. */
  readAgain(): Promise<readonly Connection[] | undefined>
}

/** Milliseconds between two readings, and for all that follows the last one. */
const interval: number = 1_000
const reserve: number = 3_000
const maxReadings: number = 7

export async function followConnections(
  list: ConnectionList,
  probes: Probes,
  deadline: Deadline,
): Promise<ServerTraffic[]> {
  const { services, connections, time, oneIn } = list
  const pools: PoolEntries[] = sortEntries(services, connections)
  if (pools.length === 0) return []
  const buckets = countConnections(pools, oneIn === undefined)
  const memory = await loadTraffic('ipvs', probes, deadline)
  const counted = await continueTraffic(memory, { source: 'connections', time, stretches: buckets })
  const scaled = [...counted, ...(await followHandshakes(pools, list, probes, deadline))].map(
    ([key, each]): [string, Traffic] => [
      key,
      oneIn === undefined ? each : { ...scaleTraffic(each, oneIn), oneIn },
    ],
  )
  return listByServer([...scaled, ...(await followLifetimes(pools, list, probes, deadline))])
}

interface KeptHandshakes {
  readonly rates: readonly UsualRate[]
  /** The timeout of each state. */
  readonly times: Readonly<Record<string, number>>
}

async function followHandshakes(
  pools: readonly PoolEntries[],
  { services, connections, time, oneIn }: ConnectionList,
  probes: Probes,
  deadline: Deadline,
): Promise<Map<string, Traffic>> {
  const memory = await loadTraffic<KeptHandshakes>('ipvs-handshakes', probes, deadline)
  const times = new Map(findTimes(connections))
  // Only new connections show the timeouts. Without them, the old ones would look young.
  const mayLackNew: boolean = connections.filter(isUnanswered).length >= 2 * minFailures
  for (const [state, seconds] of mayLackNew ? times : [])
    times.set(state, Math.max(seconds, memory.own?.times?.[state] ?? 0))
  const aged: readonly PoolEntries[] = mayLackNew ? sortEntries(services, connections, times) : pools
  const { stretches, rates } = findCutOff(aged, memory.own?.rates, time, oneIn)
  const own: KeptHandshakes = { rates, times: rates.length > 0 ? Object.fromEntries(times) : {} }
  return continueTraffic(memory, { source: 'handshakes', time, stretches, own })
}

/** Reads the list for some seconds, but only if a real server differs from its siblings, or did so in the last look. */
async function followLifetimes(
  pools: readonly PoolEntries[],
  { services, readAgain }: ConnectionList,
  probes: Probes,
  deadline: Deadline,
): Promise<Map<string, Traffic>> {
  const memory = await loadTraffic('ipvs-lifetimes', probes, deadline)
  const known = new Set(memory.subjects.keys().map(key => key.split('\n', 1)[0]))
  const watched = new Map<string, Glimpse[]>(
    pools.filter(each => known.has(each.key) || isSuspicious(each)).map(({ key }) => [key, []]),
  )
  const buckets = new Map<string, TimeBucket[]>()
  const began: number = deadline.elapsed()
  for (let at = 0; at < maxReadings && watched.size > 0 && remaining(deadline) > interval + reserve; at++) {
    if (at > 0) await pause(interval, deadline)
    const seconds: number = (deadline.elapsed() - began) / 1000
    const connections: readonly Connection[] | undefined = await readAgain()
    if (connections === undefined) break
    for (const pool of sortEntries(services, connections)) {
      const glimpses: Glimpse[] | undefined = watched.get(pool.key)
      glimpses?.push({ seconds, pool })
      const found = glimpses && compareLifetimes(glimpses, known.has(pool.key))
      if (found === undefined) continue
      watched.delete(pool.key)
      if (found !== 'alike') for (const [key, own] of found) buckets.set(key, own)
    }
  }
  if (known.size + buckets.size === 0) return new Map()
  return continueTraffic(memory, { source: 'lifetimes', time: deadline.today(), stretches: buckets })
}
