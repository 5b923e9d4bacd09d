/** `lvs-checks setup` on booted hosts with Icinga 2. Then the cluster gets all that makes the checks store further kinds of files. */
import { appendFileSync, copyFileSync, existsSync, globSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { recordDirectory } from '../../../lib/cluster/commands/setup/record.ts'
import { systemDirectory } from '../../../lib/host/state/state-directory.ts'
import { missingProgramsFile } from '../../../lib/host/system/missing-programs.ts'
import { helperSettings, helperWorkerStateDirectory } from '../../../lib/host/system/privileged-helper.ts'
import { setupDirectory } from '../../../lib/objects/site/ssh-login.ts'
import { backendDirectory } from '../../support/backend-files.ts'
import { makeHostPackage } from '../../support/host-package.ts'
import type { BootedHost } from '../../support/hosts/systemd.ts'
import { until } from '../../support/until.ts'
import { readFiles } from '../fixtures.ts'
import { listChanges, takeInventory } from '../running/inventory.ts'
import { packageFile, site, systems, vip, WatchedPair } from '../running/watched-pair.ts'
import { copyFiles } from './copy-files.ts'
import { allowedOption, ownUnit } from './scene.ts'

const ofMonitor: readonly string[] = [
  '/etc/lvs-checks',
  recordDirectory,
  setupDirectory,
  '/usr/lib/systemd/system/lvs-checks*',
]
const ofDirector: readonly string[] = [
  helperSettings,
  '/etc/fstab',
  '/etc/systemd/system/lvs-checks*',
  '~lvs-checks/.ssh/authorized_keys',
  '/var/lib/lvs-checks-setup',
]

export async function recordSetup(folder: string): Promise<void> {
  await using pair = new WatchedPair(systems['Icinga 2'])
  await pair.prepareSetup((await makeHostPackage()).deb)
  const { monitor, master, standby } = pair
  const [monitorFolder, directorFolder] = [join(folder, 'monitor'), join(folder, 'director')]
  const before = { monitor: await takeInventory(monitor), master: await takeInventory(master) }
  // The cache of apt is the mirror of a booted host.
  await standby.shell('dpkg --purge iputils-arping; apt-get clean')
  await pair.runSetup(`--package ${packageFile}`)
  await master.shell(`lvs-checks door --open --user lvs-checks --allow ${allowedOption}`)
  await copyFiles(monitor, ofMonitor, monitorFolder)
  await copyFiles(master, ofDirector, directorFolder)
  await copyFiles(standby, [missingProgramsFile], join(folder, 'standby'))
  await writeChanges(monitor, before.monitor, monitorFolder)
  await writeChanges(master, before.master, directorFolder)

  await addServices(pair)
  await takeSnapshot(pair)
  await master.shell(`sed -i '/^defaults/a option log-separate-errors' /etc/haproxy/haproxy.cfg
    systemctl restart haproxy`)
  await takeSnapshot(pair)
  copyFileSync(monitor.path('/run/look.json'), join(monitorFolder, 'look.json'))
  await runWithSudo(master)
  await copyFiles(monitor, [systemDirectory], monitorFolder)
  await copyFiles(master, [helperWorkerStateDirectory, '/var/tmp/lvs-checks-*'], directorFolder)

  await interruptReplacement(pair)
  await copyFiles(monitor, [site, setupDirectory], join(folder, 'replacing-monitor'))
  // The standby still refuses ssh, so only the master loses its agent.
  await pair.runSetup('--undo', 3)
  await copyFiles(monitor, [site, setupDirectory, recordDirectory], join(folder, 'undoing-monitor'))
  hidePrivateKeys(folder)
}

/** The standby keeps the old key. */
async function interruptReplacement({ monitor, standby }: WatchedPair): Promise<void> {
  await standby.shell('systemctl stop ssh')
  await monitor.shell(`! lvs-checks ssh-setup --site ${site} --replace-key --run`, 300)
}

/** A private key does not belong in a repository, but the checks look for its file. */
function hidePrivateKeys(folder: string): void {
  for (const { path, text } of readFiles(folder))
    if (text.includes('PRIVATE KEY')) writeFileSync(join(folder, path), 'hidden\n')
}

/** Git keeps no owners and modes. This list has them, and also the users, links, mounts and units. */
async function writeChanges(host: BootedHost, before: ReadonlySet<string>, folder: string): Promise<void> {
  const lines: string[] = (await listChanges(host, before)).map(line =>
    line.replace(' file /home/', ' file ~'),
  )
  writeFileSync(join(folder, 'changes.txt'), `${lines.join('\n')}\n`)
}

/** HAProxy without HTTP, nginx, and a Redis that has lost its primary. keepalived gets a unit of its own. */
async function addServices(pair: WatchedPair): Promise<void> {
  const { monitor, master, web, directors } = pair
  for (const host of directors) {
    appendFileSync(
      host.path('/etc/haproxy/haproxy.cfg'),
      `listen plain\n  mode tcp\n  option tcplog\n  bind :8090\n  server web1 ${web.address}:8081 check\n`,
    )
    writeFileSync(
      host.path('/etc/nginx/sites-available/default'),
      `upstream app { server ${web.address}:8081; }\nserver { listen 8000; location / { proxy_pass http://app; } }\n`,
    )
    copyFileSync(join(backendDirectory, 'usr/bin/redis-server'), host.path('/usr/bin/redis-server'))
    for (const library of globSync('/usr/lib/*/lib{jemalloc,lzf,atomic}.so.?'))
      if (!existsSync(host.path(library))) copyFileSync(library, host.path(library))
    await host.shell(`systemctl restart haproxy nginx
      systemd-run -p Type=notify redis-server --supervised systemd --protected-mode no --replicaof 127.0.0.1 1`)
  }
  await master.shell(`cp /lib/systemd/system/keepalived.service /etc/systemd/system/${ownUnit}
    systemctl stop keepalived; systemctl start ${ownUnit}`)
  const services: string = `services:
  "${vip}:6379": { check: redis, options: { read-only: yes } }
  "${vip}:8000": { check: http }
  "${vip}:8090": { check: http }`
  const path: string = monitor.path(site)
  writeFileSync(path, readFileSync(path, 'utf8').replace(/^services:.*/m, services))
  await monitor.shell(`lvs-checks ssh-setup --site ${site} --run`)
}

/** A client asks each proxy of the master first. */
async function takeSnapshot(pair: WatchedPair): Promise<void> {
  const { master, web } = pair
  await until('the VIP', async () => (await master.shell(`ip -o address show to ${vip}`)) || undefined, 60)
  await web.shell(`for url in http://${vip}:{80,8000,8090}/cart?{1..20}; do busybox wget -qO- "$url"; done`)
  await pair.ask('status --save /run/look.json')
}

/** A user without a door has its store in /var/tmp, and remembers the answers of sudo. */
async function runWithSudo(host: BootedHost): Promise<void> {
  await host.shell(`echo 'nobody ALL=NOPASSWD: ALL' >/etc/sudoers.d/nobody; mount -o remount,hidepid=0 /proc`)
  await host.check('check_lvs_director', ['--firewall'])
}
