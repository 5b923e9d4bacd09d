/** The driver for Debian hosts that systemd-nspawn boots. */
import { type ChildProcess, spawn } from 'node:child_process'
import { randomBytes } from 'node:crypto'
import { once } from 'node:events'
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { uptime } from 'node:os'
import { type Run, type RunOptions, runProgram, usualPath } from '../binary.ts'
import { makeHostPackage } from '../host-package.ts'
import { hostRootOf } from '../host-root.ts'
import type { NeedName } from '../requirements.ts'
import type { System } from '../systems.ts'
import { until } from '../until.ts'
import { type Host, takeOutput } from './host.ts'
import { makeSwitch } from './namespaces.ts'
import type { Driver, Network } from './network.ts'
import { isIpv6, layCables, type Wiring } from './wiring.ts'

export const bootNeeds: readonly NeedName[] = ['netns', 'nspawn', 'cgroups', 'hostRoot', 'deb', 'binaries']

/** A test reaches this limit in seconds only if something is wrong, however busy the machine is. */
const patience: number = 300

export interface BootOptions {
  /** A test on Debian 11 or 13 also needs `debian11` or `debian13`. */
  readonly system?: System
  /** Another root of this system, with more packages. */
  readonly root?: string
  /** Our package is not installed. */
  readonly isStock?: boolean
  /** A folder whose files replace those of the host. */
  readonly layer?: string | undefined
}

export type BootedNetwork<Name extends string> = Network<Name, BootedHost, BootOptions>

/** A start returns when systemd has started all units. Each host finds all others in its /etc/hosts. */
export const systemd: Driver<BootedHost, BootOptions> = {
  makeSwitch,
  async start(wiring, hub, all, { system, root = hostRootOf(system), isStock = false, layer } = {}) {
    const layers: string[] = [root]
    if (!isStock) layers.unshift((await makeHostPackage(system, root)).layer)
    if (layer !== undefined) layers.unshift(layer)
    const host = new BootedHost(wiring, hub, {
      LAYERS: layers.join(':'),
      HOSTS: describeHosts(all),
      INTERFACES: describeInterfaces(wiring),
      SYSCTLS: wiring.sysctls.join('\n'),
    })
    await host.untilBooted().catch(async (error: unknown) => {
      await host[Symbol.asyncDispose]()
      throw error
    })
    return host
  },
}

/** The lines of /etc/hosts. */
export function describeHosts(all: readonly Wiring[]): string {
  return all.map(wiring => `${findAddress(wiring)} ${wiring.name}`).join('\n')
}

function findAddress({ links }: Wiring): string {
  return links.flatMap(({ addresses }) => addresses)[0]?.split('/')[0] ?? '127.0.1.1'
}

/** The plan becomes a file of ifupdown, so that each boot restores it. */
export function describeInterfaces({ links, ip }: Wiring): string {
  const stanzas: string[] = links.flatMap(({ device, addresses }) =>
    addresses.flatMap((address, at) => [
      ...(at === 0 ? [`auto ${device}`] : []),
      `iface ${device} ${isIpv6(address) ? 'inet6' : 'inet'} static`,
      `  address ${address}`,
      ...(isIpv6(address) ? ['  dad-attempts 0'] : []),
    ]),
  )
  return [...stanzas, ...ip.map(command => `  up ip ${command}`)].join('\n')
}

/**
 * The machine of a host. Its disk is a layer in memory above the shared files. Each boot gets a new network namespace and a new
 * uptime, so only files survive a reboot. systemd-nspawn needs a cgroup in each hierarchy, and ends with 133 for a reboot.
 */
