import { waitAtMost } from '../../probe/pause.ts'

const lanes = 12
/** Milliseconds. A check that takes longer only waits for the network, and must not hold up the others. */
const patience = 100

/** Works on all items, but begins only a few at a time. The results are in the order of the items. */
export async function runInTurns<Item, Result>(
  items: readonly Item[],
  work: (item: Item) => Promise<Result>,
): Promise<Result[]> {
  const results: Promise<Result>[] = []
  const queue = items.values()
  const lane = async () => {
    for (const item of queue) {
      const result = work(item)
      results.push(result)
      await waitAtMost(patience, result)
    }
  }
  await Promise.all(items.slice(0, lanes).map(lane))
  return Promise.all(results)
}
