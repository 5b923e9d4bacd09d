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

/** Switches countGarbage() off, for a process that has its own rule for collecting. */
export function stopCountingGarbage(): void {
  uncollected = Number.NEGATIVE_INFINITY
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
