import { existsSync, readFileSync } from 'node:fs'
import { type Checked, parseStatus } from '../../../test/daemons/status.ts'
import type { BootedHost } from '../../../test/support/hosts/systemd.ts'
import { until } from '../../../test/support/until.ts'
import { nameOf, planFirstRuns } from './schedule.ts'

const statusFile: string = '/var/lib/nagios4/status.dat'
const commandFile: string = '/var/lib/nagios4/rw/nagios.cmd'

/** Debian's Nagios, without the web server. */
export async function installNagios(monitor: BootedHost): Promise<void> {
  await monitor.shell(
    'DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends nagios4-core',
  )
}

/** Starts Nagios without its sample services. It runs no check before `startChecks`. */
export async function startNagios(monitor: BootedHost): Promise<void> {
  await monitor.shell(`systemctl stop nagios4; rm -f ${statusFile} /var/lib/nagios4/retention.dat
    sed -i -E '/^cfg_file=.*localhost/d; s/^(execute_(service|host)_checks|check_for_updates)=1/\\1=0/' /etc/nagios4/nagios.cfg
    # Without a limit, late looks and the logins that replace them would bring a busy machine to a halt.
    sed -i 's/^max_concurrent_checks=0/max_concurrent_checks=30/' /etc/nagios4/nagios.cfg
    systemctl start nagios4`)
  const isReady = () => existsSync(monitor.path(commandFile)) && readChecks(monitor).length > 0
  await until('Nagios to start', () => isReady() || undefined, 60)
}

export async function startServe(monitor: BootedHost): Promise<void> {
  await monitor.shell('systemctl enable --now lvs-checks@nagios')
  await until(
    'serve to find Nagios',
    async () => /\[OK\] Nagios at/.exec(await askServe(monitor)) ?? undefined,
    60,
  )
}

export function askServe(monitor: BootedHost): Promise<string> {
  return monitor.shell('lvs-checks serve --status || true')
}

/** Gives each check its first time. From then on, Nagios repeats it at its own interval. */
export async function startChecks(monitor: BootedHost): Promise<void> {
  const now: number = Math.ceil(Date.now() / 1000)
  const commands: string[] = [...planFirstRuns(readChecks(monitor))].map(([{ host, service }, second]) =>
    service === ''
      ? `SCHEDULE_FORCED_HOST_CHECK;${host};${now + second}`
      : `SCHEDULE_FORCED_SVC_CHECK;${host};${service};${now + second}`,
  )
  const lines: string[] = [...commands, 'START_EXECUTING_HOST_CHECKS', 'START_EXECUTING_SVC_CHECKS']
  await monitor.shell(`cat >${commandFile} <<'END'\n${lines.map(line => `[${now}] ${line}\n`).join('')}END`)
}

/** All hosts and services. Nagios writes this file every ten seconds. */
export function readChecks(monitor: BootedHost): Checked[] {
  const path: string = monitor.path(statusFile)
  const { hosts, services } = parseStatus(existsSync(path) ? readFileSync(path, 'utf8') : '')
  return [...hosts, ...services]
}

export function readLog(monitor: BootedHost): string {
  return readFileSync(monitor.path('/var/log/nagios4/nagios.log'), 'utf8')
}

/** The status file may be ten seconds old, and a check needs some seconds. */
const graceSeconds: number = 25

/**
 * Why a window was not a steady state with green services. A check that fails or does not run has another cost.
 * @param checks their results at the end of the window
 * @param window its start and its end, in seconds since 1970
 */
export function listDisturbances(
  checks: readonly Checked[],
  log: string,
  [from, to]: readonly [number, number],
): string[] {
  const alerts: string[] = [...log.matchAll(/^\[(\d+)\] ((?:HOST|SERVICE) ALERT: .*)/gm)].flatMap(
    ([, time, alert = '']) => (Number(time) >= Math.floor(from) ? alert : []),
  )
  const wrong: string[] = checks.flatMap(each => {
    const due: number = each.lastCheck + 60 * Number(each.all.check_interval) + graceSeconds
    if (!each.hasBeenChecked || !(due >= to)) return `${nameOf(each)} has not run in time`
    return each.state === 0 ? [] : `${nameOf(each)}: ${each.output}`
  })
  return checks.length === 0 ? ['Nagios has no services'] : [...wrong, ...alerts]
}
