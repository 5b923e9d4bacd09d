import { afterAll, expect, test } from 'vitest'
import { need } from '../support/need.ts'
import { playedKeepalived } from './machine/keepalived.ts'
import { planMatrix, problemsOf, type Task } from './matrix.ts'
import { walk, withRealServer, withService } from './operations.ts'
import { lanes, makePool } from './pool.ts'
import { provePredictions } from './predictions.ts'

need('lab', 'binaries')('a real cluster', async () => {
  const { tasks } = await planMatrix((await playedKeepalived()).version)
  // A scene that is played again must be visible in the log of CI.
  const pool = makePool(why => process.stdout.write(`${why}\n`))
  const confirmed = new Set<string>()
  afterAll(() => pool[Symbol.asyncDispose]())

  const run = async (task: Task) => {
    expect(problemsOf(await task.run(pool, { confirmed })).join('\n\n')).toBe('')
  }
  // Each operation ends its cluster. The other clusters play the last faults meanwhile: more faults would need a new boot.
  const last = -3 * lanes

  test.concurrent.each(tasks.slice(0, last))('$kind $name', run)

  // The mistakes run only for the page: the faults above contain the same ones.
  test.concurrent('docs/operations.md, a service is added and removed: each check reports what is declared, and no request fails. Then what-if predicts failovers', async () => {
    // One cluster does both, because a boot is expensive.
    const { problems } = await pool.use(async cluster => {
      const walked = await walk(cluster, withService)
      return walked.problems.length > 0 ? walked : provePredictions(cluster)
    }, false)
    expect(problems.join('\n\n')).toBe('')
  })
  test.concurrent('docs/operations.md, a real server is removed and added: each check and what-if report what is declared, and no request fails', async () => {
    const { problems } = await pool.use(cluster => walk(cluster, withRealServer), false)
    expect(problems.join('\n\n')).toBe('')
  })

  test.concurrent.each(tasks.slice(last))('$kind $name', run)
})
