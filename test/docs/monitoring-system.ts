import { existsSync, readFileSync } from 'node:fs'
import { setTimeout as sleep } from 'node:timers/promises'
import { expect } from 'vitest'
import { type Checked, parseStatus } from '../daemons/status.ts'
import type { BootedHost } from '../support/booted-host.ts'
import { until } from '../support/until.ts'

/** Nagios or Icinga 2 on a booted host. Both write the same status file, and read the same commands. */
export interface MonitoringSystem {
  readonly unit: string
  readonly statusFile: string
  readonly commandFile: string
  /** From then on, only forced checks run, and the test sees each result at once. */
  readonly connect: string
}

export const nagios: MonitoringSystem = {
  unit: 'nagios4',
  statusFile: '/var/lib/nagios4/status.dat',
  commandFile: '/var/lib/nagios4/rw/nagios.cmd',
  connect: `printf '%s\\n' status_update_interval=2 execute_service_checks=0 execute_host_checks=0 \\
  use_retained_program_state=0 >>/etc/nagios4/nagios.cfg`,
}

export const icinga: MonitoringSystem = {
  unit: 'icinga2',
  statusFile: '/var/cache/icinga2/status.dat',
  commandFile: '/run/icinga2/cmd/icinga2.cmd',
  connect: `echo 'object StatusDataWriter "status" { update_interval = 1s }' >/etc/icinga2/features-enabled/test.conf
icinga2 feature enable command
echo 'object IcingaApplication "app" { enable_service_checks = false, enable_host_checks = false }' >/etc/icinga2/conf.d/app.conf`,
}

/** The hosts and services of the cluster, by `host!service`. A host is a service without a name. */
export function readServices(monitor: BootedHost, { statusFile }: MonitoringSystem): Map<string, Checked> {
  const path: string = monitor.path(statusFile)
  const { hosts, services } = parseStatus(existsSync(path) ? readFileSync(path, 'utf8') : '')
  // The packages of Debian bring examples: services of the monitoring host, and ping4 of every host.
  const ours = [...hosts, ...services].filter(
    ({ host, service }) => /^(lvs|shop)/.test(host) && service !== 'ping4',
  )
  return new Map(
    ours.map(each => [`${each.host}!${each.service}`, { ...each, lastCheck: findLastCheck(each) }]),
  )
}

/** Icinga 2.13 writes the time of the host into `last_check` of a service. The last time of each state is correct. */
function findLastCheck({ all }: Checked): number {
  const names: string[] = Object.keys(all).filter(name => name.startsWith('last_time_'))
  return Math.max(0, ...names.map(name => Number(all[name])))
}

/** More checks at once would only make each other slow. */
const atOnce: number = 4
/** A forced check is lost if the system reloads. But one that only is slow must not get a twin: its time limit is 30 s. */
const patienceMs: number = 35_000

/** Forces checks until these hosts and services have these states. A result from before `since` does not count. */
export async function expectStates(
  monitor: BootedHost,
  system: MonitoringSystem,
  expected: Readonly<Record<string, number>>,
  since: Date = new Date(0),
): Promise<void> {
  const forced = new Map<string, { readonly at: number; readonly lastCheck: number }>()
  const stateOf = (each?: Checked): number =>
    each?.hasBeenChecked === true && each.lastCheck >= Math.floor(since.getTime() / 1000) ? each.state : -1
  for (const end = Date.now() + 300_000; ; await sleep(250)) {
    const all = readServices(monitor, system)
    const wrong: string[] = Object.keys(expected).filter(name => stateOf(all.get(name)) !== expected[name])
    if (wrong.length === 0 || Date.now() > end) {
      const outputs: string = [...all].map(([name, { output }]) => `${name}: ${output}`).join('\n')
      expect(wrong, outputs).toEqual([])
      return
    }
    const isRunning = (name: string): boolean => {
      const { at = 0, lastCheck = -1 } = forced.get(name) ?? {}
      return all.get(name)?.lastCheck === lastCheck && Date.now() - at < patienceMs
    }
    const idle: string[] = wrong
      .filter(name => all.has(name) && !isRunning(name))
      .toSorted((one, other) => (forced.get(one)?.at ?? 0) - (forced.get(other)?.at ?? 0))
    for (const name of idle.slice(0, Math.max(0, atOnce - wrong.filter(isRunning).length))) {
      forced.set(name, { at: Date.now(), lastCheck: all.get(name)?.lastCheck ?? 0 })
      await force(monitor, system, name)
    }
  }
}

/** Forces one check of a `host!service`, and returns its result. */
export async function checkOnce(
  monitor: BootedHost,
  system: MonitoringSystem,
  name: string,
): Promise<Checked> {
  const read = (): Checked | undefined => readServices(monitor, system).get(name)
  const before: number = read()?.lastCheck ?? 0
  // The status file counts in whole seconds.
  await sleep(Math.max(0, 1000 * (before + 1) - Date.now()))
  await force(monitor, system, name)
  const findNew = () => [read()].find(each => each !== undefined && each.lastCheck > before)
  return until(`a new result of ${name}`, findNew, 120)
}

/** Starts the check of a `host!service`, but does not wait for it. */
export async function force(
  monitor: BootedHost,
  { commandFile }: MonitoringSystem,
  name: string,
): Promise<void> {
  const now: number = Math.floor(Date.now() / 1000)
  const subject: string = name.endsWith('!')
    ? `HOST_CHECK;${name.slice(0, -1)}`
    : `SVC_CHECK;${name.replace('!', ';')}`
  const line: string = `[${now}] SCHEDULE_FORCED_${subject};${now}`
  // During a reload, the pipe is missing or has no reader.
  await monitor.shell(`test ! -p ${commandFile} || echo '${line}' 1<>${commandFile}`)
}
