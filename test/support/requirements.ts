import { spawnSync } from 'node:child_process'
import { accessSync, constants, existsSync } from 'node:fs'
import { networkInterfaces } from 'node:os'
import { fileURLToPath } from 'node:url'
import { findProgram } from '../../lib/host/probes/programs/command.ts'
import { findEmulator, findNode, hasNode, listEmulatorPackages } from '../../scripts/build/node-runtime.ts'
import { buildGuest, isBuilt } from '../lab/machine/build.ts'
import { downloadBackends, hasBackends, librariesOfBackends } from './backend-files.ts'
import { type ExtendedRoot, hasExtendedRoot, makeExtendedRoot } from './extended-root.ts'
import { downloadKubernetes, gallery, hasKubernetes } from './gallery-root.ts'
import { downloadHabetsArping, habetsArping } from './habets-arping.ts'
import { hasHostRoot, makeHostRoot } from './host-root.ts'
import { icingaDirectorRootOf } from './icinga-director-root.ts'
import { downloadNpm, hasNpmDownloads } from './npm-downloads.ts'
import { downloadOldGlibc, hasOldGlibc } from './old-glibc.ts'
import { isTemplateComplete, makeTemplate } from './root-template.ts'
import { defaultSystem, type System } from './systems.ts'
import { downloadWorkflowLinters, hasWorkflowLinters } from './workflow-linters.ts'

/** Something that the tests of the system and of the lab need, but that not every machine has. */
export interface Requirement {
  met(): boolean
  /** The Debian packages that `npm run test:prepare` installs for it. */
  readonly packages?: readonly string[]
  /** `npm run test:prepare` calls this after the packages are installed. The tests cannot download anything. */
  download?(): Promise<unknown>
  /** What the user must do, if `npm run test:prepare` cannot meet the requirement. */
  readonly remedy?: string
}

/** The example configurations in Debian's package of keepalived. */
export const samples = '/usr/share/doc/keepalived/samples'
const peerDirectory = '/usr/lib/nagios/plugins'
const peers = ['check_tcp', 'check_http', 'check_icmp', 'check_ping', 'check_curl']
const thisFile = fileURLToPath(import.meta.url)
const builtBinary = fileURLToPath(new URL('../../dist/lvs-checks', import.meta.url))

/** The programs that make the .deb for this machine. */
const debPackagers = ['dpkg-deb', 'strip']
/** The programs that make and examine the other packages. */
const packagers = ['rpmbuild', 'lintian', 'rpmlint', 'aarch64-linux-gnu-strip']

/** Ubuntu lacks the keys of Debian. */
const bootstrappers = ['mmdebstrap', 'debian-archive-keyring']

