import { expect, test } from 'vitest'
import { explainAll } from '../../cluster/diagnose.ts'
import { need } from '../../support/need.ts'
import { takeTurn } from '../../support/sweep.ts'
import { type Listed, loadScenarios } from '../runner/catalog.ts'
import { hasFault, play } from '../runner/play.ts'
import { readSnapshot } from '../runner/recorded.ts'
import { openSnapshot } from '../runner/snapshot-files.ts'
import { makeTestPool } from '../runner/tests.ts'

function beginsWithFix({ name }: Listed): boolean {
  return explainAll(openSnapshot(readSnapshot(name)))[0]?.steps[0]?.kind === 'fix'
}

// The other live tests of lvs/ do not ask `status`. Those of shapes/ and pairs/ follow its first step themselves.
const scenarios: Listed[] = (await loadScenarios('lvs')).filter(each => hasFault(each) && beginsWithFix(each))

need('lab', 'binaries')('the first printed fix alone brings the clients back', () => {
  const pool = makeTestPool()
  for (const scenario of takeTurn(scenarios, 3))
    test(scenario.name, { timeout: 1_800_000 }, async () => {
      const { outcome, note } = (await play(pool, scenario, { only: 'status' })).recording.followed ?? {}
      expect(`${outcome}: ${note}`).toMatch(/^(?:fixed|in words)/)
    })
})
