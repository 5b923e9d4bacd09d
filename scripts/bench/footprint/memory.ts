import { setTimeout as sleep } from 'node:timers/promises'
import type { BootedHost } from '../../../test/support/hosts/systemd.ts'

/** No divisor of a minute, so that the samples meet each part of a check. */
const pauseMs: number = 700

/** Waits so many milliseconds, and returns the mean memory of each host, in MB. */
export async function sampleMemory(
  hosts: readonly BootedHost[],
  ms: number,
): Promise<Map<BootedHost, number>> {
  const end: number = performance.now() + ms
  const sums = new Map<BootedHost, number>()
  let samples: number = 0
  for (; performance.now() < end; samples++) {
    for (const host of hosts) sums.set(host, (sums.get(host) ?? 0) + host.readMemoryBytes())
    await sleep(Math.min(pauseMs, Math.max(0, end - performance.now())))
  }
  return new Map([...sums].map(([host, bytes]) => [host, bytes / samples / 1e6]))
}