/** The only list of the packages and downloads that tests need. */
export const requirements = {
  root: { met: () => process.getuid?.() === 0, remedy: 'run the tests as root' },
  ip: program('ip', 'iproute2'),
  netns: { met: mayMakeNamespaces, remedy: 'run the tests as root, with CAP_SYS_ADMIN' },
  ipv6: { met: hasIpv6, remedy: 'enable IPv6 on the loopback: sysctl net.ipv6.conf.lo.disable_ipv6=0' },
  tc: program('tc', 'iproute2'),
  nft: program('nft', 'nftables'),
  iptables: program('iptables', 'iptables'),
  ipvsadm: program('ipvsadm', 'ipvsadm'),
  pgrep: program('pgrep', 'procps'),
  git: program('git', 'git'),
  perl: program('perl', 'perl'),
  xz: program('xz', 'xz-utils'),
  bzip2: program('bzip2', 'bzip2'),
  ping: program('ping', 'iputils-ping'),
  netstat: program('netstat', 'net-tools'),
  openssl: program('openssl', 'openssl', 'ca-certificates'),
  strace: program('strace', 'strace'),
  setpriv: program('setpriv', 'util-linux'),
  journald: { met: () => isExecutable('/lib/systemd/systemd-journald'), packages: ['systemd'] },
  keepalived: program('keepalived', 'keepalived'),
  haproxy: program('haproxy', 'haproxy'),
  nginx: program('nginx', 'nginx'),
  curl: program('curl', 'curl'),
  nsd: program('nsd', 'nsd'),
  ldirectord: program('ldirectord', 'ldirectord'),
  // The awk of CentOS. The tests of lvs-copy use each awk of the machine.
  gawk: program('gawk', 'gawk'),
  backEnds: { met: hasBackends, packages: librariesOfBackends, download: downloadBackends },
  samples: {
    met: () => existsSync(samples),
    remedy: 'install keepalived with its documentation: /etc/dpkg/dpkg.cfg.d must not exclude /usr/share/doc',
  },
  macvlan: { met: mayMakeMacvlan, remedy: 'run the tests on a kernel with macvlan: modprobe macvlan' },
  arping: program('arping', 'iputils-arping'),
  ndisc6: program('ndisc6', 'ndisc6'),
  habets: {
    met: () => spawnSync(habetsArping, ['--help']).status === 0,
    packages: ['libnet1', 'libpcap0.8', 'libseccomp2'],
    download: downloadHabetsArping,
  },
  busybox: program('busybox', 'busybox'),
  tcpdump: program('tcpdump', 'tcpdump'),
  setcap: program('setcap', 'libcap2-bin'),
  setfacl: program('setfacl', 'acl'),
  time: program('time', 'time'),
  sudo: program('sudo', 'sudo'),
  sshd: program('sshd', 'openssh-server', 'openssh-client'),
  nagios4: program('nagios4', 'nagios4-core'),
  icinga2: program('icinga2', 'icinga2-bin', 'icinga2-common'),
  nrpe: {
    met: () => findProgram('nrpe') !== undefined && isExecutable(`${peerDirectory}/check_nrpe`),
    packages: ['nagios-nrpe-server', 'nagios-nrpe-plugin'],
  },
  nspawn: program('systemd-nspawn', 'systemd-container'),
  cgroups: {
    met: () => mayAccess('/sys/fs/cgroup', constants.W_OK),
    remedy: 'run the tests as root, where /sys/fs/cgroup is writable',
  },
  ansible: program('ansible-lint', 'ansible-core', 'ansible-lint'),
  actionlint: { met: hasWorkflowLinters, download: downloadWorkflowLinters },
  mandoc: program('mandoc', 'mandoc'),
  chromium: program('chromium', 'chromium'),
  exporter: program('prometheus-node-exporter', 'prometheus-node-exporter'),
  prometheus: program('prometheus', 'prometheus'),
  analyze: program('systemd-analyze', 'systemd'),
  zsh: program('zsh', 'zsh'),
  peers: {
    met: () => peers.every(name => isExecutable(`${peerDirectory}/${name}`)),
    packages: ['monitoring-plugins-basic', 'monitoring-plugins-standard', 'liburiparser1'],
  },
  qemu: {
    met: () => findEmulator('arm64') !== undefined && hasNode('arm64'),
    packages: listEmulatorPackages('arm64'),
    download: () => findNode('arm64', () => undefined),
  },
  deb: {
    met: () => debPackagers.every(name => findProgram(name) !== undefined),
    packages: ['binutils'],
  },
  packagers: {
    met: () => [...debPackagers, ...packagers].every(name => findProgram(name) !== undefined),
    packages: ['rpm', 'lintian', 'rpmlint', 'binutils', 'binutils-aarch64-linux-gnu'],
  },
  bareRoot: {
    met: () => isTemplateComplete(defaultSystem),
    packages: bootstrappers,
    download: () => makeTemplate(defaultSystem),
  },
  hostRoot: hostRoot(defaultSystem),
  debian11: hostRoot('debian-11'),
  debian13: hostRoot('debian-13'),
  galleryRoot: extendedRoot(gallery),
  icingaDirector12: extendedRoot(icingaDirectorRootOf('debian-12')),
  icingaDirector13: extendedRoot(icingaDirectorRootOf('debian-13')),
  kubernetes: { met: hasKubernetes, download: downloadKubernetes },
  oldGlibc: { met: hasOldGlibc, download: downloadOldGlibc },
  npm: { met: hasNpmDownloads, packages: ['git'], download: downloadNpm },
  lab: {
    met: () => isBuilt() && ['gcc', 'cc', 'tcc'].some(name => findProgram(name) !== undefined),
    packages: ['tcc'],
    download: buildGuest,
  },
  binaries: { met: () => isExecutable(builtBinary), remedy: 'npm run build' },
  // NRPE always runs as the user nagios.
  reachable: {
    met: isReachable,
    remedy: 'let every user enter the parent directories (chmod o+x), or clone the project elsewhere',
  },
} as const satisfies Record<string, Requirement>

