import { settle } from '../../simulation/vrrp/settle.ts'
import type { Cluster } from '../predict/cluster.ts'
import { predictFailures } from '../predict/failures.ts'
import type { Concern, Prediction } from '../predict/prediction.ts'
import type { Outlook } from './facts.ts'
import { keyOf, makeOutlook } from './outlook.ts'

/**
 * Plays every single failure from the present state. During maintenance, the configuration decides what is a problem: a
 * weakness neither begins nor ends with a downtime.
 */
export function playFailures(cluster: Cluster): Outlook {
  const present = predictFailures(cluster)
  const isAffected = matchPlanned(cluster)
  if (isAffected === undefined) return makeOutlook(present)
  const excused = makeOutlook(
    present,
    (concern, prediction) => isProblem(concern) && isAffected(concern, prediction),
  )
  const shown = new Set(excused.weaknesses.flatMap(({ keys, isPlanned }) => (isPlanned ? [] : keys)))
  const lasting = makeOutlook(
    predictFailures(assumeHealthy(cluster)).map(each => ({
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

function isProblem({ state, isByDesign }: Concern): boolean {
  return state !== 'OK' && !isByDesign
}

/** Returns the test for concerns in which a host in maintenance takes part. undefined without maintenance. */
function matchPlanned({
  facts,
}: Cluster): ((concern: Concern, prediction: Prediction) => boolean) | undefined {
  const { planned = [], layout } = facts
  if (planned.length === 0) return undefined
  if (layout.directors.some(({ name }) => planned.includes(name))) return () => true
  const addresses = new Set(
    layout.realServers.flatMap(each => (planned.includes(each.name) ? each.addresses : [])),
  )
  const keys = new Set(
    layout.services.flatMap(({ key, servers }) =>
      servers.some(({ address }) => addresses.has(address)) ? key : [],
    ),
  )
  return ({ about: { services = [] } }) => services.length > 0 && services.every(each => keys.has(each))
}

/** The state that the loaded configurations lead to. */
function assumeHealthy(cluster: Cluster): Cluster {
  const { situation, facts } = cluster
  return {
    ...cluster,
    situation: settle(situation.directors).after,
    facts: { layout: facts.layout, origins: facts.origins, reports: [], views: [] },
  }
}
