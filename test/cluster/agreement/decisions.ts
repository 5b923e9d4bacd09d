import { type Prediction, stateOf } from '../../../lib/cluster/predict/prediction.ts'
import { makeOutlook } from '../../../lib/cluster/predict/single-failures/simulate.ts'
import { listRolePeriods } from '../../../lib/cluster/report/sentences/role-periods.ts'
import type { Finding } from '../../../lib/cluster/rules/findings.ts'
import { readMemory } from '../../../lib/cluster/wire/alarm-state.ts'
import { listDecisions } from '../generated/distort.ts'
import { questions, type Views } from './views.ts'

/** The states, keys and orders of all views, without a sentence. */
export async function listAllDecisions(views: Views): Promise<Record<string, unknown>> {
  const { status, board, failover, metrics, cluster } = views
  const { clients, reserve } = board.verdicts
  return {
    diagnosis: listDecisions(status),
    picture: status.picture,
    weaknesses: status.outlook?.weaknesses.map(({ rule, state, keys, failures }) => [
      rule,
      state,
      keys,
      failures,
    ]),
    alarms: questions.map(about =>
      views.remembering(about).map(each => {
        const { notices = [], ...memory } = readMemory(each.memory ?? '') ?? {}
        const keys = JSON.stringify(memory, (_, value) => (value instanceof Map ? [...value] : value))
        return [outline(each), keys, notices.map(notice => notice?.state)]
      }),
    ),
    verdicts: [clients, reserve].map(({ state, isQualified, title }) => [state, isQualified, title]),
    forecasts: board.forecasts.map(({ result: _, ...each }) => each),
    buckets: listRolePeriods(cluster, 0),
    metrics: metrics.flatMap(({ name, labels, value }) =>
      JSON.stringify([name, { ...labels, error: undefined }, value]),
    ),
    failover: failover && outline(failover),
    predictions: (await views.predictions()).map(outlinePrediction),
  }
}

/** The weaknesses of check_lvs_failover, after each sentence of the predictions has been rewritten. */
export function listFailoverRisks({ failures }: Views, rewrite: (sentence: string) => string): unknown[] {
  const rewritten = failures.map(each => ({
    ...each,
    outcome: rewrite(each.outcome),
    concerns: each.concerns.map(concern => ({
      ...concern,
      text: rewrite(concern.text),
      because: concern.because && rewrite(concern.because),
      actions: concern.actions.map(action => ({ ...action, text: rewrite(action.text), command: undefined })),
    })),
  }))
  return makeOutlook(rewritten).weaknesses.map(({ rule, state, keys, about, conditions }) => [
    rule,
    state,
    keys,
    about,
    conditions,
  ])
}

function outline({ state, rule, about, clients, metrics, children }: Finding): unknown {
  return { state, rule, about, clients, metrics, children: children.map(outline) }
}

function outlinePrediction(prediction: Prediction): string {
  const { question, concerns, vips, broken, steps } = prediction
  return JSON.stringify([
    question,
    stateOf(prediction),
    concerns.map(({ rule, state, about }) => [rule, state, about]),
    vips.map(({ after }) => after),
    broken,
    steps?.map(({ status }) => status),
  ])
}

/** Every word of every view. */
export async function listAllWords(views: Views): Promise<Record<string, unknown>> {
  const { text, json, page, metrics, failover } = views
  const alarms = questions.map(about => views.remembering(about))
  return { text, json, page, metrics, failover, alarms, predictions: await views.predictions() }
}
