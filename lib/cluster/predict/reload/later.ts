/** Does a failover still work with the new files? */

import { severity } from '../../../core/state.ts'
import { count } from '../../../core/text.ts'
import type { Situation } from '../../../simulation/situation.ts'
import type { Cluster } from '../../model/cluster.ts'
import type { Problem } from '../../model/problem.ts'
import { predictFailures } from '../failures.ts'
import { keyOf } from '../outlook/outlook.ts'
import { stateOf } from '../prediction.ts'

/**
 * Single failures that end worse after the reloads than they would now.
 * @param isPartial other directors keep their files for now. Each change begins so, and a slight difference is then only advice
 */
export function judgeLaterFailures(cluster: Cluster, after: Situation, isPartial: boolean): Problem[] {
  const now = new Map(predictFailures(cluster).map(each => [each.condition, each]))
  const worse = predictFailures({ ...cluster, situation: after }).flatMap(prediction => {
    const before = now.get(prediction.condition)
    // Nobody knows whether it is worse.
    if (before !== undefined && stateOf(before) === 'UNKNOWN') return []
    const isNew = ({ rule, state, isByDesign }: Problem) =>
      before === undefined
        ? !isByDesign
        : !before.concerns.some(each => each.rule === rule && severity(each.state) <= severity(state))
    return prediction.concerns
      .filter(each => (each.state === 'CRITICAL' || each.state === 'WARNING') && isNew(each))
      .map(concern => ({ condition: prediction.condition, concern }))
  })
  const alike = Map.groupBy(
    worse,
    ({ concern }) => `${keyOf(concern)} ${concern.state} ${concern.values?.director}`,
  )
  return [...alike.values()].flatMap(same =>
    same.slice(0, 1).map(({ condition, concern }) => ({
      ...concern,
      rule: 'failure-would-be-worse',
      state: isPartial && concern.state === 'WARNING' ? 'OK' : 'WARNING',
      text: `a later failure gets worse: if ${condition}, ${concern.text}${same.length > 1 ? ` (and ${count(same.length - 1, 'more failure')})` : ''}`,
      values: { ...concern.values, concern: concern.rule, state: concern.state },
      isByDesign: undefined,
    })),
  )
}
