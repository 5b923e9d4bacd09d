import { expect, test } from 'vitest'
import { need } from '../../support/need.ts'
import { takeTurn } from '../../support/sweep.ts'
import { chooseScenarios, type Listed, loadScenarios } from '../runner/catalog.ts'
import { makeTestPool } from '../runner/tests.ts'
import { chosen } from './chosen.ts'
import { listKinds } from './kinds.ts'
import { listTriedKinds, playTrial } from './try.ts'

const scenarios: Listed[] = chooseScenarios(await loadScenarios('.'), chosen)

need(...new Set(scenarios.flatMap(({ topology }) => topology.needs)))(
  'the printed fix works, also after a failover',
  () => {
    const pool = makeTestPool()
    for (const scenario of takeTurn(scenarios, 2))
      test(scenario.name, { timeout: 1_800_000 }, async () => {
        const { outcome, note, commands = [] } = (await playTrial(pool, scenario)).recording.followed ?? {}
        expect(`${outcome}: ${note}`).toMatch(/^fixed(?: by hand)?: survives a failover/)
        expect(commands.flatMap(listKinds)).toEqual(expect.arrayContaining(await listTriedKinds(scenario)))
      })
  },
)
