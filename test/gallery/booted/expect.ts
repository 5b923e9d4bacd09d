/** Compares the answers of the checks with what real clients have seen. A live scene and a replayed one must pass the same test. */
import type { Summary } from '../../../lib/cluster/tell/summary.ts'
import { diagnose } from '../../cluster/diagnose.ts'
import { openLook } from '../../lab/status/look-files.ts'
import { pauseOf } from './clients.ts'
import { findGap, listFailures, locate, type Predicted, predictStop } from './predictions.ts'
import type { Scene, Setup, Stop } from './scene.ts'
import type { BootedShape, Fault } from './shape.ts'

/** The longest gap in seconds that docs/what-if.md allows for each good verdict. */
const longestGaps = { safe: 30, degraded: 120 } as const

/** Returns all differences. */
export async function listBootedProblems(shape: BootedShape, name: string, scene: Scene): Promise<string[]> {
  const recorded: string = JSON.stringify(scene)
  const leaked: string | undefined = shape.secrets?.find(each => recorded.includes(each))
  if (leaked !== undefined) return [`the recording contains the password ${leaked}`]
  const summary: Summary = diagnose(openLook(scene.after))
  const fault: Fault | undefined = shape.faults[name]
  if (fault !== undefined) return [...compareFault(fault, scene, summary)]
  if (scene.stop !== undefined)
    return [...compareStop(shape, scene, scene.stop, await predictStop(scene.before, scene.stop.subject))]
  if (!name.startsWith('fail-')) return [...compareSetup(shape, scene.setup), ...compareQuiet(scene, summary)]
  const predicted: Predicted | undefined = (await listFailures(scene.before)).get(name)
  if (predicted === undefined) return ['what-if does not list this failure']
  return [
    ...compareVerdict(shape, scene, predicted),
    ...compareHolders(scene, predicted),
    ...compareName(shape, predicted, summary),
  ]
}

function* compareSetup({ credentials }: BootedShape, setup: Setup | undefined): Generator<string> {
  if (setup === undefined) return
  if (credentials === undefined && setup.exitCode !== 0) yield `the setup has ended with ${setup.exitCode}`
  if (credentials?.askedBy.test(setup.output + setup.siteFile) === false)
    yield 'the setup has not asked for credentials'
}

function* compareQuiet({ failing }: Scene, { state, sentence }: Summary): Generator<string> {
  if (failing.length > 0) yield `these clients fail: ${failing.join(', ')}`
  if (state !== 'OK') yield `status is ${state}: ${sentence}`
}

function* compareFault({ clients, named }: Fault, { failing }: Scene, summary: Summary): Generator<string> {
  if ((clients === 'fail') !== failing.length > 0)
    yield `expected that clients ${clients}, but ${describeFailing(failing)}`
  const [first] = summary.causes
  if (!first?.alike.some(({ rule, host }) => rule === named.rule && host === (named.on ?? host)))
    yield `expected ${named.rule} first, but status reports ${first?.cause.rule}: ${summary.sentence}`
}

function* compareVerdict(shape: BootedShape, scene: Scene, predicted: Predicted): Generator<string> {
  const { failing } = scene
  // what-if asks for one test of the choice of a new leader, and this scene is that test.
  const verdict: Predicted['verdict'] = awaitsLeader(predicted) ? 'degraded' : predicted.verdict
  if (verdict === 'cannot tell' || (verdict === 'not safe') !== failing.length > 0)
    yield `the verdict is "${verdict}", but ${describeFailing(failing)}`
  else if (verdict !== 'not safe') yield* compareLosses(shape, scene, longestGaps[verdict], 0)
}

function awaitsLeader({ verdict, concerns }: Predicted): boolean {
  const doubts = concerns.filter(({ state }) => state !== 'OK')
  return verdict === 'cannot tell' && doubts.every(({ values }) => values?.cause === 'leader')
}

function* compareHolders({ holders }: Scene, predicted: Predicted): Generator<string> {
  for (const { vips, after, oneOf } of predicted.vips) {
    for (const vip of vips) {
      const real: string = holders[vip]?.toSorted().join(' and ') ?? ''
      const expected: readonly string[] = oneOf ?? [after?.toSorted().join(' and ') ?? real]
      if (!expected.includes(real))
        yield `expected ${vip} on ${expected.join(' or ') || 'no director'}, but it is on ${real || 'none'}`
    }
  }
}

/** The first cause must contain the failed part or its host. */
function* compareName(shape: BootedShape, { question }: Predicted, summary: Summary): Generator<string> {
  const { host = question.host } = locate(shape, question.host) ?? {}
  const [first] = summary.causes
  const words: string[] = (first ? [summary.sentence, ...summary.explain(first).lines] : [])
    .join(' ')
    .split(/[\s,;()]+/)
  const names: readonly (string | undefined)[] = [question.host, host, shape.hosts[host]?.address]
  const isNamed: boolean = words.some(word =>
    [word.replace(/[.:]$/, ''), ...word.split(/[:/]/)].some(each => names.includes(each)),
  )
  if (summary.state === 'OK' || !isNamed)
    yield `status does not name ${question.host}: ${summary.state}: ${summary.sentence}`
}

function* compareStop(
  shape: BootedShape,
  scene: Scene,
  { blockedAt }: Stop,
  predicted?: Predicted,
): Generator<string> {
  if (predicted === undefined) return yield 'what-if has no answer'
  // It is right to refuse the stop of a host that nothing can replace. The scene of its failure proves that.
  const isRefused: boolean = predicted.verdict === 'not safe' && blockedAt?.startsWith('Make sure') === true
  if (blockedAt !== undefined && !isRefused) yield `cannot follow this step: ${blockedAt}`
  if (scene.failing.length > 0) yield `after the steps, ${describeFailing(scene.failing)}`
  // A VIP moves away and back. Each move may break the request that is open.
  const moves: number = findGap(predicted) > 0 ? 2 : 0
  yield* compareLosses(shape, scene, findGap(predicted), moves)
}

/** It counts the requests that fit into the gap, because a busy machine stretches each measured time. */
function* compareLosses(
  { clients }: BootedShape,
  { traffic }: Scene,
  seconds: number,
  broken: number,
): Generator<string> {
  for (const [name, client] of Object.entries(clients)) {
    const allowed: number = Math.ceil(seconds / pauseOf(client)) + broken
    const lost: number = traffic[name]?.lost ?? 0
    if (lost > allowed)
      yield `${name} has lost ${lost} requests, but a gap of ${seconds} s explains only ${allowed}`
  }
}

function describeFailing(failing: readonly string[]): string {
  return failing.length === 0 ? 'all clients are served' : `these clients fail: ${failing.join(', ')}`
}
