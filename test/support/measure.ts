import type { Run } from './binary.ts'
import type { Host } from './hosts/host.ts'

export interface Measured extends Run {
  readonly seconds: number
  /** With its child processes. */
  readonly cpuSeconds: number
  readonly megabytes: number
}

/** Runs a program on a host, under GNU time. */
export async function measure(host: Host, words: readonly string[]): Promise<Measured> {
  const run = await host.run(['time', '-q', '-f', '%e %U %S %M', ...words], { seconds: 120 })
  const figures: string = run.stderr.trim().split('\n').at(-1) ?? ''
  const [seconds = Number.NaN, user = 0, system = 0, kilobytes = 0] = figures.split(' ').map(Number)
  return { ...run, seconds, cpuSeconds: user + system, megabytes: kilobytes / 1024 }
}
