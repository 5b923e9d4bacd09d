import { keepDistinct } from './assess.ts'
import { type Prediction, sortConcerns } from './prediction.ts'

/** Adds what else happens in the same event, such as the loss of a director that is a real server too. */
export function combine(main: Prediction, others: readonly Prediction[]): Prediction {
  if (others.length === 0) return main
  const all = [main, ...others]
  return {
    ...main,
    outcome: all.map(({ outcome }) => outcome).join('; '),
    concerns: sortConcerns(keepDistinct(all.flatMap(({ concerns }) => concerns))),
    services: all.flatMap(({ services }) => services),
    broken: all.some(({ broken }) => broken === undefined)
      ? undefined
      : all.reduce((sum, { broken = 0 }) => sum + broken, 0),
    notes: keepDistinct(all.flatMap(({ notes = [] }) => notes)),
    unseen: keepDistinct(all.flatMap(({ unseen }) => unseen)),
  }
}
