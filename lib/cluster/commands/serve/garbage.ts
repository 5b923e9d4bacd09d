import { collectGarbage, stopCountingGarbage } from '@lvs/checks/probe'

/** `lvs-checks serve` collects after its old objects have grown by so many bytes. V8 would wait much longer. */
const slowGrowth = { main: 16_000_000, thread: 8_000_000 }

/** Replaces countGarbage() in `lvs-checks serve`. That process is often above the tight size, so it would collect too often. */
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
    getHeapSpaceStatistics().find(each => each.space_name === 'old_space')?.space_used_size ?? 0
  let least = measure()
  setInterval(() => {
    least = Math.min(least, measure())
    if (measure() < least + bytes) return
    collectGarbage()
    least = measure()
  }, 5_000).unref()
}
