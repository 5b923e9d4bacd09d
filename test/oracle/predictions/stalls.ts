/** Measures when this machine stands still. That has nothing to do with keepalived or with the predictions. */
import { spawn } from 'node:child_process'
import { createInterface } from 'node:readline'
import { lateness } from '../../../lib/host/simulation/vrrp/trial.ts'
import { urgently } from './testbed.ts'

export interface Stall {
  /** Its end, in seconds since 1970. */
  readonly time: number
  readonly seconds: number
}

/** A longer stall can move a result by a good part of an advert interval. A shorter one can only decide a close race. */
export const longStall = 0.1

export function watchStalls(): Disposable & { readonly stalls: readonly Stall[] } {
  const stalls: Stall[] = []
  // It waits for a processor as keepalived does.
  const [program = '', ...words] = [
    ...urgently(20),
    process.execPath,
    `${import.meta.dirname}/ticker.ts`,
    String(lateness / 2),
  ]
  const ticker = spawn(program, words, { stdio: ['ignore', 'pipe', 'inherit'] })
  createInterface({ input: ticker.stdout }).on('line', line => {
    const [time = 0, seconds = 0] = line.split(' ').map(Number)
    stalls.push({ time, seconds })
  })
  return { stalls, [Symbol.dispose]: () => void ticker.kill() }
}
