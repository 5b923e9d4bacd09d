/** Simulates the IPVS scheduler and the quorum of keepalived, to predict what new clients get from a virtual server. */

import { sumBy } from 'es-toolkit/math'
import { findScheduler } from '#ipvs/parse/schedulers.ts'
import {
  countOpen,
  isServing,
  listServerAddresses,
  type SimulatedPool,
  type SimulatedServer,
} from './pool.ts'
import type { PredictedServiceImpact } from './service-impact.ts'

type ClientResult = Pick<PredictedServiceImpact, 'after' | 'outcome' | 'cause'>

const known = new WeakMap<SimulatedPool, ClientResult>()

/** Predicts what new clients get from a virtual server. `after` lists the addresses of the servers that get them. */
export function predictOutcome(pool: SimulatedPool): ClientResult {
  return known.getOrInsertComputed(pool, schedule)
}

function schedule(pool: SimulatedPool): ClientResult {
  if (pool.isMissing) return { after: [], outcome: 'missing' }
  const serving = pool.members.filter(isServing)
  const after = listServerAddresses(serving)
  if (serving.length === 0) return { after, outcome: 'no server' }
  const refusal = findRefusal(pool)
  const cause = refusal && 'hash'
  if (serving.every(({ isSorry }) => isSorry)) return { after, outcome: 'sorry server', cause }
  return refusal === undefined ? { after, outcome: 'served' } : { after, outcome: refusal, cause }
}

/** True if the scheduler refuses the clients whose hash leads to a real server that is full or has weight 0. */
export function lacksFallback({ scheduler, block }: SimulatedPool): boolean {
  const { hashes, fallback = '' } = findScheduler(scheduler)
  return hashes !== undefined && !block.flags.includes(fallback)
}

/**
 * Finds out whether the hash sends some clients to a real server with weight 0, where the kernel refuses them.
 * mh (`skipsUnused`) only hashes to a server that has had a weight above 0 (`hadWeight`).
 */
function findRefusal(pool: SimulatedPool): 'some refused' | 'unknown' | undefined {
  if (!lacksFallback(pool)) return undefined
  const { hashes, skipsUnused } = findScheduler(pool.scheduler)
  const idle = pool.members.filter(
    ({ weight, hadWeight }) => weight === 0 && !(skipsUnused && hadWeight === false),
  )
  if (idle.length === 0) return undefined
  // All clients of one VIP have the same real server. Which one that is depends on the history of the table.
  if (hashes === 'VIP' && pool.vip !== undefined) return 'unknown'
  const wasUsed = ({ hadWeight, entries, real }: SimulatedServer) =>
    hadWeight || entries > 0 || (real?.weight ?? 0) > 0
  return !skipsUnused || idle.some(wasUsed) ? 'some refused' : 'unknown'
}

/** True if the present connections of `load` would fill the real servers of `pool`, so that the kernel refuses clients. */
export function isOverloaded(pool: SimulatedPool, load: SimulatedPool): boolean {
  const serving = pool.members.filter(isServing)
  if (serving.length === 0) return false
  const { hashes, isLimitedByWeight } = findScheduler(pool.scheduler)
  const weights = sumBy(serving, ({ weight = 0 }) => weight)
  if (isLimitedByWeight && (countOpen(load.members) ?? 0) >= weights + serving.length) return true
  // For uthreshold, the kernel also counts the connections that have ended.
  const entries = countEntries(load)
  const limitOf = ({ real }: SimulatedServer) => real?.upper || Infinity
  if (!lacksFallback(pool)) return entries >= sumBy(serving, limitOf)
  const shareOf = ({ weight = 0 }: SimulatedServer) =>
    hashes === 'client' ? weight / weights : pool.vip === undefined ? 1 / serving.length : 1
  return serving.some(server => entries * shareOf(server) >= limitOf(server))
}

/** Counts the entries that the real servers of a pool have in the connection table. */
export function countEntries({ members }: SimulatedPool): number {
  return sumBy(members, ({ entries }) => entries)
}

/**
 * Returns the virtual server after the health checks of some real servers have failed (update_quorum_state in ipwrapper.c of
 * keepalived). The result has `quorum` if this loses the quorum.
 */
export function failChecks(
  pool: SimulatedPool,
  isFailing: (member: SimulatedServer) => boolean,
): { readonly pool: SimulatedPool; readonly quorum?: PredictedServiceImpact['quorum'] } {
  const withdraw = (member: SimulatedServer): SimulatedServer => ({
    ...member,
    hadWeight: isServing(member) || member.hadWeight,
    weight: member.real?.inhibitOnFailure && member.weight !== undefined ? 0 : undefined,
  })
  const members = pool.members.map(member => (member.real && isFailing(member) ? withdraw(member) : member))
  const needed = Math.max(1, pool.block.quorum - pool.block.hysteresis)
  const weight = weigh(members)
  if (weight >= needed || weigh(pool.members) < needed) return { pool: { ...pool, members } }
  const replaced = members.map(member =>
    member.isSorry ? { ...member, weight: 1 } : member.real ? withdraw(member) : member,
  )
  return {
    pool: { ...pool, members: pool.block.sorryServer === undefined ? members : replaced },
    quorum: { weight, needed },
  }
}

/**
 * Sums the weights that count for the quorum.
 * keepalived uses its own weights, and does not see those that somebody has set with ipvsadm.
 */
function weigh(members: readonly SimulatedServer[]): number {
  return members.reduce((sum, { real, weight }) => {
    if (real === undefined || weight === undefined || (weight === 0 && real.inhibitOnFailure)) return sum
    return sum + (real.dynamicWeight ? weight : real.weight)
  }, 0)
}
