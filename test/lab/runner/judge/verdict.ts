/** Real clients judge the verdict of `what-if`, by what docs/what-if.md promises. */
import { type Answered, findGap, readVerdict, type Verdict } from '../predictions.ts'
import type { Clients, Recording } from '../recordings.ts'
import type { Scenario } from '../scenario.ts'

/** The longest gap in seconds that each good verdict allows. */
export const maxGaps = { safe: 30, degraded: 120 } as const

export interface JudgedVerdict {
  readonly verdict: Verdict
  /** `outage`: clients fail for good. `loss`: they lose more requests or connections than "safe" allows. */
  readonly harm: 'outage' | 'loss' | 'none'
  readonly judgement: 'right' | 'false safe' | 'false degraded' | 'false alarm' | 'cannot tell'
}

export async function judgeVerdict(
  { expect: { prediction } }: Pick<Scenario, 'expect'>,
  recording: Recording,
): Promise<JudgedVerdict> {
  if (prediction === undefined || !('question' in prediction) || recording.clients === undefined)
    throw new Error('a verdict needs a question and clients')
  const answered: Answered = await readVerdict(prediction.question, recording)
  const { verdict } = answered
  const harm = findHarm(recording.clients, answered, prediction.question[0] !== '--fail')
  const judgements = {
    safe: harm === 'none' ? 'right' : 'false safe',
    degraded: harm === 'outage' ? 'false degraded' : 'right',
    'not safe': harm === 'none' ? 'false alarm' : 'right',
    'cannot tell': 'cannot tell',
  } as const
  return { verdict, harm, judgement: judgements[verdict] }
}

function findHarm(clients: Clients, { predictions }: Answered, isPlanned: boolean): JudgedVerdict['harm'] {
  const { result, traffic = {}, broken = 0, deadFlows = 0, wereFailing = [] } = clients
  const wait: number = Math.max(...Object.values(traffic).map(({ longestWait }) => longestWait))
  if (result === 'fail' || wait > maxGaps.degraded) return 'outage'
  if (deadFlows > 0) return 'loss'
  const mayLose: boolean = !isPlanned || predictions.some(each => findGap(each) > 0)
  const mayBreak: boolean = !isPlanned && predictions.some(each => each.brokenConnections !== 0)
  const hasLost: boolean = Object.entries(traffic).some(
    ([name, { lost }]) => lost > 0 && !wereFailing.includes(name),
  )
  return wait > maxGaps.safe || (hasLost && !mayLose) || (broken > 0 && !mayBreak) ? 'loss' : 'none'
}
