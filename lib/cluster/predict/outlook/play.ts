import { isPaused } from '../../../balancers/tree.ts'
import { settle } from '../../../simulation/vrrp/settle.ts'
import type { Cluster } from '../../model/cluster.ts'
import type { Problem } from '../../model/problem.ts'
import { predictFailures } from '../failures.ts'
import { findCause } from '../words.ts'
import { keyOf, makeOutlook, type Outlook, type Weakness } from './outlook.ts'

/** No failure is left to play, but that is not safe. */
const allDown: Weakness = {
  rule: 'cannot-predict',
  state: 'UNKNOWN',
  conditions: [],
  failures: 0,
  text: 'no director answers, so the check cannot play a failure',
  actions: [findCause],
  about: {},
  values: { reason: 'host down' },
  keys: ['cannot-predict'],
}

/**
 * Plays every single failure from the present state. During maintenance, the configuration decides what is a problem: a
 * weakness neither begins nor ends with a downtime.
 */
export function playFailures(cluster: Cluster): Outlook {
  if (cluster.situation.directors.every(({ keepalived }) => keepalived === 'host down'))
    return { ...makeOutlook([]), weaknesses: [allDown] }
  const present = predictFailures(cluster)
  const isAffected = matchPlanned(cluster)
  if (isAffected === undefined) return makeOutlook(present)
  const excused = makeOutlook(present, concern => isProblem(concern) && isAffected(concern))
  const shown = new Set(excused.weaknesses.flatMap(({ keys, isPlanned }) => (isPlanned ? [] : keys)))
  // The state that the loaded configurations lead to.
  const healthy: Cluster = {
    ...cluster,
    situation: settle(cluster.situation.directors).after,
    problems: [],
    trees: [],
    services: cluster.services.map(each => ({ ...each, branches: [] })),
  }
  const lasting = makeOutlook(
    predictFailures(healthy).map(each => ({
      ...each,
      concerns: each.concerns.filter(
        concern => isProblem(concern) && concern.state !== 'UNKNOWN' && !shown.has(keyOf(concern)),
      ),
    })),
  )
  const known = new Set(lasting.weaknesses.flatMap(({ keys }) => keys))
  return {
    ...excused,
    unsafe: Math.min(excused.failures, excused.unsafe + lasting.unsafe),
    weaknesses: [
      ...lasting.weaknesses,
      ...excused.weaknesses.filter(({ keys }) => !keys.every(key => known.has(key))),
    ],
  }
}

function isProblem({ state, isByDesign }: Problem): boolean {
  return state !== 'OK' && !isByDesign
}

/** Returns the test for concerns in which a host in maintenance takes part. undefined without maintenance. */
function matchPlanned(cluster: Cluster): ((concern: Problem) => boolean) | undefined {
  const { planned, directors, realServers, services, trees } = cluster
  const paused = new Set(planned)
  for (const { servers } of trees.flatMap(({ pools }) => pools))
    for (const { name } of servers.filter(isPaused)) paused.add(name)
  if (paused.size === 0) return undefined
  if (directors.some(({ isPlanned }) => isPlanned)) return () => true
  const addresses = new Set(realServers.flatMap(each => (each.isPlanned ? each.addresses : [])))
  const keys = new Set(
    services.flatMap(({ key, servers, branches }) =>
      servers.some(({ address }) => addresses.has(address)) ||
      branches.some(({ pools }) => pools.some(pool => pool.servers.some(({ name }) => paused.has(name))))
        ? key
        : [],
    ),
  )
  return ({ about: { services: own = [] } }) => own.length > 0 && own.every(each => keys.has(each))
}
