/** A monitoring system as Debian installs it. `change` lists all our changes to its configuration. */
export interface System {
  readonly name: string
  /** The word for `lvs-checks objects`. */
  readonly format: string
  /** The folder of its configuration. */
  readonly etc: string
  /** The folders that it writes to, without those in /run and /var/log. */
  readonly data: readonly string[]
  /** Shell commands. */
  readonly change: string
  /** The file in conf.d for our contacts. */
  readonly contactFile: string
  defineContact(name: string): string
  readonly start: readonly string[]
  readonly commandFile: string
  /** The subject of a mail about a service, with the groups `type`, `service` and `state`. */
  readonly subject: RegExp
  /** Finds the first line of the check in a mail. */
  readonly info: RegExp
}

const nagios: System = {
  name: 'Nagios',
  format: 'nagios',
  etc: '/etc/nagios4',
  data: ['/var/lib/nagios4'],
  change: `install -d -o nagios -g nagios /run/nagios4 /var/log/nagios4 /var/log/nagios4/archives
    install -d -o nagios -g nagios /var/lib/nagios4/rw /var/lib/nagios4/spool/checkresults
    # Nagios would ask its makers for updates, and would check this machine.
    sed -i 's/^check_for_updates=1/check_for_updates=0/; /^cfg_file=.*localhost.cfg/d' /etc/nagios4/nagios.cfg`,
  contactFile: 'contacts.cfg',
  defineContact: name =>
    `define contact {\n  use generic-contact\n  contact_name ${name}\n  email ${name}@localhost\n}\n`,
  start: ['nagios4', '/etc/nagios4/nagios.cfg'],
  commandFile: '/var/lib/nagios4/rw/nagios.cmd',
  subject: /^\*\* (?<type>\w+) Service Alert: LVS shop\/(?<service>.+) is (?<state>\w+) \*\*$/,
  info: /^Additional Info:\n\n(.*)/m,
}

const icinga: System = {
  name: 'Icinga 2',
  format: 'icinga2',
  etc: '/etc/icinga2',
  data: ['/var/lib/icinga2', '/var/cache/icinga2', '/var/spool/icinga2'],
  change: `install -d -o nagios -g nagios /run/icinga2 /run/icinga2/cmd /var/log/icinga2
    # Icinga would check this machine, run apt, and add its own ping to each host.
    (cd /etc/icinga2/conf.d; rm hosts.conf services.conf apt.conf)
    # This feature accepts the same commands as Nagios.
    ln -sf ../features-available/command.conf /etc/icinga2/features-enabled`,
  contactFile: 'contacts.conf',
  defineContact: name =>
    `object User "${name}" {\n  import "generic-user"\n  email = "${name}@localhost"\n}\n`,
  start: ['icinga2', 'daemon'],
  commandFile: '/run/icinga2/cmd/icinga2.cmd',
  subject: /^\[(?<type>\w+)\] (?<service>.+) on LVS shop is (?<state>\w+)!$/,
  info: /^Info: +(.*)/m,
}

export const systems = { nagios, icinga } as const
