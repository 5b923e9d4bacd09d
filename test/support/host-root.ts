/** The files that all booted hosts share: a Debian server, as its packages install it. */
import { execFile } from 'node:child_process'
import { existsSync, globSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { buildFolder } from '../lab/machine/build.ts'
import { ourRelations } from './bare-downloads.ts'
import { copyTemplate, enterRoot, isTemplateComplete, makeTemplate, runApt } from './root-template.ts'
import { defaultSystem, type System } from './systems.ts'

export const hostRootOf = (system: System = defaultSystem): string => join(buildFolder, system, 'host-root')
/** Contains the `recipe` of the root that exists. */
export const hostRootStampOf = (system: System = defaultSystem): string => `${hostRootOf(system)}.recipe`

/** As on a new Debian, the journal is the only log. */
const common: readonly string[] = [
  ...['systemd-sysv', 'dbus', 'libpam-systemd', 'openssh-server', 'sudo', 'cron', 'ifupdown', 'netbase'],
  ...[
    'iproute2',
    'procps',
    'nftables',
    'iptables',
    'ca-certificates',
    'keepalived',
    'ipvsadm',
    'haproxy',
    'nginx',
  ],
  // The tests need these: a client, check_http as a second opinion, and a program that writes old journals.
  ...['busybox', 'monitoring-plugins-basic', 'systemd-journal-remote'],
  ...ourRelations,
]

const installedOn: Readonly<Record<System, readonly string[]>> = {
  'debian-11': common,
  'debian-12': common,
  // A stock host has these sysctls. They let each user ping, because ping has no capability there.
  'debian-13': [...common, 'linux-sysctl-defaults'],
}

/** The hosts can install these packages of the manual without a network. nagios4 brings the program for mail. */
function listDownloads(system: System): string[] {
  const forMonitoring: string[] = system === 'debian-11' ? [] : ['nagios4', 'icinga2', 'nagios-nrpe-plugin']
  return [...forMonitoring, 'nagios-nrpe-server', 'acl']
}

/**
 * Each test starts the proxy that it needs. Each host gets its own name, id and key.
 * The last two commands do the work of a first boot and of a first call of apt, which each host would repeat.
 */
const finish = `systemctl disable -q haproxy nginx
rm -f /usr/sbin/policy-rc.d /etc/hostname /etc/ssh/ssh_host_* /var/lib/dbus/machine-id
: >/etc/resolv.conf
# Without the higher priority, the load of this machine could cause a failover.
mkdir /etc/systemd/system/keepalived.service.d
printf '[Service]\\nNice=-20\\n' >/etc/systemd/system/keepalived.service.d/priority.conf
touch /etc/.updated /var/.updated
apt-cache gencaches`

const recipeOf = (system: System): string =>
  JSON.stringify({ installed: installedOn[system], downloaded: listDownloads(system), finish })

export function hasHostRoot(system: System): boolean {
  const stamp: string = hostRootStampOf(system)
  return existsSync(stamp) && readFileSync(stamp, 'utf8') === recipeOf(system)
}

const making = new Map<System, Promise<void>>()

/** Makes the root only once, although several requirements ask for it at the same time. */
export function makeHostRoot(system: System): Promise<void> {
  const made: Promise<void> = making.get(system) ?? installHostRoot(system)
  making.set(system, made)
  return made
}

async function installHostRoot(system: System): Promise<void> {
  const root: string = hostRootOf(system)
  const isBareNew: boolean = !isTemplateComplete(system)
  if (isBareNew) await makeTemplate(system)
  const partial: string = `${root}.new`
  rmSync(partial, { recursive: true, force: true })
  await copyTemplate(system, partial)
  // Without this file, a package could start its daemon on this machine.
  writeFileSync(join(partial, 'usr/sbin/policy-rc.d'), '#!/bin/sh\nexit 101\n', { mode: 0o755 })
  // Old lists name packages that Debian has replaced.
  if (!isBareNew) await runApt(partial, 'update')
  await runApt(partial, 'satisfy', '--no-install-recommends', installedOn[system].join(', '))
  // One call for each, because apt chooses among alternatives for each call.
  for (const name of listDownloads(system)) await runApt(partial, 'install', '--download-only', name)
  shortenLists(partial)
  const [command = '', ...argv] = [...enterRoot(partial), 'sh', '-ec', finish]
  await promisify(execFile)(command, argv)
  for (const each of [hostRootStampOf(system), root]) rmSync(each, { recursive: true, force: true })
  renameSync(partial, root)
  writeFileSync(hostRootStampOf(system), recipeOf(system))
}

/** Each call of apt reads the lists of all packages of Debian, for seconds. It can only install those that are downloaded. */
function shortenLists(root: string): void {
  const names = new Set(readdirSync(join(root, 'var/cache/apt/archives')).map(file => file.split('_', 1)[0]))
  for (const path of globSync(join(root, 'var/lib/apt/lists/*_{Packages,Translation-*}'))) {
    const entries: string[] = readFileSync(path, 'latin1').split('\n\n')
    const kept: string[] = entries.filter(entry => names.has(/^Package: (\S+)/.exec(entry)?.[1]))
    writeFileSync(path, kept.map(entry => `${entry}\n\n`).join(''), 'latin1')
  }
}
