import type { BootedHost } from '../../../test/support/hosts/systemd.ts'
import type { System } from '../../../test/support/systems.ts'
import { until } from '../../../test/support/until.ts'

/** Nagios or Icinga 2, as Debian installs it, but without its sample services. */
export interface MonitoringSystem {
  readonly debian: System
  /** The word for `lvs-checks objects`. */
  readonly format: string
  readonly objectFolder: string
  install(monitor: BootedHost): Promise<void>
  /** Reads the objects, but runs no check yet. */
  prepare?(monitor: BootedHost): Promise<void>
  startChecks(monitor: BootedHost): Promise<void>
  readResults(monitor: BootedHost): Promise<MonitoringResult[]>
}

/** The last result of a host or a service. Its times are seconds since 1970. */
export interface MonitoringResult {
  readonly name: string
  readonly state: number
  readonly output: string
  readonly lastCheck: number
  readonly lastChange: number
  readonly intervalMinutes: number
}

export async function startServe(monitor: BootedHost): Promise<void> {
  await monitor.shell('systemctl enable --now lvs-checks@nagios')
  const isWorking = async () => /\[OK\] (Nagios at|Icinga 2 has)/.exec(await askServe(monitor)) ?? undefined
  await until('serve to find the monitoring system', isWorking, 120)
}

export function askServe(monitor: BootedHost): Promise<string> {
  return monitor.shell('lvs-checks serve --status || true')
}

/** The status file of Nagios may be ten seconds old, and a check needs some seconds. */
const graceSeconds: number = 25

/**
 * Why a window was not a steady state with green services. A check that fails or does not run has another cost.
 * @param results those at the end of the window
 * @param window its start and its end, in seconds since 1970
 */
export function listDisturbances(
  results: readonly MonitoringResult[],
  [from, to]: readonly [number, number],
): string[] {
  if (results.length === 0) return ['the monitoring system has no services']
  return results.flatMap(({ name, state, output, lastCheck, lastChange, intervalMinutes }) => {
    if (lastCheck + 60 * intervalMinutes + graceSeconds < to) return `${name} has not run in time`
    if (state !== 0) return `${name}: ${output}`
    return lastChange > from ? `${name} has changed its state` : []
  })
}
