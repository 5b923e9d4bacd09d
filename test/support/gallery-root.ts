/** The files of the booted hosts of the gallery: the usual root, with the programs that run behind a proxy. */
import { execFile } from 'node:child_process'
import { copyFileSync, existsSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { findProgram } from '../../lib/probe/programs/command.ts'
import { buildFolder } from '../lab/machine/build.ts'
import { hasHostRoot, hostRootOf, hostRootStampOf, makeHostRoot } from './host-root.ts'
import { enterRoot, runApt } from './root-template.ts'
import { defaultSystem } from './systems.ts'

const run = promisify(execFile)

export const galleryRoot: string = join(buildFolder, defaultSystem, 'gallery-root')
const stamp: string = `${galleryRoot}.recipe`

/** A host gets this folder as a layer. Debian has no server of Kubernetes, so it comes from conda-forge. */
export const kubernetesLayer: string = join(buildFolder, 'kubernetes')

const installed: readonly string[] = [
  ...[
    'patroni',
    'python3-etcd',
    'etcd-server',
    'etcd-client',
    'pgbouncer',
    'postgresql',
    'postgresql-client',
  ],
  ...['redis-server', 'redis-sentinel', 'mariadb-server', 'mariadb-client'],
  ...['curl', 'logrotate', 'rsyslog', 'psmisc', 'socat', 'nagios4-core'],
]

/** Each shape enables the units that its hosts need. */
const finish = `for unit in patroni etcd pgbouncer postgresql redis-server redis-sentinel mariadb rsyslog nagios4 \\
  logrotate.timer exim4 exim4-base.timer; do
  [ -z "$(systemctl list-unit-files --no-legend $unit $unit.service)" ] || systemctl disable -q $unit
done
rm -f /usr/sbin/policy-rc.d /etc/hostname
: >/etc/resolv.conf
apt-get clean
touch /etc/.updated /var/.updated`

const describeRecipe = (): string =>
  JSON.stringify({ base: readFileSync(hostRootStampOf(), 'utf8'), installed, finish })

export function hasGalleryRoot(): boolean {
  return hasHostRoot(defaultSystem) && existsSync(stamp) && readFileSync(stamp, 'utf8') === describeRecipe()
}

export async function makeGalleryRoot(): Promise<void> {
  if (!hasHostRoot(defaultSystem)) await makeHostRoot(defaultSystem)
  const partial: string = `${galleryRoot}.new`
  rmSync(partial, { recursive: true, force: true })
  await run('cp', ['-a', '--reflink=auto', hostRootOf(), partial])
  // Without this file, a package could start its daemon on this machine.
  writeFileSync(join(partial, 'usr/sbin/policy-rc.d'), '#!/bin/sh\nexit 101\n', { mode: 0o755 })
  // The usual root has no name server, and only shortened lists.
  copyFileSync('/etc/resolv.conf', join(partial, 'etc/resolv.conf'))
  await run('find', [join(partial, 'var/lib/apt/lists'), '-type', 'f', '-delete'])
  await runApt(partial, 'update')
  await runApt(partial, 'install', '--no-install-recommends', ...installed)
  const [command = '', ...argv] = [...enterRoot(partial), 'sh', '-ec', finish]
  await run(command, argv)
  for (const each of [stamp, galleryRoot]) rmSync(each, { recursive: true, force: true })
  renameSync(partial, galleryRoot)
  writeFileSync(stamp, describeRecipe())
}

export function hasKubernetes(): boolean {
  return existsSync(join(kubernetesLayer, 'usr/local/bin/kube-apiserver'))
}

export async function downloadKubernetes(): Promise<void> {
  if (findProgram('micromamba') === undefined) throw new Error('micromamba is not installed')
  const script = `rm -rf "$0" "$0.new"
    micromamba create -q -y -p "$0.new/conda" --override-channels -c conda-forge kubernetes-server kubernetes-client
    mkdir -p "$0.new/usr/local/bin"
    cp -L "$0.new"/conda/bin/kube* "$0.new/usr/local/bin"
    rm -r "$0.new/conda"
    mv "$0.new" "$0"`
  await run('sh', ['-ec', script, kubernetesLayer])
}
