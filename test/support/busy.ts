/** Blocks this process for so many milliseconds, as a check does that computes. */
export function keepBusy(ms: number): void {
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ms)
}
