import { expect, test } from 'vitest'
import { bootNeeds } from '../../support/hosts/systemd.ts'
import { need } from '../../support/need.ts'
import { isFalse, playBoot } from './trial.ts'

need(...bootNeeds)('a host with random setups', () => {
  test('has after a boot what the agent calls restored, and lacks what it calls lost', async () => {
    const results = await playBoot(Number(process.env.TEST_SEED ?? 1))
    expect(results.filter(isFalse)).toEqual([])
    expect(results.map(({ fact }) => fact.effect)).toEqual(expect.arrayContaining(['restored', 'not found']))
  }, 600_000)
})
