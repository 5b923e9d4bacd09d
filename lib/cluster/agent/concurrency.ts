import { Semaphore, waitAtMost, waitUntilIdle } from '@lvs/host/probes'

const atOnce = 12

/**
 * Milliseconds after which an item frees its turn for the next one, although it has not ended.
 * A check that takes longer only waits for the network, and must not hold up the others.
 */
const maxTurnMs = 100

/** Like `maxTurnMs`, for when this process has nothing else to do. */
const maxIdleTurnMs = 20

/** Works on all items, but begins only a few at a time. The results are in the order of the items. */
export async function runInTurns<Item, Result>(
  items: readonly Item[],
  work: (item: Item) => Promise<Result>,
): Promise<Result[]> {
  const results: Promise<Result>[] = []
  const turns = new Semaphore(atOnce)
  const begin = (item: Item) => {
    const result = work(item)
    results.push(result)
    return waitUntilIdle(maxIdleTurnMs, waitAtMost(maxTurnMs, result))
  }
  await Promise.all(items.map(item => turns.run(() => begin(item))))
  return Promise.all(results)
}
