/** The objects that the monitoring system of the site has before the week. */
import { icinga, type MonitoringSystem, nagios } from '../../docs/monitoring-system.ts'
import { ownCommand } from './own-nrpe.ts'
import { plan } from './plan.ts'

export interface SiteSystem extends MonitoringSystem {
  /** The first argument of `lvs-checks objects`. */
  readonly format: string
  readonly packages: string
  readonly objectFolder: string
  /** The directory of the log with the changes of state, in the format of Nagios. */
  readonly logFolder: string
  /** Replaces Debian's example host with the objects of the site. The checks run at their own pace. */
  readonly configure: string
}

/** app1 has another name than in DNS. The address of app2 is a name. */
const addresses: Readonly<Record<string, string>> = {
  'lb-a': plan['lb-a'],
  'shop-app-01': plan.app1,
  app2: 'app2',
}

/** Each is `host!service`. A host is a service without a name. */
export const ownServices: readonly string[] = [
  ...Object.keys(addresses).flatMap(host => [`${host}!`, `${host}!Backup`]),
  'app2!NRPE',
]

/** Each contact group has one member, with the address GROUP@example.org. The hosts of the site notify `ops`. */
const groups: readonly string[] = ['ops', 'shop-team']

const define = (kind: string, ...lines: readonly string[]): string =>
  `define ${kind} {\n${lines.map(line => `    ${line}\n`).join('')}}\n`

const defineService = (host: string, name: string, command: string): string =>
  define(
    'service',
    'use generic-service',
    `host_name ${host}`,
    `service_description ${name}`,
    `check_command ${command}`,
    'contact_groups ops',
  )

const nagiosObjects: string = [
  ...groups.flatMap(group => [
    define('contact', 'use generic-contact', `contact_name ${group}-duty`, `email ${group}@example.org`),
    define('contactgroup', `contactgroup_name ${group}`, `members ${group}-duty`),
  ]),
  define(
    'command',
    'command_name site-nrpe',
    'command_line $USER1$/check_nrpe -H $HOSTADDRESS$ -t 30 $ARG1$',
  ),
  ...Object.entries(addresses).flatMap(([host, address]) => [
    define(
      'host',
      'use linux-server',
      `host_name ${host}`,
      `address ${address}`,
      'contact_groups ops',
      'notification_period 24x7',
    ),
    defineService(host, 'Backup', `site-nrpe!-c ${ownCommand}`),
  ]),
  defineService('app2', 'NRPE', 'site-nrpe'),
].join('')

const icingaObjects: string = [
  ...groups.map(
    group => `object UserGroup "${group}" {}
object User "${group}-duty" {
  groups = [ "${group}" ]
  email = "${group}@example.org"
}`,
  ),
  ...Object.entries(addresses).map(
    ([host, address]) => `object Host "${host}" {
  import "generic-host"
  address = "${address}"
  vars.has_backup = true
  vars.notification.mail = { groups = [ "ops" ] }
}`,
  ),
  `apply Service "Backup" {
  import "generic-service"
  check_command = "nrpe"
  vars.nrpe_command = "${ownCommand}"
  vars.nrpe_timeout = 30
  assign where host.vars.has_backup
}
object Service "NRPE" {
  import "generic-service"
  host_name = "app2"
  check_command = "nrpe"
  vars.nrpe_timeout = 30
}
`,
].join('\n')

export const systems = {
  Nagios: {
    ...nagios,
    hosts: /./,
    atOnce: 2,
    format: 'nagios',
    packages: 'nagios4-core',
    objectFolder: '/etc/nagios4/conf.d',
    logFolder: '/var/log/nagios4',
    configure: `cd /etc/nagios4
sed -i '/^cfg_file=.*localhost/d; s/^status_update_interval=.*/status_update_interval=2/' nagios.cfg
cat >conf.d/site.cfg <<'END'\n${nagiosObjects}END`,
  },
  'Icinga 2': {
    ...icinga,
    hosts: /./,
    atOnce: 2,
    format: 'icinga2',
    packages: 'icinga2',
    objectFolder: '/etc/icinga2/conf.d',
    logFolder: '/var/log/icinga2/compat',
    configure: `icinga2 feature enable command livestatus compatlog
cat >/etc/icinga2/conf.d/hosts.conf <<'END'\n${icingaObjects}END`,
  },
} as const satisfies Readonly<Record<string, SiteSystem>>
