/**
 * V8 lets 100 MB of garbage pile up, which a hostile server produces within a second. So probes report how much they have left
 * behind. A usual check stays below the first step, and costs nothing.
 */
const step = 2_000_000
/** A full collection takes 10 ms or more. It runs if the process has grown by so many bytes. */
const growth = 2_000_000
/** Above this size, it also runs after so many steps. */
const tight = { bytes: 120_000_000, steps: 10 }

let steps = 0
let uncollected = 0
let largest = 90_000_000
let collect: NodeJS.GCFunction | undefined

/** `lvs-checks serve` collects after its old objects have grown by so many bytes. V8 would wait much longer. */
const slowGrowth = { main: 16_000_000, thread: 8_000_000 }

/** Replaces countGarbage() in `lvs-checks serve`. That process is often above the tight size, so it would collect too often. */
export function collectByGrowth(): void {
  uncollected = Number.NEGATIVE_INFINITY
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

export function countGarbage(bytes: number): void {
  uncollected += bytes
  if (uncollected < step) return
  uncollected = 0
  collect ??= exposeCollector()
  collect({ type: 'minor' })
  const size = process.memoryUsage.rss()
  const isDue = size > tight.bytes && ++steps % tight.steps === 0
  if (size < largest + growth && !isDue) return
  largest = Math.max(largest, size)
  collect()
}

/** For the end of some work that has left tens of megabytes behind. */
export function collectGarbage(): void {
  collect ??= exposeCollector()
  collect()
}

function exposeCollector(): NodeJS.GCFunction {
  process.getBuiltinModule('node:v8').setFlagsFromString('--expose-gc')
  return process.getBuiltinModule('node:vm').runInNewContext('gc')
}

/** Frees a part that a socket has read. Parts that had to wait would stay until a full collection. */
export function release({ buffer, length }: Buffer): void {
  if (length > 4096 && buffer instanceof ArrayBuffer && length === buffer.byteLength) buffer.transfer(0)
}
