/** Summarizes every single failure in a short list, for the page of `status`. */

import { groupAlike, namesOf } from '@lvs/host/data'
import type { State } from '@lvs/plugin'
import { count, withVerb } from '@lvs/plugin/text'
import type { Cluster } from '#model/cluster.ts'
import type { Concern } from '#model/problem.ts'
import { chooseServerNoun } from '#model/trees.ts'
import { predictFailures } from '../failures.ts'
import { formatLongestOutage, hasMoved, nameVipOwners } from '../moves.ts'
import { type Prediction, stateOf } from '../prediction.ts'

const maxNames = 3

/**
 * Simulates every single failure from the present state, as `lvs-checks what-if` does, and groups those with the same result.
 * A failure whose state only comes from the concerns that the cluster has anyway is `repeated`. These come last.
 */
export function listForecasts(cluster: Cluster): Forecast[] {
  const all: Prediction[] = predictFailures(cluster)
  // The prediction without a host is that of the present state. It only exists if that is CRITICAL.
  const present: Prediction | undefined = all.find(({ question }) => question.host === '')
  const identify = ({ rule, state, about }: Concern): string => JSON.stringify([rule, state, about])
  const keysOfPresent = new Set(present?.concerns.filter(({ values }) => !values?.isPresent).map(identify))
  // A concern is old if clients have its fault already (`isPresent`), or if the present state has it too. A doubt always counts.
  const isNew = (concern: Concern): boolean =>
    concern.state === 'UNKNOWN' ||
    !(concern.values?.isPresent || (keysOfPresent.size > 0 && keysOfPresent.has(identify(concern))))
  const withoutPresent = (prediction: Prediction): Prediction => ({
    ...prediction,
    concerns: prediction.concerns.filter(isNew),
  })
  const { own = [], repeated = [] } = Object.groupBy(
    all.filter(prediction => prediction !== present),
    each => (stateOf(withoutPresent(each)) === stateOf(each) ? 'own' : 'repeated'),
  )
  return [...groupForecasts(own.map(withoutPresent), cluster), ...groupRepeated(repeated)]
}

/** Groups the failures that are only unsafe because of a present fault. */
function groupRepeated(predictions: readonly Prediction[]): Forecast[] {
  return groupAlike(predictions, prediction => `${stateOf(prediction)} ${prediction.concerns[0]?.text}`).map(
    same => ({
      condition: describeConditions(same),
      failures: same.length,
      state: stateOf(same[0]),
      result: same[0].concerns[0]?.text ?? '',
      concern: identifyWorst(same[0]),
      isAsNow: true,
    }),
  )
}

/**
 * Groups the failures of each director by their result, and those of all servers by their state and their worst concern.
 * The concerns of a prediction are sorted, worst first.
 */
function groupForecasts(predictions: readonly Prediction[], cluster: Cluster): Forecast[] {
  const directors = new Set(namesOf(cluster.situation.directors))
  const serversNoun: string = `${chooseServerNoun(cluster.trees)}s`
  const isOfServer = ({ question: { host } }: Prediction): boolean => !directors.has(host)
  const identify = (prediction: Prediction): string => {
    const state = stateOf(prediction)
    if (!isOfServer(prediction))
      return JSON.stringify([prediction.question.host, state, describeDirectorResult(prediction)])
    const { rule, isByDesign } = prediction.concerns[0] ?? {}
    return JSON.stringify(state === 'OK' ? [] : [state, rule, isByDesign])
  }
  return groupAlike(predictions, identify).map((same): Forecast => {
    const [first] = same
    const state = stateOf(first)
    const problems = first.concerns.filter(concern => concern.state !== 'OK')
    return {
      condition: isOfServer(first) ? describeServers(same, serversNoun) : describeConditions(same),
      failures: same.length,
      state,
      result: isOfServer(first)
        ? describeServerResult(first, same, serversNoun)
        : describeDirectorResult(first),
      concern: state === 'OK' ? undefined : identifyWorst(first),
      isByDesign: (state !== 'OK' && problems.every(({ isByDesign }) => isByDesign)) || undefined,
      isAsNow: false,
    }
  })
}

function identifyWorst({ concerns: [first] }: Prediction): Forecast['concern'] {
  return first && { rule: first.rule, about: first.about }
}

function describeConditions(same: readonly Prediction[]): string {
  const [first, ...others] = same.map(({ condition }) => condition)
  if (others.length < 2) return [first, ...others].join(', or ')
  const hosts = new Set(same.map(({ question }) => question.host))
  return `${first}, or ${count(others.length, 'other failure')}${hosts.size === 1 ? ' there' : ''}`
}

function describeServers(same: readonly Prediction[], kind: string): string {
  const names = same.map(({ question }) => question.host)
  if (names.length > maxNames) return `one of ${names.length} ${kind} dies`
  return `${names.join(' or ')} dies`
}

function describeDirectorResult(prediction: Prediction): string {
  const { vips, concerns } = prediction
  if (stateOf(prediction) !== 'OK') return concerns[0]?.text ?? ''
  const vipOwners = new Set(vips.filter(hasMoved).flatMap(vip => nameVipOwners(vip) ?? []))
  if (vipOwners.size === 0) return prediction.outcome
  const gap = formatLongestOutage(vips)
  return `${withVerb([...vipOwners], 'takes', 'take', maxNames)} over${gap === undefined ? '' : ` within ${gap}`}`
}

function describeServerResult(first: Prediction, same: readonly Prediction[], kind: string): string {
  const isSafe = stateOf(first) === 'OK'
  const text = isSafe ? first.outcome : (first.concerns[0]?.text ?? '')
  if (same.length === 1) return text
  return isSafe ? `the other ${kind} take its clients` : `for ${first.question.host}: ${text}`
}

/** The common result of some single failures. */
export interface Forecast {
  /** `lvs1 dies`, `one of 4 real servers dies` */
  readonly condition: string
  /** The number of these failures. */
  readonly failures: number
  readonly state: State
  /** `lvs2 takes over within 3.6 s` */
  readonly result: string
  /** The concern whose text `result` has. Absent if the failures are safe. */
  readonly concern: Pick<Concern, 'rule' | 'about'> | undefined
  /** True if the cluster is built that way, as with a service that has one real server. */
  readonly isByDesign?: true
  /** True if the worst result of these failures is the fault that clients already have. */
  readonly isAsNow: boolean
}
