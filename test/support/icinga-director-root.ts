/** The files of a booted Icinga master with Icinga Director and its database. */
import { join } from 'node:path'
import { buildFolder } from '../lab/machine/build.ts'
import type { ExtendedRoot } from './extended-root.ts'
import type { System } from './systems.ts'

const installed: readonly string[] = [
  ...['icinga2', 'icingacli', 'icingaweb2-module-director', 'nagios-nrpe-plugin', 'mariadb-server', 'curl'],
  ...['php-cli', 'php-cgi', 'php-mysql', 'php-mbstring', 'php-intl'],
]

/** The test configures Icinga before it starts it, and needs no daemon of the Director. */
const finish = `systemctl disable -q icinga2 icingaweb2-module-director
rm -f /usr/sbin/policy-rc.d /etc/hostname
: >/etc/resolv.conf
apt-get clean
touch /etc/.updated /var/.updated`

export function icingaDirectorRootOf(system: System): ExtendedRoot {
  return { system, path: join(buildFolder, system, 'icinga-director-root'), installed, finish }
}
