import { afterAll, expect, test } from 'vitest'
import { need } from '../support/need.ts'
import type { Cluster } from './cluster.ts'
import { playedKeepalived } from './machine/keepalived.ts'
import { type Outcome, planMatrix, problemsOf, type Task } from './matrix.ts'
import { walk, withRealServer, withService } from './operations.ts'
import { type Done, lanes, makePool } from './pool.ts'
import { provePredictions } from './predictions.ts'

need('lab', 'binaries')('a real cluster', async () => {
  const { tasks } = await planMatrix((await playedKeepalived()).version)
  // A scene that is played again must be visible in the log of CI.
  const pool = makePool(why => process.stdout.write(`${why}\n`))
  const confirmed = new Set<string>()
  afterAll(() => pool[Symbol.asyncDispose]())

  const playing = new Set<Promise<Outcome>>()
  const run = async (task: Task) => {
    const outcome = task.run(pool, { confirmed })
    playing.add(outcome)
    expect(problemsOf(await outcome.finally(() => playing.delete(outcome))).join('\n\n')).toBe('')
  }
  /** An operation ends its cluster. So it keeps its lane until the end: another fault there would need a new boot. */
  const operate = async (work: (cluster: Cluster) => Promise<Done>) => {
    const { problems } = await pool.use(work, false)
    expect(problems.join('\n\n')).toBe('')
    while (playing.size > 0) await Promise.allSettled(playing)
  }
  // The other clusters play so many faults during each operation. Then all lanes end at about the same time.
  const [long, short] = [-6 * lanes, -4 * lanes]

  test.concurrent.each(tasks.slice(0, long))('$kind $name', run)

  // The mistakes run only for the page: the faults above contain the same ones.
  test.concurrent('docs/reference/operations.md, a service is added and removed: each check reports what is declared, and no request fails. Then what-if predicts failovers', async () => {
    // One cluster does both, because a boot is expensive.
    await operate(async cluster => {
      const walked = await walk(cluster, withService)
      return walked.problems.length > 0 ? walked : provePredictions(cluster)
    })
  })

  test.concurrent.each(tasks.slice(long, short))('$kind $name', run)

  test.concurrent('docs/reference/operations.md, a real server is removed and added: each check and what-if report what is declared, and no request fails', async () => {
    await operate(cluster => walk(cluster, withRealServer))
  })

  test.concurrent.each(tasks.slice(short))('$kind $name', run)
})
