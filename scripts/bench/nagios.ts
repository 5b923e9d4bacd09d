import { readFileSync } from 'node:fs'
import { setTimeout as sleep } from 'node:timers/promises'
import { startBusyNagios } from '../../test/integration/monitoring-systems/busy-nagios.ts'
import { startServe } from '../../test/integration/monitoring-systems/serve.ts'
import type { Comparison } from './commands.ts'
import type { BenchCommand } from './launch.ts'

export const services = 3_000

/** One kind of check, run in one way by a real Nagios. */
export interface ServeMeasurement {
  readonly title: string
  /** `serve`, `executable`, or the name of another plugin. */
  readonly way: string
  /** Seconds between two checks of a service. */
  readonly interval: number
  readonly perSecond: number
  /** Milliseconds for each check: of the workers with their programs, and of Nagios itself. */
  readonly cpuMs: number
  readonly nagiosMs: number
}

/** Seconds between two checks of a service. Two processors manage only so many processes. */
const intervals: Readonly<Record<string, number>> = { TCP: 10, HTTP: 10, 'ping, 1 packet': 60 }
const executableInterval = 300
const usualInterval = 60

/**
 * Runs each kind of check by the first of its peers, by `serve`, and by our executable.
 * @param isShort only the first two, at the shortest interval
 */
export async function measureUnderNagios(
  checks: readonly Comparison[],
  isShort = false,
): Promise<ServeMeasurement[]> {
  const rows: ServeMeasurement[] = []
  for (const { ours, peers } of checks) {
    const { title } = ours
    const interval = intervals[title]
    if (interval === undefined) continue
    for (const each of new Set(isShort ? [interval] : [interval, usualInterval])) {
      for (const peer of peers.slice(0, 1))
        rows.push({ title, way: peer.title, ...(await measure(peer, each)) })
      rows.push({ title, way: 'serve', ...(await measure(ours, each, true)) })
    }
    if (!isShort) rows.push({ title, way: 'executable', ...(await measure(ours, executableInterval)) })
  }
  return rows
}

async function measure({ words }: BenchCommand, interval: number, isServed = false) {
  // Each service has its own command line, as in a real site.
  const commands = Array.from({ length: services }, (_, at) => `${words.join(' ')} -t ${10 + at}`)
  await using nagios = await startBusyNagios({ commands, interval })
  await using serve = isServed ? await startServe({ nagios }) : undefined
  const workers = [...listChildren(nagios.pid()), ...(serve === undefined ? [] : [serve.pid()])]
  const look = () => ({
    workers: workers.reduce((sum, pid) => sum + readCpuMs(pid), 0),
    own: readCpuMs(nagios.pid()),
  })
  // V8 optimises the code during the first 25,000 checks. At the usual interval, that would take too long.
  await sleep(!isServed ? 3_000 : interval < usualInterval ? 100_000 : 60_000)
  const seconds = 20
  nagios.takeResults()
  const before = look()
  await sleep(seconds * 1000)
  const after = look()
  const results = nagios.takeResults()
  const failed = results.find(({ state }) => state !== 0)
  if (failed !== undefined) throw new Error(`${words.join(' ')}: ${failed.output}`)
  return {
    interval,
    perSecond: results.length / seconds,
    cpuMs: (after.workers - before.workers) / results.length,
    nagiosMs: (after.own - before.own) / results.length,
  }
}

function listChildren(pid: number): number[] {
  return readFileSync(`/proc/${pid}/task/${pid}/children`, 'latin1').trim().split(' ').map(Number)
}

/** User and system time of a process and of its children that have ended. The kernel counts in hundredths of a second. */
function readCpuMs(pid: number): number {
  const fields = readFileSync(`/proc/${pid}/stat`, 'latin1').split(') ')[1]?.split(' ') ?? []
  return fields.slice(11, 15).reduce((sum, ticks) => sum + 10 * Number(ticks), 0)
}
