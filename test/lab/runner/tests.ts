/** Turns scenarios into tests. */

import { posix } from 'node:path'
import { fileURLToPath } from 'node:url'
import { afterAll, describe, expect, test } from 'vitest'
import { need } from '../../support/need.ts'
import { isSampling, takeSample } from '../../support/sweep.ts'
import { replay } from './answers.ts'
import type { Listed } from './catalog.ts'
import { listProblems } from './judge/judge.ts'
import { play } from './play.ts'
import { Pool } from './pool.ts'
import { listRecordings, readRecording, scenarioRoot } from './recordings.ts'
import type { Playing } from './topology.ts'
import { renderFolder } from './transcript.ts'

/** Judges the recordings with today's code. It asks no host. */
export function testRecordings(all: readonly Listed[]): void {
  const folders = [...Map.groupBy(all, ({ name }) => posix.dirname(name))]
  describe.each(takeSample(folders, 4))('%s', (folder, scenarios) => {
    test('each scenario has one name, and a recording: npm run lab -- --record NAME', () => {
      expect(listRecordings(folder).toSorted()).toEqual(scenarios.map(({ name }) => name).toSorted())
    })

    test.each(takeSample(scenarios, 4).map(each => [posix.basename(each.name), each] as const))(
      '%s',
      async (_, scenario) => {
        const problems: string[] = await listProblems(scenario, await replay(readRecording(scenario.name)))
        expect(problems.join('\n')).toBe('')
      },
    )

    // output.txt needs all scenarios of its folder.
    if (isSampling || scenarios[0]?.topology.questions === undefined) return
    test('output.txt has the sentences of today: read their change, and accept it with vitest -u', async () => {
      const file: string = fileURLToPath(new URL(`${folder}/output.txt`, scenarioRoot))
      await expect(await renderFolder(scenarios)).toMatchFileSnapshot(file)
    })
  })
}

/** A pool that ends with the tests of its file. */
export function makeTestPool(): Pool {
  const pool = new Pool()
  afterAll(() => pool[Symbol.asyncDispose]())
  return pool
}

/** Plays scenarios on real hosts. */
export function testLive(scenarios: readonly Listed[], playing: Playing = {}): void {
  need(...new Set(scenarios.flatMap(({ topology }) => topology.needs)))('on real hosts', () => {
    playAsTests(makeTestPool(), scenarios, playing)
  })
}

export function playAsTests(pool: Pool, scenarios: readonly Listed[], playing: Playing): void {
  for (const scenario of scenarios)
    test.concurrent(scenario.name, { timeout: 3_600_000 }, async () => {
      expect((await play(pool, scenario, playing)).problems.join('\n\n')).toBe('')
    })
}
