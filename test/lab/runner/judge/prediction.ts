/** Compares what `what-if` has said before the cause with what has happened. */
import { findGap, listFailures, type Predicted, predictStop } from '../predictions.ts'
import type { Recording } from '../recordings.ts'
import type { Scenario } from '../scenario.ts'
import type { Flaw } from './flaw.ts'
import { judgeVerdict, maxGaps } from './verdict.ts'

export async function comparePrediction(scenario: Scenario, recording: Recording): Promise<Flaw[]> {
  const { prediction } = scenario.expect
  if (prediction === undefined) return []
  if ('question' in prediction) {
    const { verdict, harm, judgement } = await judgeVerdict(scenario, recording)
    const isRight: boolean = !judgement.startsWith('false') && verdict === (prediction.verdict ?? verdict)
    return isRight ? [] : [{ text: `the verdict is "${verdict}", and the harm is: ${harm}` }]
  }
  const looks: string[] = Object.values(recording.before ?? {})
  const texts: string[] = looks.length === 0 ? ['nobody has asked what-if'] : []
  for (const look of looks) {
    const predicted: Predicted | undefined = await ('stop' in prediction
      ? predictStop(look, prediction.stop)
      : listFailures(look).then(all => all.get(prediction.failure)))
    if (predicted === undefined) texts.push('what-if has no answer')
    else if ('stop' in prediction) texts.push(...compareStop(scenario, recording, predicted))
    else {
      if (prediction.verdict === undefined) texts.push(...compareVerdict(scenario, recording, predicted))
      else if (predicted.verdict !== prediction.verdict) texts.push(`the verdict is "${predicted.verdict}"`)
      else if (predicted.verdict !== 'cannot tell')
        texts.push(...compareVerdict(scenario, recording, predicted))
      texts.push(...compareHolders(recording, predicted))
    }
  }
  return texts.map(text => ({ text }))
}

function* compareVerdict(scenario: Scenario, recording: Recording, predicted: Predicted): Generator<string> {
  const result = recording.clients?.result
  // what-if asks for one test of the choice of a new leader, and this scenario is that test.
  const verdict: Predicted['verdict'] = awaitsLeader(predicted) ? 'degraded' : predicted.verdict
  if (verdict === 'cannot tell' || (verdict === 'not safe') !== (result === 'fail'))
    yield `the verdict is "${verdict}", but the clients ${result}`
  else if (verdict !== 'not safe') yield* compareLosses(scenario, recording, maxGaps[verdict], 0)
}

function awaitsLeader({ verdict, concerns }: Predicted): boolean {
  const doubts = concerns.filter(({ state }) => state !== 'OK')
  return verdict === 'cannot tell' && doubts.every(({ values }) => values?.cause === 'leader')
}

function* compareHolders({ holders = {} }: Recording, predicted: Predicted): Generator<string> {
  for (const { vips, after, oneOf } of predicted.vips) {
    for (const vip of vips) {
      const real: string = holders[vip]?.toSorted().join(' and ') ?? ''
      const expected: readonly string[] = oneOf ?? [after?.toSorted().join(' and ') ?? real]
      if (!expected.includes(real))
        yield `expected ${vip} on ${expected.join(' or ') || 'no director'}, but it is on ${real || 'none'}`
    }
  }
}

function* compareStop(scenario: Scenario, recording: Recording, predicted: Predicted): Generator<string> {
  const blockedAt: string | undefined = recording.stop?.blockedAt
  // It is right to refuse the stop of a host that nothing can replace. The scenario of its failure proves that.
  const isRefused: boolean = predicted.verdict === 'not safe' && blockedAt?.startsWith('Make sure') === true
  if (blockedAt !== undefined && !isRefused) yield `cannot follow this step: ${blockedAt}`
  // A VIP moves away and back. Each move may break the request that is open.
  const moves: number = findGap(predicted) > 0 ? 2 : 0
  yield* compareLosses(scenario, recording, findGap(predicted), moves)
}

/** It counts the requests that fit into the gap, because a busy machine buckets each measured time. */
function* compareLosses(
  { topology }: Scenario,
  { clients }: Recording,
  seconds: number,
  broken: number,
): Generator<string> {
  for (const [name, pause] of Object.entries(topology.judging?.pauses ?? {})) {
    const allowed: number = Math.ceil(seconds / pause) + broken
    const lost: number = clients?.traffic?.[name]?.lost ?? 0
    if (lost > allowed)
      yield `${name} has lost ${lost} requests, but a gap of ${seconds} s explains only ${allowed}`
  }
}
