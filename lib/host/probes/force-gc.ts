/**
 * Forces garbage collections to limit the memory of a check.
 * V8 lets 100 MB of garbage pile up, which a hostile server produces within a second.
 * So probes report how much garbage they have left.
 */

/** Bytes of reported garbage between two minor collections. A usual check stays below the first step, and costs nothing. */
const step = 2_000_000
/** A full collection runs if the process has grown by this many bytes. It takes 10 ms or more. */
const growth = 2_000_000
/** Above `bytes` of resident memory, a full collection also runs after every `steps` minor ones. */
const tight = { bytes: 120_000_000, steps: 10 }

let steps = 0
let uncollected = 0
/** The largest resident size at a full collection so far. Below the initial value, no full collection runs. */
let largest = 90_000_000
let collect: NodeJS.GCFunction | undefined

/** Switches countGarbage() off, for a process that has its own rule for collecting. */
export function stopCountingGarbage(): void {
  uncollected = -Infinity
}

/** Reports the estimated bytes of garbage that a probe has left, and runs a collection if one is due. */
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

/** Runs a full collection. Call it after work that has left tens of megabytes of garbage. */
export function collectGarbage(): void {
  collect ??= exposeCollector()
  collect()
}

/** Returns the collector of V8. It resets the flag, because V8 would reject each later code cache, also that of a new thread. */
function exposeCollector(): NodeJS.GCFunction {
  const { setFlagsFromString } = process.getBuiltinModule('node:v8')
  setFlagsFromString('--expose-gc')
  const { gc } = process.getBuiltinModule('node:vm').runInNewContext('this')
  setFlagsFromString('--no-expose-gc')
  // All threads share the flag, so another one may just have reset it.
  return gc ?? exposeCollector()
}

/** Frees a buffer that a socket has read. Buffers that had to wait would otherwise stay until a full collection. */
export function releaseBuffer({ buffer, length }: Buffer): void {
  if (length > 4096 && buffer instanceof ArrayBuffer && length === buffer.byteLength) buffer.transfer(0)
}
