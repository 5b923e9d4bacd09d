/** `node ticker.ts SECONDS` prints each moment at which it has woken up more than so many seconds too late, and by how much. */
import { writeSync } from 'node:fs'

const limit = Number(process.argv[2])
const pause = limit / 2
const sleeper = new Int32Array(new SharedArrayBuffer(4))
const parent = process.ppid

for (let last = performance.now(); process.ppid === parent; ) {
  Atomics.wait(sleeper, 0, 0, pause * 1000)
  const now = performance.now()
  const late = (now - last) / 1000 - pause
  if (late > limit) writeSync(1, `${Date.now() / 1000} ${late}\n`)
  last = now
}
