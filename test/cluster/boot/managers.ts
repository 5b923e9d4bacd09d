import { execFile } from 'node:child_process'
import { existsSync, mkdirSync, readFileSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { buildFolder } from '../../lab/machine/build.ts'
import { hostRootOf, hostRootStampOf } from '../../support/host-root.ts'

const layer: string = join(buildFolder, 'boot-managers')

/** A setup enables the program that it needs. */
const install = String.raw`printf '#!/bin/sh\nexit 101\n' >/usr/sbin/policy-rc.d; chmod +x /usr/sbin/policy-rc.d
rm -f /var/lib/apt/lists/*_* /var/cache/apt/*.bin
apt-get -o Acquire::Languages=none update
apt-get install -y --no-install-recommends network-manager netplan.io iptables-persistent firewalld bridge-utils net-tools
# The packages exclude each other, but each setup enables only one of them.
cd /tmp; apt-get download ufw; dpkg --force-breaks --install ufw_*.deb; rm ufw_*.deb
systemctl disable NetworkManager NetworkManager-wait-online netfilter-persistent ufw firewalld
rm -rf /usr/sbin/policy-rc.d /var/lib/apt/lists /var/cache/apt /etc/iptables/rules.v?
: >/etc/resolv.conf
touch /etc/.updated /var/.updated`

const enter = `mkdir memory; mount -t tmpfs none memory; mkdir memory/upper memory/work memory/root
mount -t overlay -o "lowerdir=$ROOT,upperdir=memory/upper,workdir=memory/work" overlay memory/root
mount --rbind /dev memory/root/dev; mount -t proc proc memory/root/proc
cp /etc/resolv.conf memory/root/etc
chroot memory/root sh -ec "$INSTALL"
cp -a memory/upper layer`

/** A layer for a booted host with further programs that manage the network or the packet filter. The first call downloads them. */
export async function makeManagers(): Promise<string> {
  const [stamp, recipe] = [`${layer}.recipe`, `${statSync(hostRootStampOf()).mtimeMs}\n${install}`]
  if (existsSync(stamp) && readFileSync(stamp, 'utf8') === recipe) return layer
  const partial = `${layer}.new`
  for (const each of [stamp, layer, partial]) rmSync(each, { recursive: true, force: true })
  mkdirSync(partial)
  const env = { ...process.env, ROOT: hostRootOf(), INSTALL: install, DEBIAN_FRONTEND: 'noninteractive' }
  await promisify(execFile)('unshare', ['--mount', 'sh', '-ec', enter], { cwd: partial, env })
  renameSync(join(partial, 'layer'), layer)
  rmSync(partial, { recursive: true })
  writeFileSync(stamp, recipe)
  return layer
}
