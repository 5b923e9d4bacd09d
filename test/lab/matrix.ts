import { isNewer } from '../../lib/parsers/keepalived/version.ts'
import { type Lived, live } from './day.ts'
import type { Fault } from './fault.ts'
import { type Played, type PlayOptions, play } from './play.ts'
import { lanes, type Pool } from './pool.ts'
import { dayNames, faultNames, loadDay, loadFault } from './registry.ts'

/** The result of one file in faults/ or quiet/. */
export type Outcome =
  | { readonly kind: 'fault'; readonly name: string; readonly played: Played }
  | { readonly kind: 'day'; readonly name: string; readonly lived: Lived }

/** One file in faults/ or quiet/. */
export interface Task {
  readonly kind: Outcome['kind']
  readonly name: string
  run(pool: Pool, options?: PlayOptions): Promise<Outcome>
}

/** What a version of keepalived can play. */
export interface Matrix {
  readonly tasks: readonly Task[]
  /** Faults that need a newer version. */
  readonly impossible: readonly Fault[]
}

/**
 * All faults and quiet days. The days take longest, so they do not come last. They do not come first either: the boots of other
 * guests would disturb their time limits.
 */
export async function planMatrix(version: string): Promise<Matrix> {
  const all = await Promise.all(
    faultNames.map(async name => ({ name, fault: await loadFault(name, version) })),
  )
  const [impossible = [], possible = []] = [true, false].map(is =>
    all.filter(({ fault }) => isNewer(fault.since, version) === is),
  )
  const faults = possible.map(({ name, fault }) => faultTask(name, fault))
  const warmUp = 2 * lanes
  return {
    tasks: [...faults.slice(0, warmUp), ...dayNames.map(dayTask), ...faults.slice(warmUp)],
    impossible: impossible.map(({ fault }) => fault),
  }
}

/** All differences from the declaration. */
export function problemsOf(outcome: Outcome): readonly string[] {
  return outcome.kind === 'fault' ? outcome.played.problems : outcome.lived.problems
}

function faultTask(name: string, fault: Fault): Task {
  return {
    kind: 'fault',
    name,
    run: async (pool, options) => {
      const played = await pool.use(name, cluster => play(cluster, fault, options))
      return { kind: 'fault', name, played }
    },
  }
}

function dayTask(name: string): Task {
  return {
    kind: 'day',
    name,
    run: async pool => {
      const day = await loadDay(name)
      const lived = await pool.use(name, cluster => live(cluster, day))
      return { kind: 'day', name, lived }
    },
  }
}

/** Runs tasks, `lanes` of them at the same time, and reports each at its end. */
export async function runAll(
  chosen: readonly Task[],
  pool: Pool,
  lanes: number,
  tell: (task: Task, outcome: Outcome | Error) => void,
  options?: PlayOptions,
): Promise<Outcome[]> {
  const queue = [...chosen]
  const outcomes: Outcome[] = []
  const lane = async () => {
    for (let task = queue.shift(); task !== undefined; task = queue.shift()) {
      try {
        const outcome = await task.run(pool, options)
        outcomes.push(outcome)
        tell(task, outcome)
      } catch (error) {
        tell(task, error instanceof Error ? error : new Error(String(error)))
      }
    }
  }
  await Promise.all(Array.from({ length: lanes }, lane))
  return outcomes
}
