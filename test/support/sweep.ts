import { expect } from 'vitest'

/** True in `npm test` without further words. The system tier runs each test file that uses this, or `takeSample`, with all its cases. */
export const isSampling: boolean = process.env.TEST_SAMPLE === '1'

/** Returns one of every `step` cases in `npm test`, and at least one. TEST_SEED chooses them. Other runs get all cases. */
export function takeSample<Case>(cases: readonly Case[], step: number): Case[] {
  const offset: number = Number(process.env.TEST_SEED ?? 1) % Math.min(step, cases.length)
  return cases.filter((_, at) => !isSampling || at % step === offset)
}

/**
 * Chooses between the short sweep of the gate and the whole sweep. A file of another tier, such as NAME.slow.test.ts,
 * runs the whole sweep by importing NAME.test.ts.
 */
export function bySweep<Value>(short: Value, whole: Value): Value {
  return /\.(?:system|slow)\.test\.ts$/.test(expect.getState().testPath ?? '') ? whole : short
}

/** The same for a system test: NAME.slow.test.ts imports NAME.system.test.ts, and does what the gate has no time for. */
export function byTier<Value>(system: Value, slow: Value): Value {
  return expect.getState().testPath?.endsWith('.slow.test.ts') ? slow : system
}

/**
 * With LAB_SEED, returns at most `count` cases, and other ones for the next seed. Without it, returns all.
 * It is for cases that take minutes, such as live scenarios.
 * The gate counts its commits for that seed.
 */
export function takeTurn<Case>(cases: readonly Case[], count: number): Case[] {
  const { LAB_SEED } = process.env
  const turns: number = LAB_SEED === undefined ? 1 : Math.ceil(cases.length / count)
  return cases.filter((_, at) => at % turns === Number(LAB_SEED ?? 0) % turns)
}
