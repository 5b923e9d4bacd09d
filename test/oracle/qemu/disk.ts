import { execFileSync } from 'node:child_process'
import { hash } from 'node:crypto'
import { cpSync, existsSync, mkdirSync, readdirSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { findProgram } from '../../../lib/host/probes/programs/command.ts'
import { quoteWord } from '../../../lib/plugin/text/shell-word.ts'
import { buildFolder } from '../../lab/machine/build.ts'
import type { Disk } from '../../support/hosts/qemu.ts'
import { enterRoot } from '../../support/root-template.ts'

const packages = [
  ...['linux-image-amd64', 'systemd-sysv', 'systemd-container', 'dbus', 'udev', 'kmod', 'procps', 'netbase'],
  ...['iproute2', 'iputils-ping', 'iputils-arping', 'ethtool', 'sudo', 'openssh-server', 'libatomic1'],
  ...['keepalived', 'ipvsadm', 'nftables', 'iptables', 'ipset', 'firewalld', 'ufw', 'nginx-light', 'curl'],
  ...[
    'ifupdown',
    'ifenslave',
    'vlan',
    'isc-dhcp-client',
    'network-manager',
    'net-tools',
    'busybox',
    'docker.io',
  ],
]

/** Debian 12 as it is installed. Remove this folder to get newer packages. */
const template = join(buildFolder, `vm-root-${hash('sha1', packages.join()).slice(0, 8)}`)

/** The programs that this machine needs, with their packages. */
const tools = { 'qemu-system-x86_64': 'qemu-system-x86', mmdebstrap: 'mmdebstrap', mke2fs: 'e2fsprogs' }

function run(...[command = '', ...argv]: readonly string[]): void {
  execFileSync(command, argv, { stdio: 'inherit' })
}

/** The only step that uses the network. It does nothing the second time. */
export function downloadDebian(): void {
  if (process.getuid?.() !== 0) throw new Error('run this command as root')
  const missing = Object.entries(tools).flatMap(([program, name]) => (findProgram(program) ? [] : [name]))
  if (missing.length > 0) throw new Error(`programs are missing. Run: apt-get install ${missing.join(' ')}`)
  if (existsSync(template)) return
  const partial = `${template}.new`
  mkdirSync(buildFolder, { recursive: true })
  rmSync(partial, { recursive: true, force: true })
  // A small initrd is faster to make and to unpack.
  const modules = `mkdir -p "$1/etc/initramfs-tools/conf.d" && cd "$1/etc/initramfs-tools" && echo MODULES=list >conf.d/vm`
  const drivers = `printf '%s\\n' virtio_pci virtio_blk ext4 crc32c_generic >>"$1/etc/initramfs-tools/modules"`
  run(
    ...['mmdebstrap', '--quiet', '--mode=root', '--variant=minbase', '--dpkgopt=force-unsafe-io'],
    ...['doc', 'man', 'locale'].map(name => `--dpkgopt=path-exclude=/usr/share/${name}/*`),
    ...[`--essential-hook=${modules}`, `--customize-hook=${drivers} && chroot "$1" update-initramfs -u`],
    ...[`--include=${packages.join()}`, 'bookworm', partial],
  )
  renameSync(partial, template)
}

/**
 * Makes a disk with the built checks. guest/ is /vm there.
 * @param install a script in guest/ that sets the hosts up
 * @param recorder becomes `node /usr/local/lib/recorder.cjs`
 */
export function makeDisk(folder: string, dist: string, install: string, recorder?: Buffer): Disk {
  const [root, changes, work] = [join(folder, 'root'), join(folder, 'changes'), join(folder, 'work')]
  for (const each of [root, work, join(changes, 'usr/bin'), join(changes, 'usr/local/lib')])
    mkdirSync(each, { recursive: true })
  cpSync(join(import.meta.dirname, 'guest'), join(changes, 'vm'), { recursive: true })
  const checks = readdirSync(dist).filter(each => /^(?:lvs-checks$|check_)/.test(each))
  run('cp', '-a', ...checks.map(name => join(dist, name)), join(changes, 'usr/bin'))
  if (recorder !== undefined) {
    cpSync(process.execPath, join(changes, 'usr/local/bin/node'))
    writeFileSync(join(changes, 'usr/local/lib/recorder.cjs'), recorder)
  }
  const image = join(folder, 'disk.img')
  const steps = [
    ['mount', '-t', 'overlay', '-o', `lowerdir=${template},upperdir=${changes},workdir=${work}`, 'vm', root],
    [...enterRoot(root), 'env', '-i', 'PATH=/usr/sbin:/usr/bin', 'bash', `/vm/${install}`],
    ['mke2fs', '-q', '-t', 'ext4', '-d', root, image, '4G'],
  ]
  // It has a network of its own, because ufw tries out rules even while it is disabled.
  run('unshare', '--net', '--mount', 'sh', '-ec', steps.map(each => each.map(quoteWord).join(' ')).join('\n'))
  return { image, kernel: join(template, 'vmlinuz'), initrd: join(template, 'initrd.img') }
}