const machine = (wiring: Wiring): string => String.raw`mount -t tmpfs -o mode=755 none /run
cd /run
mkdir upper work root
mount -t overlay -o "lowerdir=$LAYERS,upperdir=upper,workdir=work" overlay root
echo $NAME >root/etc/hostname
tr -d - </proc/sys/kernel/random/uuid >root/etc/machine-id
printf '127.0.0.1 localhost\n%s\n' "$HOSTS" >root/etc/hosts
printf '%s\n' "$INTERFACES" >root/etc/network/interfaces.d/eth0
[ -z "$SYSCTLS" ] || printf '%s\n' "$SYSCTLS" >root/etc/sysctl.d/plan.conf
ssh-keygen -q -t ed25519 -N '' -C $NAME -f root/etc/ssh/ssh_host_ed25519_key
start() {
  for hierarchy in /sys/fs/cgroup /sys/fs/cgroup/systemd /sys/fs/cgroup/unified; do
    [ -e $hierarchy/cgroup.procs ] || continue
    mkdir -p $hierarchy/$GROUP/$1
    echo 0 >$hierarchy/$GROUP/$1/cgroup.procs
  done
  up=$(cut -d. -f1 /proc/uptime)
  exec unshare --time --boottime $((1 - up)) --monotonic $((1 - up + SUSPENDED)) \
    systemd-nspawn --quiet --boot --console=pipe --register=no --keep-unit --link-journal=no --resolv-conf=off \
    --timezone=off --capability=CAP_NET_ADMIN --directory=/run/root --machine=$NAME --network-namespace-path=/run/netns/$1
}
for count in $(seq 1000); do
  ip netns add boot-$count
  ${layCables(wiring, 'boot-$count')}
  (start boot-$count) && exit || [ $? = 133 ]
  ${wiring.links.map(({ port }) => `ip link delete ${port}`).join('\n')}
  ip netns delete boot-$count
done`

/** A Debian server with systemd, in a container. host-root.ts lists its packages. */
export class BootedHost implements Host {
  readonly name: string
  /** The first address of its plan. */
  readonly address: string
  /** The process id of its systemd, as seen by this machine. A reboot changes it. */
  pid: number = 0
  private readonly group: string
  private readonly machine: ChildProcess
  private readonly printed: Buffer[] = []

  /** Use `Network.boot`. */
  constructor(wiring: Wiring, hub: Host, settings: Readonly<Record<string, string>>) {
    this.name = wiring.name
    this.address = findAddress(wiring)
    this.group = `lvs-${randomBytes(4).toString('hex')}-${this.name}`
    const words: string[] = [
      ...['--pdeathsig', 'KILL', 'nsenter', '--target', `${hub.pid}`, '--net'],
      ...['unshare', '--mount-proc', '--pid', '--fork', '--kill-child', 'sh', '-ec', machine(wiring)],
    ]
    const env = {
      ...settings,
      NAME: this.name,
      GROUP: this.group,
      SUSPENDED: Math.abs(uptime() - Number(process.hrtime.bigint()) / 1e9).toFixed(),
      PATH: usualPath,
      SYSTEMD_NSPAWN_API_VFS_WRITABLE: 'network',
    }
    this.machine = spawn('setpriv', words, { stdio: ['ignore', 'pipe', 'pipe'], cwd: '/', env })
    for (const readable of [this.machine.stdout, this.machine.stderr])
      readable?.on('data', (part: Buffer) => this.printed.push(part))
  }

  get enter(): readonly string[] {
    return ['nsenter', '--target', String(this.pid), '--all', '--']
  }

  path(file: string): string {
    return `/proc/${this.pid}/root${file}`
  }

  run(words: readonly string[], options?: RunOptions): Promise<Run> {
    return runProgram(words, { inside: this.enter, seconds: patience, ...options })
  }

  /** Types these lines into a bash of root. */
  async shell(lines: string, seconds: number = patience): Promise<string> {
    const options: RunOptions = { env: { HOME: '/root' }, stdin: `cd\n${lines}`, seconds }
    return takeOutput(this.name, lines, await this.run(['bash', '-e'], options))
  }

  /** Runs a check of our package as nobody. */
  check(name: string, argv: readonly string[], options?: RunOptions): Promise<Run> {
    return this.run([`/usr/lib/nagios/plugins/${name}`, ...argv], { user: 'nobody', ...options })
  }

