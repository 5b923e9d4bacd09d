/** The result of a what-if question, and the helpers that build and combine such results. */

import { uniqueBy } from '@lvs/host/data'
import type { Action } from '@lvs/host/findings'
import type {
  PredictedServiceImpact,
  SimulatedCluster,
  TrackerRef,
  VipFailoverResult,
} from '@lvs/host/simulation'
import { type Gap, type State, severity, worst } from '@lvs/plugin'
import { uniq } from 'es-toolkit/array'
import { sumBy } from 'es-toolkit/math'
import type { Concern } from '#model/problem.ts'

/** The answer to one question of `lvs-checks what-if`. */
export interface Prediction {
  readonly question: WhatIfQuestion
  /** The question in words: `chk_haproxy fails on lvs1`, `you reload lvs2`. */
  readonly condition: string
  /** What happens if nothing is wrong: `192.0.2.10 moves to lvs2 within 3.6 s`. */
  readonly outcome: string
  /** The concerns, worst first. */
  readonly concerns: readonly Concern[]
  readonly vips: readonly VipFailoverResult[]
  /** The services that the event changes. */
  readonly services: readonly PredictedServiceImpact[]
  /** The number of open connections that break. Absent if that is unknown. */
  readonly broken?: number
  /** Further sentences, such as the order of a reload. */
  readonly notes: readonly string[]
  /** Sentences about the real failovers that support the prediction. */
  readonly precedents?: readonly string[]
  /** For a reload or a reboot: what differs afterwards. */
  readonly changes?: readonly PredictedChange[]
  /** For planned work: all steps in their order. */
  readonly steps?: readonly WorkStep[]
  /** What the prediction could not check. A gap that could change the verdict is a concern too. */
  readonly unseen: readonly Gap[]
  /** What a good verdict takes on trust. The first line of the output names them. */
  readonly assumptions?: readonly Assumption[]
}

/** The belief that a script notices a failure. Neither its name nor its text proves that. */
export interface Assumption {
  /** `chk_haproxy notices the death of HAProxy` */
  readonly claim: string
  /** Follows "the prediction assumes that". */
  readonly detail: string
  readonly test: Action
}

/** A prediction, with the simulated situation after its events. */
export interface SimulatedPrediction extends Prediction {
  readonly after: SimulatedCluster
}

export type WhatIfQuestion =
  /** Without a tracker or a program, the director or real server dies. Without a host, clients are already affected. */
  | { readonly kind: 'fail'; readonly host: string; readonly tracker?: TrackerRef; readonly program?: string }
  | { readonly kind: 'stop' | 'reboot' | 'reload' | 'restart'; readonly host: string }

export interface PredictedChange {
  /** `added`, `made again`, `not found` */
  readonly effect: string
  /** `real server 192.0.2.22:80 of TCP 192.0.2.10:80` */
  readonly subject: string
  /** `weight 1 becomes 0` */
  readonly detail?: string
}

export interface WorkStep {
  readonly status: 'done' | 'next' | 'later' | 'unknown'
  readonly action: Action
  /** `12 connections are left` */
  readonly detail?: string
}

export function stateOf({ concerns }: Pick<Prediction, 'concerns'>): State {
  return worst(['OK', ...concerns.map(({ state }) => state)])
}

/** True if the verdict lets the user proceed: OK or WARNING. */
export function isAllowed(prediction: Pick<Prediction, 'concerns'>): boolean {
  return ['OK', 'WARNING'].includes(stateOf(prediction))
}

/** Sorts concerns, worst first. */
export function sortConcerns(concerns: readonly Concern[]): Concern[] {
  return concerns.toSorted((one, other) => severity(one.state) - severity(other.state))
}

export function makePrediction(
  question: WhatIfQuestion,
  parts: Pick<Prediction, 'outcome' | 'concerns'> & Partial<Prediction>,
): Prediction {
  const usual = { condition: describeQuestion(question), vips: [], services: [], notes: [], unseen: [] }
  return { ...usual, ...parts, question, concerns: sortConcerns(parts.concerns) }
}

export function describeQuestion(question: WhatIfQuestion): string {
  if (question.kind !== 'fail') return `you ${question.kind} ${question.host}`
  const { host, tracker, program } = question
  if (program !== undefined) return `${program} dies on ${host}`
  if (tracker === undefined) return host === '' ? 'nothing changes' : `${host} dies`
  return `${tracker.name} ${tracker.kind === 'interface' ? 'goes down' : 'fails'} on ${host}`
}

/** Returns the real failovers that support the predictions. Returns none if a verdict is bad, because they would then mislead. */
export function listPastFailovers(predictions: readonly Prediction[]): string[] {
  return predictions.every(isAllowed) ? uniq(predictions.flatMap(({ precedents = [] }) => precedents)) : []
}

/** Returns the gaps of all predictions, each subject once. */
export function listUnseen(predictions: readonly Prediction[]): Gap[] {
  return uniqueBy(
    predictions.flatMap(({ unseen }) => unseen),
    gap => gap.subject,
  )
}

/** Returns the assumptions of all predictions, each once. */
export function listAssumptions(predictions: readonly Prediction[]): Assumption[] {
  return uniqueBy(
    predictions.flatMap(({ assumptions = [] }) => assumptions),
    ({ claim }) => claim,
  )
}

export function countBroken(parts: readonly Pick<Prediction, 'broken'>[]): number | undefined {
  return addUpKnown(parts.map(({ broken }) => broken))
}

/** Returns the sum, or undefined if one of the numbers is unknown. */
export function addUpKnown(numbers: readonly (number | undefined)[]): number | undefined {
  return numbers.includes(undefined) ? undefined : sumBy(numbers, each => each ?? 0)
}
