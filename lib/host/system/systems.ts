import { uniq } from 'es-toolkit/array'

/** The families of distributions, by the names that users write. */
export const families = ['debian', 'redhat'] as const

/** A family of Linux distributions, such as `debian`. */
export type DistributionFamily = (typeof families)[number]

/** Programs of the checks, and tools that grant access. */
export type Tool =
  | 'arping'
  | 'check_nrpe'
  | 'ip'
  | 'iptables'
  | 'ipvsadm'
  | 'keepalived'
  | 'ndisc6'
  | 'nft'
  | 'ping'
  | 'setcap'
  | 'setfacl'
  | 'ss'
  | 'sudo'
  | 'tcpdump'

/** Everything that differs between the families. No other file of the program contains these values. */
export interface DistributionProfile {
  readonly title: string
  /** Values of ID and ID_LIKE in /etc/os-release, in lower case. */
  readonly ids: readonly string[]
  readonly installer: string
  /** The package format, and the installer arguments that install such a file without a prompt. */
  readonly file: { readonly format: 'deb' | 'rpm'; readonly install: string }
  /** The package of each program. */
  readonly packages: Readonly<Record<Tool, string>>
  readonly plugins: string
  readonly nrpe: { readonly folder: string; readonly unit: string; readonly user: string }
  readonly nagios: {
    readonly program: string
    readonly unit: string
    readonly main: string
    /** The directory for object files. Only Debian's main file includes it by default. */
    readonly folder: string
    readonly socket: string
  }
  readonly sshUnit: string
  readonly syslog: string
}

/** The directories of two programs that set up the network on Debian. */
export const networkDirectories = { ifupdown: '/etc/network', netplan: '/etc/netplan' } as const

/** The rules files of IPVS that the boot loads. Red Hat overwrites its file with the table when ipvsadm.service stops. */
export const rulesFiles = { debian: '/etc/ipvsadm.rules', redHat: '/etc/sysconfig/ipvsadm' } as const

/** The systemd unit in the packages of keepalived. */
export const keepalivedUnit = 'keepalived.service'

const sameNames = {
  iptables: 'iptables',
  ipvsadm: 'ipvsadm',
  keepalived: 'keepalived',
  ndisc6: 'ndisc6',
  nft: 'nftables',
  setfacl: 'acl',
  sudo: 'sudo',
  tcpdump: 'tcpdump',
} as const

/** The paths, packages and commands of each family of distributions. */
export const systems: Readonly<Record<DistributionFamily, DistributionProfile>> = {
  debian: {
    title: 'Debian',
    ids: ['debian', 'ubuntu'],
    installer: 'apt-get',
    file: { format: 'deb', install: 'install -y --no-remove -o DPkg::Lock::Timeout=120' },
    packages: {
      ...sameNames,
      arping: 'iputils-arping',
      check_nrpe: 'nagios-nrpe-plugin',
      ip: 'iproute2',
      ping: 'iputils-ping',
      setcap: 'libcap2-bin',
      ss: 'iproute2',
    },
    plugins: '/usr/lib/nagios/plugins',
    nrpe: { folder: '/etc/nagios/nrpe.d', unit: 'nagios-nrpe-server', user: 'nagios' },
    nagios: {
      program: 'nagios4',
      unit: 'nagios4',
      main: '/etc/nagios4/nagios.cfg',
      folder: '/etc/nagios4/conf.d',
      socket: '/var/lib/nagios4/rw/nagios.qh',
    },
    sshUnit: 'ssh',
    syslog: '/var/log/syslog',
  },
  redhat: {
    title: 'Red Hat',
    ids: ['rhel', 'fedora', 'centos', 'rocky', 'almalinux', 'ol', 'amzn', 'openeuler', 'euleros', 'anolis'],
    installer: 'dnf',
    file: { format: 'rpm', install: 'install -y' },
    packages: {
      ...sameNames,
      arping: 'iputils',
      check_nrpe: 'nagios-plugins-nrpe',
      ip: 'iproute',
      ping: 'iputils',
      setcap: 'libcap',
      ss: 'iproute',
    },
    plugins: '/usr/lib64/nagios/plugins',
    nrpe: { folder: '/etc/nrpe.d', unit: 'nrpe', user: 'nrpe' },
    nagios: {
      program: 'nagios',
      unit: 'nagios',
      main: '/etc/nagios/nagios.cfg',
      folder: '/etc/nagios/conf.d',
      socket: '/var/spool/nagios/cmd/nagios.qh',
    },
    sshUnit: 'sshd',
    syslog: '/var/log/messages',
  },
}

/** A command or a path, as it is on each system. */
export type BySystem = (system: DistributionProfile) => string

/** The systems that a host may have: its own, or all if its family is unknown. */
export function listSystems(family?: DistributionFamily): DistributionProfile[] {
  return (family === undefined ? families : [family]).map(each => systems[each])
}

/** Returns the text for a host's distribution. If that is unknown: `ssh (Debian) or sshd (Red Hat)`. */
export function formatForDistribution(family: DistributionFamily | undefined, write: BySystem): string {
  const possible: readonly DistributionProfile[] = listSystems(family)
  const texts = new Set<string>(possible.map(write))
  if (texts.size === 1) return [...texts].join()
  return possible.map(system => `${write(system)} (${system.title})`).join(' or ')
}

/** The command that installs these programs. */
export function install(...programs: readonly Tool[]): BySystem {
  return ({ installer, packages }) =>
    `${installer} install ${uniq(programs.map(program => packages[program])).join(' ')}`
}
