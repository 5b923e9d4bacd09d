// The laws hold for each recording, and for seeded changes of it. TEST_SEED=N tries other samples and changes.
// This repeats a violation: LAW=3 RECORDING=lvs/ npm run test:slow -- cluster/laws

import fc from 'fast-check'
import { beforeAll, expect, test } from 'vitest'
import { bySweep } from '../../support/sweep.ts'
import { lostSources } from './1-lost-sources.ts'
import { independentFaults } from './2-independent-faults.ts'
import { ownEvidence } from './3-own-evidence.ts'
import { brokenParts } from './4-broken-parts.ts'
import { order } from './5-order.ts'
import { worseTraffic } from './6-worse-traffic.ts'
import { wording } from './7-wording.ts'
import { knownRisks } from './8-known-risks.ts'
import { noRepair } from './9-no-repair.ts'
import { describeViolations, type Law, type Result, tryLaws } from './support/law.ts'

const { LAW, RECORDING } = process.env
const laws: Law[] = [
  lostSources,
  independentFaults,
  ownEvidence,
  brokenParts,
  order,
  worseTraffic,
  wording,
  knownRisks,
  noRepair,
].filter(({ title }) => title.startsWith(LAW ?? ''))
const isSample: boolean = bySweep(RECORDING === undefined, false)
let results: Result[] = []

// The laws share one run, so that each recording is opened and judged only once.
beforeAll(async () => {
  results = await tryLaws(laws, { seed: fc.readConfigureGlobal().seed ?? 1, isSample, prefix: RECORDING })
}, 3_600_000)

test.each(laws.map(law => [law.title, law] as const))('law %s', (_, law) => {
  const own: Result[] = results.filter(each => each.law === law)
  const violations: string = describeViolations(own)
  if (violations !== '') expect.fail(violations)
  expect(own.length, 'trials').toBeGreaterThan(0)
  // A part of the recordings may lack a kind of trial.
  if (RECORDING !== undefined || (!isSample && process.env.LAB_SEED !== undefined)) return
  for (const [kind, [inSample, inAll]] of Object.entries(law.minTrials)) {
    const { length } = own.filter(each => each.kind.startsWith(kind))
    expect.soft(length, `trials of "${kind}"`).toBeGreaterThanOrEqual(isSample ? inSample : inAll)
  }
})
