import { existsSync, readFileSync } from 'node:fs'
import { type Checked, parseStatus } from '../../../test/integration/monitoring-systems/status.ts'
import type { BootedHost } from '../../../test/support/hosts/systemd.ts'
import { until } from '../../../test/support/until.ts'
import type { MonitoringResult, MonitoringSystem } from './monitoring.ts'
import { planFirstRuns } from './schedule.ts'

const statusFile: string = '/var/lib/nagios4/status.dat'
const commandFile: string = '/var/lib/nagios4/rw/nagios.cmd'

export const nagios: MonitoringSystem = {
  debian: 'debian-12',
  format: 'nagios',
  objectFolder: '/etc/nagios4/conf.d',
  install,
  prepare,
  startChecks,
  readResults,
}

/** Without the web server. */
async function install(monitor: BootedHost): Promise<void> {
  await monitor.shell(
    'DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends nagios4-core',
  )
}

async function prepare(monitor: BootedHost): Promise<void> {
  await monitor.shell(`systemctl stop nagios4; rm -f ${statusFile} /var/lib/nagios4/retention.dat
    sed -i -E '/^cfg_file=.*localhost/d; s/^(execute_(service|host)_checks|check_for_updates)=1/\\1=0/' /etc/nagios4/nagios.cfg
    # Without a limit, late looks and the logins that replace them would bring a busy machine to a halt.
    sed -i 's/^max_concurrent_checks=0/max_concurrent_checks=30/' /etc/nagios4/nagios.cfg
    systemctl start nagios4`)
  const isReady = () => existsSync(monitor.path(commandFile)) && readChecks(monitor).length > 0
  await until('Nagios to start', () => isReady() || undefined, 60)
}

/** Gives each check its first time. From then on, Nagios repeats it at its own interval. */
async function startChecks(monitor: BootedHost): Promise<void> {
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
function readChecks(monitor: BootedHost): Checked[] {
  const path: string = monitor.path(statusFile)
  const { hosts, services } = parseStatus(existsSync(path) ? readFileSync(path, 'utf8') : '')
  return [...hosts, ...services]
}

async function readResults(monitor: BootedHost): Promise<MonitoringResult[]> {
  return readChecks(monitor).map(check => ({
    name: check.service === '' ? check.host : `${check.host}!${check.service}`,
    state: check.state,
    output: check.output,
    lastCheck: check.lastCheck,
    lastChange: Number(check.all.last_state_change),
    intervalMinutes: Number(check.all.check_interval),
  }))
}
