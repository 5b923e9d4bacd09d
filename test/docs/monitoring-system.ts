import { connect } from 'node:net'
import { json } from 'node:stream/consumers'
import { setTimeout as sleep } from 'node:timers/promises'
import { expect } from 'vitest'
import { readOrNothing } from '../integration/monitoring-systems/daemon.ts'
import { type Checked, parseStatus } from '../integration/monitoring-systems/status.ts'
import type { BootedHost } from '../support/hosts/systemd.ts'
import { until } from '../support/until.ts'

/** The last result of a host or a service. */
export interface Result
  extends Pick<
    Checked,
    'host' | 'service' | 'state' | 'isHard' | 'hasBeenChecked' | 'lastCheck' | 'output' | 'more'
  > {
  readonly downtimes: number
  /** Seconds since 1970. It survives a reload, unless the object gets another name. */
  readonly lastHardChange: number
}

/** Nagios or Icinga 2 on a booted host. Both read the same commands. */
export interface MonitoringSystem {
  readonly unit: string
  readonly commandFile: string
  /** The names of the hosts of the cluster. Default: those of a pair. */
  readonly hosts?: RegExp
  /** The number of checks that a test forces at the same time. More would only make each other slow. Default: 4. */
  readonly atOnce?: number
  /** From then on, only forced checks run, and the test sees each result at once. */
  readonly connect: string
  /** Empty while the system starts or reloads. */
  read(monitor: BootedHost): Promise<Result[]>
}

export const nagios: MonitoringSystem = {
  unit: 'nagios4',
  commandFile: '/var/lib/nagios4/rw/nagios.cmd',
  connect: `printf '%s\\n' status_update_interval=2 execute_service_checks=0 execute_host_checks=0 \\
  use_retained_program_state=0 >>/etc/nagios4/nagios.cfg`,
  read: async monitor => {
    const { hosts, services } = parseStatus(readOrNothing(monitor.path('/var/lib/nagios4/status.dat')))
    return [...hosts, ...services].map(each => ({
      ...each,
      downtimes: Number(each.all.scheduled_downtime_depth),
      lastHardChange: Number(each.all.last_hard_state_change),
    }))
  },
}

export const icinga: MonitoringSystem = {
  unit: 'icinga2',
  commandFile: '/run/icinga2/cmd/icinga2.cmd',
  connect: `icinga2 feature enable command livestatus
echo 'object IcingaApplication "app" { enable_service_checks = false, enable_host_checks = false }' >/etc/icinga2/conf.d/app.conf`,
  read: async monitor => {
    const columns =
      'state state_type has_been_checked last_check plugin_output long_plugin_output scheduled_downtime_depth last_hard_state_change'
    const hosts = await askLivestatus(monitor, 'hosts', `${columns} name`)
    const services = await askLivestatus(monitor, 'services', `${columns} host_name description`)
    if (hosts === undefined || services === undefined) return []
    return [...hosts, ...services].map(
      ([state, type, checked, lastCheck, output, more, downtimes, lastHardChange, host, service]) => ({
        host: String(host),
        service: String(service ?? ''),
        state: Number(state),
        isHard: Boolean(type),
        hasBeenChecked: Boolean(checked),
        lastCheck: Number(lastCheck),
        output: String(output),
        more: String(more).replaceAll('\\n', '\n'),
        downtimes: Number(downtimes),
        lastHardChange: Number(lastHardChange),
      }),
    )
  },
}

/** Icinga 2.14 has no status file, and its API needs a CA, which the guide does not make. */
export async function askLivestatus(
  monitor: BootedHost,
  table: string,
  columns: string,
): Promise<unknown[][] | undefined> {
  const socket = connect(monitor.path('/run/icinga2/cmd/livestatus'))
  socket.end(`GET ${table}\nColumns: ${columns}\nOutputFormat: json\n\n`)
  return (json(socket) as Promise<unknown[][]>).catch(() => undefined)
}

/** The hosts and services of the cluster, by `host!service`. A host is a service without a name. */
export async function readServices(
  monitor: BootedHost,
  system: MonitoringSystem,
): Promise<Map<string, Result>> {
  // The packages of Debian bring examples: services of the monitoring host, and ping4 of every host.
  const ours = (await system.read(monitor)).filter(
    ({ host, service }) => (system.hosts ?? /^(lvs|shop)/).test(host) && service !== 'ping4',
  )
  return new Map(ours.map(each => [`${each.host}!${each.service}`, each]))
}

/** A forced check is lost if the system reloads. But one that only is slow must not get a twin: its time limit is 30 s. */
const maxWaitMs: number = 35_000

/** Forces checks until these hosts and services have these states. A result from before `since` does not count. */
export async function expectStates(
  monitor: BootedHost,
  system: MonitoringSystem,
  expected: Readonly<Record<string, number>>,
  since: Date = new Date(0),
): Promise<void> {
  const forced = new Map<string, { readonly at: number; readonly lastCheck: number }>()
  const stateOf = (each?: Result): number =>
    each?.hasBeenChecked === true && each.lastCheck >= Math.floor(since.getTime() / 1000) ? each.state : -1
  for (const end = Date.now() + 300_000; ; await sleep(250)) {
    const all = await readServices(monitor, system)
    const wrong: string[] = Object.keys(expected).filter(name => stateOf(all.get(name)) !== expected[name])
    if (wrong.length === 0 || Date.now() > end) {
      const outputs: string = [...all].map(([name, { output }]) => `${name}: ${output}`).join('\n')
      expect(wrong, outputs).toEqual([])
      return
    }
    const isRunning = (name: string): boolean => {
      const { at = 0, lastCheck = -1 } = forced.get(name) ?? {}
      return all.get(name)?.lastCheck === lastCheck && Date.now() - at < maxWaitMs
    }
    const idle: string[] = wrong
      .filter(name => all.has(name) && !isRunning(name))
      .toSorted((one, other) => (forced.get(one)?.at ?? 0) - (forced.get(other)?.at ?? 0))
    for (const name of idle.slice(0, Math.max(0, (system.atOnce ?? 4) - wrong.filter(isRunning).length))) {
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
): Promise<Result> {
  const read = async (): Promise<Result | undefined> => (await readServices(monitor, system)).get(name)
  const before: number = (await until(`${name} to exist`, read, 120)).lastCheck
  // The time of a result has whole seconds.
  await sleep(Math.max(0, 1000 * (before + 1) - Date.now()))
  await force(monitor, system, name)
  const findNew = async () => [await read()].find(each => each !== undefined && each.lastCheck > before)
  return until(`a new result of ${name}`, findNew, 120)
}

/** Starts the check of a `host!service`, but does not wait for it. */
export async function force(monitor: BootedHost, system: MonitoringSystem, name: string): Promise<void> {
  const subject: string = name.endsWith('!')
    ? `HOST_CHECK;${name.slice(0, -1)}`
    : `SVC_CHECK;${name.replace('!', ';')}`
  await sendCommand(monitor, system, `SCHEDULE_FORCED_${subject};${Math.floor(Date.now() / 1000)}`)
}

/** Writes an external command to the command pipe. */
export async function sendCommand(
  monitor: BootedHost,
  { commandFile }: MonitoringSystem,
  command: string,
): Promise<void> {
  const line: string = `[${Math.floor(Date.now() / 1000)}] ${command}`
  // During a reload, the pipe is missing or has no reader.
  await monitor.shell(`test ! -p ${commandFile} || echo '${line}' 1<>${commandFile}`)
}
