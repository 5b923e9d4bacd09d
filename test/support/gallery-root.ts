/** The files of the booted hosts of the gallery: the usual root, with the programs that run behind a proxy. */
import { execFile } from 'node:child_process'
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { findProgram } from '../../lib/host/probes/programs/command.ts'
import { buildFolder } from '../lab/machine/build.ts'
import type { ExtendedRoot } from './extended-root.ts'
import { defaultSystem } from './systems.ts'

const run = promisify(execFile)

export const galleryRoot: string = join(buildFolder, defaultSystem, 'gallery-root')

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

export const gallery: ExtendedRoot = { system: defaultSystem, path: galleryRoot, installed, finish }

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
