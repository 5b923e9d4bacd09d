/** What `what-if` predicts for a saved look. */
import type { WorkStep } from '../../../lib/cluster/predict/prediction.ts'
import { askWhatIf } from './answers.ts'
import type { Recording } from './recordings.ts'

export type Verdict = 'safe' | 'degraded' | 'not safe' | 'cannot tell'

/** The part of `what-if --output json` that clients can prove wrong. */
export interface Predicted {
  readonly question: {
    readonly host: string
    readonly tracker?: { readonly kind: string; readonly name: string }
    readonly program?: string
  }
  readonly condition: string
  readonly verdict: Verdict
  readonly outcome?: string
  readonly concerns: readonly {
    readonly text: string
    readonly because?: string
    readonly state: string
    readonly values?: { readonly cause?: string }
  }[]
  readonly vips: readonly {
    readonly vips: readonly string[]
    readonly before: readonly string[]
    readonly after?: readonly string[]
    readonly oneOf?: readonly string[]
    readonly secondsWithoutAnswer?: { readonly most: number }
  }[]
  readonly services: readonly { readonly secondsUntilNoticed?: { readonly most: number } }[]
  readonly brokenConnections?: number
  readonly steps?: readonly WorkStep[]
}

export function parsePredictions(output: string): Predicted[] {
  return JSON.parse(output).predictions
}

export interface Answered {
  readonly verdict: Verdict
  readonly predictions: readonly Predicted[]
}

/** The recorded answer of the built program, or else today's answer for the look before the cause. */
export async function readVerdict(
  question: readonly string[],
  { before = {}, predicted }: Pick<Recording, 'before' | 'predicted'>,
): Promise<Answered> {
  const [look = ''] = Object.values(before)
  return JSON.parse(predicted ?? (await askWhatIf(look, [...question, '--output', 'json'])))
}

/** Every single failure, by its host and its part: `lb1`, `lb1-eth0`. */
export async function listFailures(look: string): Promise<Map<string, Predicted>> {
  const all: Predicted[] = parsePredictions(await askWhatIf(look, ['--output', 'json']))
  const nameFailure = ({ question: { host, tracker, program } }: Predicted): string =>
    [host, tracker?.name ?? program].filter(Boolean).join('-').replaceAll('/', '-')
  return new Map(all.filter(({ question }) => question.host !== '').map(each => [nameFailure(each), each]))
}

export async function predictStop(look: string, subject: string): Promise<Predicted | undefined> {
  return parsePredictions(await askWhatIf(look, ['--stop', subject, '--output', 'json']))[0]
}

/** The longest announced time without an answer from a VIP, in seconds. */
export function findGap({ vips }: Predicted): number {
  return Math.max(0, ...vips.map(({ secondsWithoutAnswer }) => secondsWithoutAnswer?.most ?? 0))
}
