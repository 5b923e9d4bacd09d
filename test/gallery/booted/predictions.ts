/** What `what-if` predicts for a saved look, and the scenes that follow from it. */
import type { Step } from '../../../lib/cluster/predict/prediction.ts'
import { askWhatIf } from '../answers.ts'
import type { BootedShape } from './shape.ts'

/** The part of `what-if --output json` that clients can prove wrong. */
export interface Predicted {
  readonly question: {
    readonly host: string
    readonly tracker?: { readonly kind: string; readonly name: string }
    readonly program?: string
  }
  readonly condition: string
  readonly verdict: 'safe' | 'degraded' | 'not safe' | 'cannot tell'
  readonly outcome?: string
  readonly concerns: readonly {
    readonly text: string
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
  readonly steps?: readonly Step[]
}

export function parsePredictions(output: string): Predicted[] {
  return JSON.parse(output).predictions
}

/** Every single failure, by the name of its scene. */
export async function listFailures(look: string): Promise<Map<string, Predicted>> {
  const all: Predicted[] = parsePredictions(await askWhatIf(look, ['--output', 'json']))
  const nameScene = ({ question: { host, tracker, program } }: Predicted): string =>
    ['fail', host, tracker?.name ?? program].filter(Boolean).join('-').replaceAll('/', '-')
  return new Map(all.filter(({ question }) => question.host !== '').map(each => [nameScene(each), each]))
}

export async function predictStop(look: string, subject: string): Promise<Predicted | undefined> {
  return parsePredictions(await askWhatIf(look, ['--stop', subject, '--output', 'json']))[0]
}

/** The longest announced time without an answer from a VIP, in seconds. */
export function findGap({ vips }: Predicted): number {
  return Math.max(0, ...vips.map(({ secondsWithoutAnswer }) => secondsWithoutAnswer?.most ?? 0))
}

/** The host behind a name of `what-if`. */
export function locate(shape: BootedShape, subject: string): { host: string; unit?: string } | undefined {
  const words: readonly string[] = [subject, subject.replace(/^.*\/|:\d+$/g, '')]
  const [host] =
    Object.entries(shape.hosts).find(
      ([name, { address }]) => words.includes(name) || words.includes(address),
    ) ?? []
  return shape.servers?.[subject] ?? (host === undefined ? undefined : { host })
}

/** The name that `what-if` has for a host. undefined if it knows nothing on this host. */
export function findSubject(
  shape: BootedShape,
  failures: Iterable<Predicted>,
  host: string,
): string | undefined {
  const subjects: string[] = [...failures]
    .map(({ question }) => question.host)
    .filter(each => locate(shape, each)?.host === host)
  return subjects.find(each => each === host || each === shape.hosts[host]?.address) ?? subjects[0]
}

/** All scenes of a shape. The tasks come first, because a failure leaves traces. */
export async function listBootedScenes(shape: BootedShape, healthyLook: string): Promise<string[]> {
  const failures: Map<string, Predicted> = await listFailures(healthyLook)
  const known: string[] = Object.keys(shape.hosts).filter(host => findSubject(shape, failures.values(), host))
  return [
    'healthy',
    ...Object.keys(shape.tasks),
    ...known.map(host => `stop-${host}`),
    ...failures.keys(),
    ...Object.keys(shape.faults),
  ]
}
