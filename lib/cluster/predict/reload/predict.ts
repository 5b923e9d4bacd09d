/** What does loading these files do? */

import { groupAlike } from '@lvs/checks/core'
import type { Situation } from '@lvs/checks/simulation'
import { severity } from '@lvs/plugin'
import { count, joinWords, withVerb } from '@lvs/plugin/text'
import type { Cluster } from '#model/cluster.ts'
import type { Concern } from '#model/problem.ts'
import { predictFailures } from '../failures.ts'
import { keyOf } from '../outlook/outlook.ts'
import { isAllowed, makePrediction, type Prediction, sortConcerns, stateOf } from '../prediction.ts'
import { confirmArrival } from './arrival.ts'
import type { Reload } from './health.ts'
import { reportFatal } from './judge-file.ts'
import { findDetour, listSteps, rankOrders, type Sequence } from './order.ts'
import type { Obscure, Pending } from './pending.ts'

export interface Requested {
  readonly obscure: readonly Obscure[]
  /** keepalived has loaded these files already. */
  readonly arrived: readonly Pending[]
  readonly reloads: readonly Reload[]
}

/** One prediction for each request: first the files that have arrived, then the others in their best order. */
export function predictReloads(cluster: Cluster, { obscure, arrived, reloads }: Requested): Prediction[] {
  const hosts: string[] = [...obscure, ...arrived, ...reloads].map(({ host }) => host)
  const others = cluster.directors.flatMap(({ name }) => (hosts.includes(name) ? [] : name))
  return [
    ...obscure.map(reportObscure),
    ...arrived.map(each => confirmArrival(each, cluster)),
    ...predictSequence(reloads, { ...cluster, ownFiles: new Set(reloads.flatMap(listOwnFiles)) }, others),
  ]
}

function listOwnFiles({ host, file, next: { whole, model } }: Reload): string[] {
  const files = whole === undefined ? [] : [file, ...model.instances.map(({ mark }) => mark.file)]
  return files.map(each => `${host}:${each}`)
}

/** A fatal mistake is fatal whatever is loaded. */
function reportObscure({ host, concern, mistakes = [] }: Obscure): Prediction {
  const fatal = mistakes.flatMap(each => (each.isFatal ? reportFatal(each, host) : []))
  return makePrediction({ kind: 'reload', host }, { outcome: concern.text, concerns: [...fatal, concern] })
}

/** @param others the directors that keep their files */
function predictSequence(
  reloads: readonly Reload[],
  cluster: Cluster,
  others: readonly string[],
): Prediction[] {
  const orders = rankOrders(reloads, cluster)
  const [best] = orders
  const last = best?.played.at(-1)
  if (best === undefined || last === undefined) return []
  const detour = findDetour(best, cluster)
  const isUsable = isAllowed(best)
  const isLoaded = best.played.every(({ changes = [] }) =>
    changes.every(({ effect }) => effect !== 'refused'),
  )
  const isCorrect = best.concerns.every(({ rule }) => rule !== 'file-has-mistake')
  const end = detour?.last ?? (isUsable && isLoaded ? last : undefined)
  const later = end === undefined ? [] : judgeLaterFailures(cluster, end.after, others.length > 0)
  const isMismatch = later.length > 0 || last.concerns.some(({ rule }) => rule === 'vip-would-split')
  const addAll = others.map(each => `--reload ${each}=FILE`).join(' ')
  const notes = describeOrder(orders, detour !== undefined)
  if (isMismatch && others.length > 0)
    notes.push(`${withVerb(others, 'keeps its', 'keep their')} file. To change all directors, add ${addAll}`)
  const steps = detour?.steps ?? (isUsable && isLoaded && isCorrect ? listSteps(best, cluster) : undefined)
  const advise = (each: Concern) =>
    detour && each.rule === 'vip-would-split'
      ? { ...each, actions: [detour.action], location: undefined }
      : each
  return best.played.map(played => {
    const concerns = played.concerns.map(advise)
    if (played !== last) return { ...played, concerns }
    return {
      ...last,
      concerns: sortConcerns([...concerns, ...later]),
      notes: [...last.notes, ...notes],
      steps,
    }
  })
}

function describeOrder([best, ...rest]: readonly Sequence[], hasDetour: boolean): string[] {
  const worst = rest.at(-1)
  if (best === undefined || worst === undefined || stateOf(best) === 'UNKNOWN') return []
  if (stateOf(best) === 'CRITICAL')
    return [
      hasDetour ? 'no order of reloads is safe, so take these steps instead' : 'no order of reloads is safe',
    ]
  const name = ({ reloads }: Sequence) => reloads[0]?.host
  const known = new Set(best.concerns.map(({ rule }) => rule))
  const isWorse = stateOf(worst) !== stateOf(best)
  const harm = worst.concerns.find(({ rule, state }) => isWorse && state !== 'OK' && !known.has(rule))
  const order = joinWords(best.reloads.slice(1).map(({ host }) => host))
  return [
    `reload ${name(best)} first, then ${order}${harm === undefined ? '' : `. If you begin with ${name(worst)}, ${harm.text}`}`,
  ]
}

/**
 * Does a failover still work with the new files? Lists the single failures that end worse after the reloads than they would now.
 * @param isPartial other directors keep their files for now. Each change begins so, and a slight difference is then only advice
 */
function judgeLaterFailures(cluster: Cluster, after: Situation, isPartial: boolean): Concern[] {
  const now = new Map(predictFailures(cluster).map(each => [JSON.stringify(each.question), each]))
  const worse = predictFailures({ ...cluster, situation: after }).flatMap(prediction => {
    const before = now.get(JSON.stringify(prediction.question))
    // Nobody knows whether it is worse.
    const isOpen = ({ state, values }: Concern) => state === 'UNKNOWN' && values?.hop === undefined
    if (before !== undefined && stateOf(before) === 'UNKNOWN' && before.concerns.some(isOpen)) return []
    const isNew = ({ rule, state, isByDesign }: Concern) =>
      before === undefined
        ? !isByDesign
        : !before.concerns.some(each => each.rule === rule && severity(each.state) <= severity(state))
    return prediction.concerns
      .filter(each => (each.state === 'CRITICAL' || each.state === 'WARNING') && isNew(each))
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
