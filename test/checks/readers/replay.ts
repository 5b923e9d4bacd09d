import { isDeepStrictEqual } from 'node:util'
import { runCheck } from '../../../lib/cluster/registry.ts'
import { failure, type Outcome } from '../../../lib/host/probes/outcome.ts'
import { realProbes } from '../../../lib/host/probes/real-probes.ts'
import { decode, nameQuestion, type Recording, routeProbes } from './recording.ts'

export interface Replayed {
  readonly exitCode: number
  readonly stdout: string
  /** Questions that the recording does not answer. */
  readonly unknown: readonly string[]
  /** The distortion has changed an answer. */
  readonly isChanged: boolean
}

export interface Change {
  readonly question: string
  distort(value: never): Outcome<unknown>
}

/** Runs a whole check on a recording. The last answer to a question is also that to its repetitions. */
export async function replay(
  call: string | readonly string[],
  answers: Recording,
  change?: Change,
): Promise<Replayed> {
  const asked = new Map<string, number>()
  const unknown: string[] = []
  let isChanged = false
  const answer = (question: string): unknown => {
    const number = asked.get(question) ?? 0
    asked.set(question, number + 1)
    const text = answers[question]?.[number] ?? answers[question]?.at(-1)
    if (text === undefined) {
      unknown.push(question)
      return failure('missing', 'it was not recorded')
    }
    const recorded = decode(text) as Outcome<never>
    if (question !== change?.question || !recorded.ok) return recorded
    const changed = change.distort(recorded.value)
    isChanged ||= !isDeepStrictEqual(changed, recorded)
    return changed
  }
  const probes = routeProbes(realProbes, (probe, words) => {
    if (probe === 'thisHost') return Promise.resolve({ family: 'debian', user: 'nagios' })
    const value = answer(nameQuestion(probe, words))
    return probe === 'environment' ? value : Promise.resolve(value)
  })
  const words = typeof call === 'string' ? call.replace(/-t \d+/, '-t 600').split(' ') : call
  const result = await runCheck(words, new AbortController().signal, {
    probes,
    colour: false,
  })
  return { ...result, unknown, isChanged }
}