export type NeedName = keyof typeof requirements

const outsideLab = (Object.keys(requirements) as NeedName[]).filter(
  name => !['lab', 'binaries'].includes(name),
)

/** The requirements of a whole tier, except for the binary, which the command of the tier builds. */
export const requirementsOfTier: Readonly<Record<string, readonly NeedName[]>> = {
  system: outsideLab.filter(
    name =>
      ![
        'npm',
        'actionlint',
        'chromium',
        'qemu',
        'packagers',
        'debian11',
        'galleryRoot',
        'icingaDirector12',
        'icingaDirector13',
        'kubernetes',
        'oldGlibc',
        'ldirectord',
        'gawk',
      ].includes(name),
  ),
  slow: [...outsideLab, 'lab'],
  lab: ['ip', 'lab'],
}

const answers = new Map<NeedName, boolean>()

/** Names the requirements that the machine does not meet, and what to do. Undefined if it meets all of them. */
export function describeMissing(names: readonly NeedName[]): string | undefined {
  const missing = names.filter(name => !isMet(name))
  const remedyOf = (name: NeedName): string | undefined => (requirements[name] as Requirement).remedy
  if (missing.includes('root')) return `missing: root\nfix: ${remedyOf('root')}`
  // The other requirements can be tested only after the packages are installed.
  const installable = missing.filter(name => remedyOf(name) === undefined)
  if (installable.length > 0) return `missing: ${installable.join(', ')}\nfix (as root): npm run test:prepare`
  if (missing.length === 0) return undefined
  return [`missing: ${missing.join(', ')}`, ...missing.map(name => `fix: ${remedyOf(name)}`)].join('\n')
}

function isMet(name: NeedName): boolean {
  const isFound = answers.get(name) ?? requirements[name].met()
  answers.set(name, isFound)
  return isFound
}

function program(name: string, ...packages: readonly string[]): Requirement {
  return { met: () => findProgram(name) !== undefined, packages }
}

function hostRoot(system: System): Requirement {
  return {
    met: () => hasHostRoot(system),
    packages: [...bootstrappers, 'openssh-client'],
    download: () => makeHostRoot(system),
  }
}

function extendedRoot(root: ExtendedRoot): Requirement {
  return {
    ...hostRoot(root.system),
    met: () => hasExtendedRoot(root),
    download: () => makeExtendedRoot(root),
  }
}

/** Makes a namespace to find out, because root in a container often lacks the permission. */
function mayMakeNamespaces(): boolean {
  const ip = findProgram('ip')
  if (ip === undefined || process.getuid?.() !== 0) return false
  const name = `need-${process.pid}`
  const made = spawnSync(ip, ['netns', 'add', name]).status === 0
  return made && spawnSync(ip, ['netns', 'delete', name]).status === 0
}

/** Makes an interface to find out, because the kernel of a container often lacks macvlan. */
function mayMakeMacvlan(): boolean {
  const ip = findProgram('ip')
  if (ip === undefined || !mayMakeNamespaces()) return false
  const name = `need-macvlan-${process.pid}`
  const run = (...words: string[]) => spawnSync(ip, words).status === 0
  if (!run('netns', 'add', name)) return false
  const made =
    run('-n', name, 'link', 'add', 'name', 'a', 'type', 'veth', 'peer', 'name', 'b') &&
    run('-n', name, 'link', 'add', 'link', 'a', 'name', 'c', 'type', 'macvlan')
  return run('netns', 'delete', name) && made
}

function hasIpv6(): boolean {
  return Object.values(networkInterfaces()).some(each => each?.some(({ address }) => address === '::1'))
}

/** True if a user without privileges can read the project's folder. */
function isReachable(): boolean {
  const words = ['--reuid=65534', '--regid=65534', '--clear-groups', 'test', '-r', thisFile]
  return process.getuid?.() === 0 && spawnSync('setpriv', words).status === 0
}

function isExecutable(path: string): boolean {
  return mayAccess(path, constants.X_OK)
}

function mayAccess(path: string, mode: number): boolean {
  try {
    accessSync(path, mode)
    return true
  } catch {
    return false
  }
}
