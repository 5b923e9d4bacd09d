import { version } from '@lvs/checks/runtime'
import type { VipFailoverResult } from '@lvs/host/simulation'
import type { UserError } from '@lvs/objects/site'
import { exitCodes, type State } from '@lvs/plugin'
import { renderFacts } from '@lvs/plugin/runner'
import { findOutageSeconds, hasMoved, listRivals, nameVipOwners } from '#predict/moves.ts'
import { listPastFailovers, type Prediction, stateOf } from '#predict/prediction.ts'
import type { WhatIfResult } from '#run/what-if.ts'
import { describeLimit, findVerdict, listAllGaps, verdicts, type WhatIfStyle } from './verdict.ts'

/** Renders everything as one JSON object. It names each key explicitly, so that the model can change without changing the JSON. */
export function renderJson({ cluster, predictions }: WhatIfResult, { isTable }: WhatIfStyle): string {
  return `${renderFacts({
    cluster: cluster.name,
    ...describeState(findVerdict(predictions)),
    limit: describeLimit({ cluster, predictions }),
    version,
    predictions: predictions.map(prediction => describePrediction(prediction, isTable)),
    unseen: listAllGaps(predictions),
  })}\n`
}

export function renderJsonRefusal({ message, hint = [] }: UserError): string {
  const problem = { text: message, actions: hint }
  return `${renderFacts({ ...describeState('UNKNOWN'), version, problem, predictions: [], unseen: [] })}\n`
}

function describeState(state: State): object {
  return { verdict: verdicts[state], state, exitCode: exitCodes[state] }
}

/**
 * Converts one prediction to JSON.
 * With `isBrief` it lists only the VIPs that it concerns, because there may be thousands of failures.
 */
function describePrediction(prediction: Prediction, isBrief: boolean): object {
  const { question, condition, outcome, concerns, vips, services, broken, notes, changes, steps } = prediction
  // `isTracked`: its instance tracks what has failed. With a `doubt`, the owners in `after` are only a guess.
  const isConcerned = (result: VipFailoverResult) =>
    hasMoved(result) || result.isTracked || result.doubt || result.after.length !== 1
  return {
    question,
    condition,
    ...describeState(stateOf(prediction)),
    outcome: stateOf(prediction) === 'UNKNOWN' ? undefined : outcome,
    concerns: concerns.map(({ rule: id, state, text, because, actions, location: place, about, values }) => ({
      id,
      state,
      text,
      because,
      actions,
      place,
      about,
      values,
    })),
    vips: (isBrief ? vips.filter(isConcerned) : vips).map(result => ({
      vips: result.vips,
      instance: result.instance,
      before: result.before,
      after: result.doubt === undefined ? result.after : undefined,
      oneOf: listRivals(result),
      secondsWithoutAnswer: nameVipOwners(result) === undefined ? undefined : findOutageSeconds(result),
      secondsWithTwoHolders: result.doubt === undefined ? result.shared : undefined,
    })),
    services: services.map(
      ({ key, vip, pool, websites, director, before, after, outcome, noticed, broken }) => ({
        key,
        vip,
        pool,
        websites,
        director,
        before,
        after,
        outcome,
        secondsUntilNoticed: noticed,
        brokenConnections: broken,
      }),
    ),
    brokenConnections: broken,
    notes: [...notes, ...listPastFailovers([prediction])],
    changes,
    steps,
  }
}
