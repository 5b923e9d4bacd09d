/**
 * Saves kernel counters from one run to the next, to find those that are rising.
 * Several checks read them, so a rise stays in the file for a while.
 */

import type { Deadline } from '@lvs/plugin'
import { sumBy } from 'es-toolkit/math'
import type { Probes } from '#probes/probes.ts'
import { openStored } from '#state/stored-file.ts'
import { storedFiles } from '#state/stored-files.ts'
import { readUptime } from '#system/probe/processes.ts'

/** A rise or a time bucket is current if it has ended within so many seconds. What the run a minute ago has seen is not. */
export const presentSeconds: number = 55

/** The rise of a counter: `by` within the last `seconds`. */
export interface CounterRise {
  readonly by: number
  readonly seconds: number
  /** Seconds since a run has last seen it rise. */
  readonly ago?: number
  /** Seconds for which the counter has provably risen. One short burst has 0. */
  readonly lasted?: number
}

/** The state file for a set of counters. Callers with different counters need different files. */
interface CounterFile {
  readonly name: string
  /** Milliseconds for which a rise counts. */
  readonly keptMs: number
}

/** A rise between two times, in milliseconds since the epoch. */
type Step = readonly [by: number, from: number, until: number]
type Stored = readonly [name: string, value: number, steps: readonly Step[]]

/** The default file. A rise counts as long as errors in the log do by default. */
const ofKernel: CounterFile = { name: 'counters', keptMs: 900_000 }
const maxSteps = 100

/** Returns the counters that have risen within `keptMs`. The first run finds none, and neither does the first after a reboot. */
export async function findRises(
  read: () => Promise<ReadonlyMap<string, number>>,
  probes: Probes,
  deadline: Deadline,
  { name: prefix, keptMs }: CounterFile = ofKernel,
): Promise<Map<string, CounterRise>> {
  // Each network namespace has its own counters.
  const namespace = await probes.describeFile('/proc/self/ns/net')
  if (!namespace.ok) return new Map()
  const file = openStored<readonly Stored[]>(
    storedFiles.counters,
    `${prefix}-${namespace.value.inode}`,
    probes,
  )
  const counters: ReadonlyMap<string, number> = await read()
  const earlier: readonly Stored[] = (await file.load()) ?? []
  const now: number = deadline.today()
  const { savedAt = now } = file
  const before = new Map(file.isFresh(savedAt, now) ? earlier.map(each => [each[0], each]) : [])
  const isRecent = ([, , until]: Step): boolean => file.isFresh(until, now) && now - until <= keptMs
  let next = [...counters].map(([name, value]): Stored => {
    const [, last = value, steps = []] = before.get(name) ?? []
    const all: readonly Step[] = value > last ? [...steps, [value - last, savedAt, now]] : steps
    return [name, value, all.filter(isRecent).slice(-maxSteps)]
  })
  if (next.some(([, , steps]) => steps.length > 0)) {
    const uptime = await readUptime(probes)
    const boot: number = uptime.ok ? now - uptime.value * 1000 : now
    next = next.map(([name, value, steps]) => [name, value, steps.filter(([, from]) => from > boot)])
  }
  await file.save(next)
  return new Map(
    next.flatMap(([name, , steps]): [string, CounterRise][] => {
      const by: number = sumBy(steps, ([each]) => each)
      const [first, last] = [steps[0], steps.at(-1)]
      if (first === undefined || last === undefined) return []
      const measure = (from: number, until: number): number => Math.max(0, Math.ceil((until - from) / 1000))
      return [
        [
          name,
          {
            by,
            seconds: measure(first[1], now),
            ago: measure(last[2], now),
            lasted: measure(first[2], last[1]),
          },
        ],
      ]
    }),
  )
}

/** False if an earlier run proves that this counter has not risen lately. A check then need not watch it. */
export async function mayBeRising(
  name: string,
  errors: number,
  probes: Probes,
  deadline: Deadline,
): Promise<boolean> {
  // The clock is saved as a second counter. It always rises, so its rise shows that there was an earlier run.
  const counters = new Map(Object.entries({ errors, clock: deadline.today() }))
  const rises = await findRises(async () => counters, probes, deadline, { name, keptMs: 60_000 })
  return !rises.has('clock') || rises.has('errors')
}
