/** Chooses the trials of a seed. */
import { globSync } from 'node:fs'
import { dirname } from 'node:path'
import { makeRandom, type Random } from '../../oracle/predictions/random.ts'
import { scenarioRoot } from '../runner/recordings.ts'
import { loadShape, type Shape } from '../topologies/shape/shape.ts'
import type { Event } from './events.ts'
import { listEvents, type Trial } from './scenario.ts'

export interface Drawn extends Trial {
  /** Only the running host shows which weaknesses it can have. */
  readonly weakened?: { readonly host: string; readonly random: Random }
}

type Fits = (title: string, event: Event) => boolean

const isFailure: Fits = title => /(?:dies|fails)$/.test(title)
export const forgetsStep = (title: string): boolean => title.includes('but forget')

const groups: Readonly<Record<string, Fits>> = {
  failure: isFailure,
  operation: (title, event) => !isFailure(title, event) && !forgetsStep(title),
  'forgotten step': forgetsStep,
  'weak standby': (title, { reliesOn }) => reliesOn !== undefined && !/^(?:web|app)/.test(title),
  'weak director': (_, { reliesOn }) => reliesOn !== undefined,
}

/** The groups take turns, so that each seed has the same mix. */
export async function drawTrials(seed: number, count: number): Promise<Drawn[]> {
  const files: string[] = globSync('*/scenarios.ts', { cwd: new URL('shapes/', scenarioRoot) }).toSorted()
  const shapes: Shape[] = await Promise.all(files.map(file => loadShape(dirname(file))))
  const all = shapes.flatMap(shape =>
    Object.entries(listEvents(shape)).map(([title, event]) => ({ shape, title, event })),
  )
  const random: Random = makeRandom(seed)
  // Each operation has its turn before one repeats.
  const played = new Set<string>()
  const drawRound = (): Drawn[] =>
    Object.entries(groups).map(([group, fits]) => {
      const fitting = all.filter(each => fits(each.title, each.event))
      const fresh = fitting.filter(({ title }) => !played.has(group + title))
      const { shape, title, event } = random.pick(fresh.length > 0 ? fresh : fitting)
      if (group === 'operation' || group === 'forgotten step') played.add(group + title)
      const weakened = { host: event.reliesOn ?? '', random: makeRandom(random.below(2 ** 31)) }
      return {
        shape,
        event: title,
        isHolding: random.chance(0.4),
        way: random.chance(0.1) ? 'nrpe' : 'ssh',
        ...(group.startsWith('weak') && { weakened }),
      }
    })
  const trials: Drawn[] = []
  while (trials.length < count) trials.push(...drawRound())
  return trials.slice(0, count)
}
