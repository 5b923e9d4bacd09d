import { failChecks, isOverloaded, predictOutcome } from './outcome.ts'
import {
  countOpen,
  type DirectorPool,
  hasFlows,
  hasHealthCheck,
  isDown,
  isServing,
  listServerAddresses,
  type SimulatedServer,
} from './pool.ts'
import type { PredictedServiceImpact } from './service-impact.ts'
import { timeToNotice } from './timing.ts'
import type { PlacedPool } from './vip-owners.ts'

/**
 * Predicts what happens to a virtual server if the real server with these addresses stops responding.
 * `isBlind` says whether the health checks of a real server are broken. In the result, `wrong` lists the dead servers that
 * still get clients, `noticed` is the time until the health checks react, and `broken` counts the connections that break.
 */
export function loseServer(
  placed: PlacedPool,
  addresses: ReadonlySet<string>,
  isBlind: (member: SimulatedServer) => boolean = () => false,
): PredictedServiceImpact {
  const { director, pool } = placed
  const isLost = ({ address }: SimulatedServer) => addresses.has(address)
  const isChecked = (member: SimulatedServer) => hasHealthCheck(member) && !isBlind(member)
  const lost = pool.members.filter(isLost)
  const getsClients = (member: SimulatedServer) =>
    isServing(member) || (hasPersistentClients(placed, member) && !isDown(member, pool))
  const serving = lost.filter(getsClients)
  const { after: before, outcome: was } = predictOutcome(pool)
  const { pool: rest, quorum } = failChecks(pool, server => isLost(server) && isChecked(server))
  const result = predictOutcome(rest)
  const impact: PredictedServiceImpact = {
    key: pool.key,
    vip: pool.vip,
    director: director.name,
    before,
    was,
    ...result,
    quorum,
    noticed: timeToNotice(serving),
    broken: director.kernel?.services && countOpen(lost),
  }
  const flows = findFlows(placed, lost)
  // A sorry server has no health check either.
  const unnoticed = rest.members.filter(
    member => isLost(member) && (isServing(member) || (!isChecked(member) && getsClients(member))),
  )
  if (unnoticed.length > 0) {
    const after = result.after.filter(each => !addresses.has(each))
    const outcome = after.length > 0 ? 'some fail' : 'no server'
    return {
      ...impact,
      after,
      outcome,
      cause: 'no health check',
      wrong: listServerAddresses(unnoticed),
      noticed: undefined,
    }
  }
  if (result.outcome !== 'served') return impact
  if (serving.length === 0) return { ...impact, flows }
  if (keepsClients(placed) && serving.some(({ real }) => real?.inhibitOnFailure))
    return { ...impact, outcome: 'some fail', cause: 'persistence', wrong: listServerAddresses(serving) }
  const isFull = isOverloaded(rest, pool) && !isOverloaded(pool, pool)
  return isFull ? { ...impact, outcome: 'some refused', cause: 'threshold' } : { ...impact, flows }
}

/** True if the kernel sends persistent clients to their real server even at weight 0. */
function keepsClients({ director, pool }: DirectorPool): boolean {
  return pool.block.persistence !== undefined && director.kernel?.settings.expire_quiescent_template === 0
}

/** True if a real server has weight 0, but the connections show that persistence still sends clients there. */
export function hasPersistentClients(
  place: DirectorPool,
  { address, weight, entries }: SimulatedServer,
): boolean {
  if (weight !== 0 || entries === 0 || !keepsClients(place)) return false
  // `remembered` has the real servers with persistence entries. If only a part of the list was read, any server may have one.
  const { sample } = place.director.kernel ?? {}
  return !sample?.isWhole || sample.remembered.some(([each]) => each === address)
}

/**
 * Predicts what happens to the UDP flows of the lost real servers. ip_vs_in() only gives up an entry if its real server has
 * left the table. Weight 0 moves no entry, so they `stay`. Without expire_nodest_conn, they `wait` until their entries expire.
 */
function findFlows(
  { director: { kernel }, pool }: PlacedPool,
  lost: readonly SimulatedServer[],
): PredictedServiceImpact['flows'] {
  const isMarked = ({ address, entries }: SimulatedServer) =>
    pool.vip === undefined && entries > 0 && kernel?.sample?.flows.some(([each]) => each === address)
  const used = lost.filter(
    server =>
      (hasFlows(pool) || isMarked(server)) &&
      (isServing(server) || (server.entries > 0 && !isDown(server, pool))),
  )
  if (used.length === 0) return undefined
  if (used.some(({ real }) => real?.inhibitOnFailure)) return 'stay'
  const setting = kernel?.settings.expire_nodest_conn
  return setting === undefined ? 'may wait' : setting === 0 ? 'wait' : undefined
}
