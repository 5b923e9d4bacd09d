/** Triggers garbage collection in the long-running `lvs-checks serve`, to keep its memory small. */

import { collectGarbage, stopCountingGarbage } from '@lvs/host/probes'

/** The growth of V8's old space, in bytes, after which `lvs-checks serve` collects garbage. V8 would wait much longer. */
const slowGrowth = { main: 16_000_000, thread: 8_000_000 }

/**
 * Makes the main thread collect garbage by heap growth instead of by countGarbage().
 * `lvs-checks serve` is often above the heap size at which that function collects, so it would collect too often.
 */
export function collectByGrowth(): void {
  stopCountingGarbage()
  watchOldObjects(slowGrowth.main)
}

export function collectInThread(): void {
  watchOldObjects(slowGrowth.thread)
}

function watchOldObjects(bytes: number): void {
  const { getHeapSpaceStatistics } = process.getBuiltinModule('node:v8')
  const measure = () =>
    getHeapSpaceStatistics().find(info => info.space_name === 'old_space')?.space_used_size ?? 0
  let min = measure()
  setInterval(() => {
    min = Math.min(min, measure())
    if (measure() < min + bytes) return
    collectGarbage()
    min = measure()
  }, 5_000).unref()
}
