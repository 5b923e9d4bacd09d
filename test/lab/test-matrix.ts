import { afterAll, expect, test } from 'vitest'
import { need } from '../support/need.ts'
import type { Cluster } from './cluster.ts'
import { playedKeepalived } from './machine/keepalived.ts'
import { planMatrix, problemsOf } from './matrix.ts'
import { type Done, lanes, makePool } from './pool.ts'

/** Work that ends its cluster, by its title. */
type Operations = Readonly<Record<string, (cluster: Cluster) => Promise<Done>>>

/** Defines a test for each operation, and for each chosen fault and quiet day. */
export function testMatrix(isChosen: (name: string) => boolean, operations: Operations): void {
  need('lab', 'binaries')('a real cluster', async () => {
    const { tasks } = await planMatrix((await playedKeepalived()).version)
    const pool = makePool({ repeatsAfterStall: true })
    const confirmed = new Set<string>()
    afterAll(() => pool[Symbol.asyncDispose]())

    const chosen = tasks.filter(({ name }) => isChosen(name))
    const testAll = (some: typeof tasks) =>
      test.concurrent.each(some)('$kind $name', async task => {
        expect(problemsOf(await task.run(pool, { confirmed })).join('\n\n')).toBe('')
      })

    // The operations take longest, so they start early. The boots of the other guests would disturb their time limits.
    testAll(chosen.slice(0, lanes))
    test.concurrent.for(Object.entries(operations))('%s', async ([title, work]) => {
      const { problems } = await pool.use(title, work, false)
      expect(problems.join('\n\n')).toBe('')
    })
    testAll(chosen.slice(lanes))
  })
}
