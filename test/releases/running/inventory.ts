import type { Host } from '../../support/hosts/host.ts'

/** The system and the monitoring system change these by themselves. */
const ignored: readonly string[] = [
  ...['/var/log', '/var/mail', '/var/backups', '/var/*/apt', '/var/lib/dpkg', '/var/lib/systemd/timers'],
  ...[
    '/var/*/nagios4',
    '/var/cache/icinga2',
    '/var/lib/icinga2/api',
    '*/icinga2.state*',
    '*/modified-attributes.conf*',
  ],
  ...['*/systemd-private-*', '/etc/*-'],
]

const script: string = String.raw`shopt -s nullglob
find /etc /home /root /tmp /usr/local /var /run/lvs-checks-* -ignore_readdir_race \
  ${ignored.map(path => `-path '${path}' -prune -o`).join(' ')} -printf 'file %p %M %u:%g %l\n'
sed 's/^/user /' /etc/passwd
sed 's/^/group /' /etc/group
sed 's/^/fstab /' /etc/fstab
sed -n 's|^proc /proc |mount &|p' /proc/mounts
dpkg --get-selections | sed 's/^/package /'
systemctl list-units --plain --no-legend 'lvs-checks*' | awk '{ print "unit", $1, $3 }'`

/** The files, accounts, packages and units of a booted host, and its mount of /proc. Each has one line. */
export async function takeInventory(host: Host): Promise<ReadonlySet<string>> {
  const lines: string[] = (await host.shell(script)).trimEnd().split('\n')
  return new Set(lines.map(line => line.replace(/\s+/g, ' ').trim()).sort())
}

/** The lost lines begin with `-`, and the new ones with `+`. */
export async function listChanges(host: Host, before: ReadonlySet<string>): Promise<string[]> {
  const after: ReadonlySet<string> = await takeInventory(host)
  return [...before.symmetricDifference(after)].map(line => `${after.has(line) ? '+' : '-'} ${line}`)
}