  /** Shuts the host down cleanly, and returns when systemd has started all units again. */
  async reboot(): Promise<void> {
    // The shutdown may end this command before it returns.
    await this.run(['systemctl', 'reboot'])
    await this.untilBooted()
  }

  /** The CPU time of its units and logins since the first boot. The programs of `run` and `shell` do not count. */
  readCpuSeconds(): number {
    return Number(/^usage_usec (\d+)/m.exec(readFileSync(`${this.findGroup()}/cpu.stat`, 'utf8'))?.[1]) / 1e6
  }

  /** The memory of the same processes, without their files: all hosts share those. */
  readMemoryBytes(): number {
    const kibibytes: number[] = listMembers(this.findGroup()).map(pid =>
      Number(/^RssAnon:\s+(\d+)/m.exec(readOfProcess(pid, 'status'))?.[1] ?? 0),
    )
    return 1024 * kibibytes.reduce((sum, kibibyte) => sum + kibibyte, 0)
  }

  /** Waits for the next boot. */
  async untilBooted(): Promise<void> {
    const findNext = (): number | undefined => {
      if (!this.isRunning()) throw new Error(`${this.name} has ended:\n${Buffer.concat(this.printed)}`)
      const pid: number | undefined = findSystemd(this.machine.pid)
      return pid !== this.pid && existsSync(`/proc/${pid}/root/run/systemd/private`) ? pid : undefined
    }
    this.pid = await until(`${this.name} to boot`, findNext, patience)
    const isUp = async () =>
      /^(running|degraded)$/m.test((await this.run(['systemctl', 'is-system-running', '--wait'])).stdout) ||
      undefined
    await until(`systemd of ${this.name} to start its units`, isUp, patience)
  }

  async [Symbol.asyncDispose](): Promise<void> {
    const ended = this.isRunning() ? once(this.machine, 'exit') : undefined
    this.machine.kill('SIGKILL')
    await ended
    await until(`all processes of ${this.name} to end`, () => removeGroups(this.group), patience)
  }

  private findGroup(): string {
    const directories: string[] = ['', '/unified'].map(
      hierarchy => `/sys/fs/cgroup${hierarchy}/${this.group}`,
    )
    return directories.find(directory => existsSync(`${directory}/cpu.stat`)) ?? ''
  }

  private isRunning(): boolean {
    return this.machine.exitCode === null && this.machine.signalCode === null
  }
}

/** The descendants of unshare are the shell of the machine, systemd-nspawn, and systemd. */
function findSystemd(unshare: number | undefined): number | undefined {
  const isSystemd = (pid: number) => readOfProcess(pid, 'comm') === 'systemd\n'
  return childrenOf(unshare).flatMap(childrenOf).flatMap(childrenOf).find(isSystemd)
}

function childrenOf(pid: number | undefined): number[] {
  return readOfProcess(pid, `task/${pid}/children`).split(' ').filter(Boolean).map(Number)
}

/** The processes of a cgroup and of those below it. None if it has just been removed. */
function listMembers(group: string): number[] {
  try {
    const own: number[] = readFileSync(`${group}/cgroup.procs`, 'latin1')
      .split('\n')
      .filter(Boolean)
      .map(Number)
    const below = readdirSync(group, { withFileTypes: true }).filter(entry => entry.isDirectory())
    return [...own, ...below.flatMap(({ name }) => listMembers(`${group}/${name}`))]
  } catch {
    return []
  }
}

/** Empty if the process has ended. */
function readOfProcess(pid: number | undefined, file: string): string {
  try {
    return readFileSync(`/proc/${pid}/${file}`, 'latin1')
  } catch {
    return ''
  }
}

/** Only empty cgroups can be removed. Returns undefined while a process remains. */
async function removeGroups(group: string): Promise<true | undefined> {
  const directories: string[] = ['', '/systemd', '/unified']
    .map(hierarchy => `/sys/fs/cgroup${hierarchy}/${group}`)
    .filter(path => existsSync(path))
  if (directories.length === 0) return true
  return (await runProgram(['find', ...directories, '-type', 'd', '-delete'])).exitCode === 0 || undefined
}
