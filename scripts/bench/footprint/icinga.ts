import { askLivestatus } from '../../../test/docs/monitoring-system.ts'
import type { BootedHost } from '../../../test/support/hosts/systemd.ts'
import type { MonitoringResult, MonitoringSystem } from './monitoring.ts'

/** Debian 13 has version 2.14, the first one that can use serve. */
export const icinga: MonitoringSystem = {
  debian: 'debian-13',
  format: 'icinga2',
  objectFolder: '/etc/icinga2/conf.d',
  install,
  // Icinga spreads the first checks over one minute.
  startChecks: async monitor => void (await monitor.shell('systemctl start icinga2')),
  readResults,
}

/** serve needs the CA of `api setup`. */
async function install(monitor: BootedHost): Promise<void> {
  await monitor.shell(`printf '#!/bin/sh\\nexit 101\\n' | install /dev/stdin /usr/sbin/policy-rc.d
    DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends icinga2
    rm /usr/sbin/policy-rc.d /etc/icinga2/conf.d/{hosts,services,apt}.conf
    icinga2 api setup
    icinga2 feature enable livestatus command`)
}

/** Some services would only run again after ten minutes. */
export async function repeatFailedChecks(monitor: BootedHost): Promise<void> {
  const now: number = Math.floor(Date.now() / 1000)
  const lines: string[] = (await readResults(monitor))
    .filter(({ name, state, intervalMinutes }) => name.includes('!') && state !== 0 && intervalMinutes > 1)
    .map(({ name }) => `[${now}] SCHEDULE_FORCED_SVC_CHECK;${name.replace('!', ';')};${now}\n`)
  await monitor.shell(`cat >/run/icinga2/cmd/icinga2.cmd <<'END'\n${lines.join('')}END`)
}

async function readResults(monitor: BootedHost): Promise<MonitoringResult[]> {
  const columns: string = 'state plugin_output last_check last_state_change check_interval'
  const hosts: unknown[][] = (await askLivestatus(monitor, 'hosts', `${columns} name`)) ?? []
  const services: unknown[][] =
    (await askLivestatus(monitor, 'services', `${columns} host_name description`)) ?? []
  return [...hosts, ...services].map(([state, output, lastCheck, lastChange, interval, ...names]) => ({
    name: names.join('!'),
    state: Number(state),
    output: String(output),
    lastCheck: Number(lastCheck),
    lastChange: Number(lastChange),
    intervalMinutes: Number(interval),
  }))
}
