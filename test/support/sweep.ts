import { expect } from 'vitest'

/**
 * Chooses between the short path of `npm test` and the whole sweep. A file of another tier, such as NAME.slow.test.ts,
 * runs the whole sweep by importing NAME.test.ts.
 */
export function bySweep<Value>(short: Value, whole: Value): Value {
  return /\.(?:system|slow)\.test\.ts$/.test(expect.getState().testPath ?? '') ? whole : short
}

/** The same for a system test: NAME.slow.test.ts imports NAME.system.test.ts, and does what the gate has no time for. */
export function byTier<Value>(system: Value, slow: Value): Value {
  return expect.getState().testPath?.endsWith('.slow.test.ts') ? slow : system
}
