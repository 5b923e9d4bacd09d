import { availableParallelism } from 'node:os'
import type { Snapshot } from '../../../lib/cluster/wire/look.ts'
import { isNewer } from '../../../lib/parsers/keepalived/version.ts'
import { Turns } from '../../../lib/probe/turns.ts'
import { diagnose } from '../../cluster/diagnose.ts'
import type { Cluster } from '../cluster.ts'
import type { Day } from '../day.ts'
import type { Fault } from '../fault.ts'
import type { Followed } from '../follow.ts'
import { clearLogs, pause, perform, play } from '../play.ts'
import type { Done } from '../pool.ts'
import { dayNames, faultNames, loadDay, loadFault } from '../registry.ts'
import { findMismatch, watchOf } from './expectation.ts'
import { pairs } from './pairs.ts'
import { type As, askStatus, type Extras, learnCluster, setUp } from './site.ts'
import { followInLab } from './stage.ts'

/** One fault, a pair of faults, or a quiet day. */
export interface StatusScene {
  /** `keepalived-killed`, `no-master+service-stopped` */
  readonly name: string
  readonly faults: readonly Fault[]
  readonly day?: Day
}

export interface Answered extends Done {
  readonly last: Snapshot | undefined
  readonly runs: number
  /** The answer is not as declared. Unlike other problems, this leaves the cluster intact. */
  readonly mismatch?: string | undefined
  /** The answer of the first run, if it was repeated. */
  readonly first?: string | undefined
  /** Only a single fault follows its printed steps. */
  readonly followed?: Followed | undefined
}

/** All scenes that a version of keepalived can play. */
export async function listScenes(version: string): Promise<StatusScene[]> {
  const ofFaults = async (names: readonly string[]) => ({
    name: names.join('+'),
    faults: await Promise.all(names.map(name => loadFault(name, version))),
  })
  const scenes = await Promise.all([
    ...[...faultNames.map(name => [name]), ...pairs].map(ofFaults),
    ...dayNames.map(async name => ({ name, faults: [], day: await loadDay(name) })),
  ])
  return scenes.filter(({ faults }) => !faults.some(({ since }) => isNewer(since, version)))
}

/** Without one of these options, no check reports the fault. */
const unusual = ['--role', '--strict', '--backup', '--owner', '--loaded-within']

export function extrasOf(faults: readonly Fault[]): Extras {
  const detecting = faults.flatMap(fault =>
    fault.seen.slice(0, 1).map(({ by, rule }) => ({ ...watchOf(fault, by), rule })),
  )
  return {
    // Only the monitoring host itself sees its own neighbour table.
    watches: detecting.filter(
      ({ argv, rule }) =>
        ['load', 'stale-neighbour'].includes(rule) || argv.some(word => unusual.includes(word)),
    ),
    privileged: faults
      .flatMap(fault => fault.seen.map(({ by }) => watchOf(fault, by)))
      .flatMap(({ on, root }) => (root ? on : [])),
  }
}

/** A fault needs a moment until all its consequences have begun, and until its first ones are over. */
const mostRuns = 2
/** One run keeps a processor busy. */
const turns = new Turns(availableParallelism())

export async function playScene(cluster: Cluster, { faults, day }: StatusScene, as: As): Promise<Answered> {
  const extras = extrasOf(faults)
  await setUp(cluster, extras, as)
  await learnCluster(cluster, as)
  const ask = () => turns.run(() => askStatus(cluster, extras, as))
  if (day !== undefined) return liveDay(cluster, day, ask)
  let last: Snapshot | undefined
  let mismatch: string | undefined
  let first: string | undefined
  let runs = 0
  let followed: Followed | undefined
  const fault = join(faults)
  const examine = async () => {
    for (;;) {
      last = await ask()
      mismatch = findMismatch(faults, last)
      if (++runs === mostRuns || mismatch === undefined) break
      first = mismatch
    }
    if (faults.length === 1) followed = await followInLab(cluster, fault, last, ask)
    else await perform(cluster, fault.fix)
  }
  const { problems } = await play(
    cluster,
    { ...fault, fix: [] },
    {
      examine,
      confirmed: new Set(fault.seen.map(({ by }) => by)),
    },
  )
  return { last, runs, problems, mismatch, first, followed }
}

/** Several faults as one. Beside another fault, only the watch that detects a fault reports it as declared. */
function join(faults: readonly Fault[]): Fault {
  const seen = faults.flatMap(each => (faults.length > 1 ? each.seen.slice(0, 1) : each.seen))
  const others = faults.flatMap(each => each.seen.map(({ by }) => [by, []]))
  return {
    title: faults.map(({ title }) => title).join(', and '),
    kind: faults[0]?.kind ?? 'director',
    cause: faults.flatMap(({ cause }) => cause),
    // The watch would correct the entry.
    seen: seen.filter(({ rule }) => rule !== 'stale-neighbour'),
    maySpeak: Object.assign(Object.fromEntries(others), ...faults.map(({ maySpeak }) => maySpeak)),
    fix: faults.toReversed().flatMap(({ fix }) => fix),
    reader: faults[0]?.reader,
    recovers: Math.max(60, ...faults.map(({ recovers = 0 }) => recovers)),
    watch: Object.assign({}, ...faults.map(({ watch }) => watch)),
  }
}

/** Asks whenever the plan waits. It may only name what the day allows, and nothing at the end. */
async function liveDay(cluster: Cluster, day: Day, ask: () => Promise<Snapshot>): Promise<Answered> {
  const problems: string[] = []
  let runs = 0
  const round = async () => {
    const facts = await ask()
    runs++
    const allowed = [...day.transients.map(({ rule }) => rule), ...(day.besides ?? [])]
    const isAllowed = diagnose(facts).causes.every(({ cause }) => allowed.includes(cause.rule))
    if (!isAllowed) problems.push(findMismatch([], facts) ?? '')
  }
  await day.prepare?.(cluster)
  await perform(cluster, clearLogs)
  const wait = async (seconds: number) => void (await Promise.all([round(), pause(seconds)]))
  await day.plan(cluster, { round, wait, problem: text => problems.push(text) })
  const last = await ask()
  await day.restore?.(cluster)
  return { last, runs: runs + 1, problems: [...problems, findMismatch([], last) ?? []].flat() }
}
