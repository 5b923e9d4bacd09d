import { type Deadline, remaining } from '@lvs/plugin'
import { waitAtMost } from './pause.ts'
import { Turns } from './turns.ts'

const atOnce = 12
/** Milliseconds. A check that takes longer only waits for the network, and must not hold up the others. */
const patience = 100
/** The same if this process has nothing else to do. */
const idlePatience = 20

/** Works on all items, but begins only a few at a time. The results are in the order of the items. */
export async function runInTurns<Item, Result>(
  items: readonly Item[],
  work: (item: Item) => Promise<Result>,
): Promise<Result[]> {
  const results: Promise<Result>[] = []
  const turns = new Turns(atOnce)
  const begin = (item: Item) => {
    const result = work(item)
    results.push(result)
    return waitUntilIdle(idlePatience, waitAtMost(patience, result))
  }
  await Promise.all(items.map(item => turns.run(() => begin(item))))
  return Promise.all(results)
}

/**
 * Waits for some work, until this process has had nothing to do for so many milliseconds. On a busy host that takes longer, but
 * at most a third of the remaining time. Returns whether the work has ended.
 */
export async function waitUntilIdle(
  ms: number,
  work: Promise<unknown>,
  deadline?: Deadline,
): Promise<boolean> {
  const idle = () => performance.eventLoopUtilization().idle
  const enough = idle() + ms
  const spared = deadline === undefined ? 0 : (remaining(deadline) * 2) / 3
  for (;;) {
    const left = Math.min(enough - idle(), deadline === undefined ? ms : remaining(deadline) - spared)
    if (left < 1) return false
    if (
      await waitAtMost(
        left,
        work.then(() => true),
      )
    )
      return true
  }
}
