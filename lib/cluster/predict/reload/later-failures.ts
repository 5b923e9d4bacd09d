/** Compares the single failures of a cluster before and after a reload. */

import { groupAlike } from '@lvs/host/data'
import type { SimulatedCluster } from '@lvs/host/simulation'
import { severity } from '@lvs/plugin'
import { count } from '@lvs/plugin/text'
import type { Cluster } from '#model/cluster.ts'
import type { Concern } from '#model/problem.ts'
import { predictFailures } from '../failures.ts'
import { stateOf } from '../prediction.ts'
import { keyOf } from '../single-failures/simulate.ts'

/**
 * Lists the single failures that end worse after the reloads than before.
 * `isPartial` is true if other directors keep their files for the moment.
 * Every change begins that way, so a slight difference is then only advice.
 */
export function judgeLaterFailures(cluster: Cluster, after: SimulatedCluster, isPartial: boolean): Concern[] {
  const beforeReloads = new Map(
    predictFailures(cluster).map(prediction => [JSON.stringify(prediction.question), prediction]),
  )
  const worse = predictFailures({ ...cluster, situation: after }).flatMap(prediction => {
    const before = beforeReloads.get(JSON.stringify(prediction.question))
    // If the result before the reloads is unknown, and not just at one hop, nothing shows that it gets worse.
    const isUnknownOverall = ({ state, values }: Concern) => state === 'UNKNOWN' && values?.hop === undefined
    if (before !== undefined && stateOf(before) === 'UNKNOWN' && before.concerns.some(isUnknownOverall))
      return []
    // A concern is new unless the same failure had its rule before, with a state at least as bad. A lower severity is worse.
    // For a failure that only exists with the new files, a concern counts unless the cluster is built that way (`isByDesign`).
    const isNew = ({ rule, state, isByDesign }: Concern) =>
      before === undefined
        ? !isByDesign
        : !before.concerns.some(
            concern => concern.rule === rule && severity(concern.state) <= severity(state),
          )
    return prediction.concerns
      .filter(concern => (concern.state === 'CRITICAL' || concern.state === 'WARNING') && isNew(concern))
      .map(concern => ({ condition: prediction.condition, concern }))
  })
  const alike = groupAlike(
    worse,
    ({ concern }) => `${keyOf(concern)} ${concern.state} ${concern.values?.director}`,
  )
  return alike.map(([{ condition, concern }, ...more]) => ({
    ...concern,
    rule: 'failure-would-be-worse',
    state: isPartial && concern.state === 'WARNING' ? 'OK' : 'WARNING',
    text: `a later failure gets worse: if ${condition}, ${concern.text}${more.length > 0 ? ` (and ${count(more.length, 'more failure')})` : ''}`,
    values: { ...concern.values, concern: concern.rule, state: concern.state },
    isByDesign: undefined,
  }))
}
