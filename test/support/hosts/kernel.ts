/**
 * The driver for hosts in a guest, whose kernel has IPVS. The guest is a user-mode Linux, with the scripts in test/lab/guest/,
 * or QEMU, with the units in test/oracle/qemu/guest/.
 */
import { realpathSync } from 'node:fs'
import { Semaphore } from '../../../lib/host/probes/semaphore.ts'
import { type Guest, plugins } from '../../lab/machine/guest.ts'
import { asUser, type Run, type RunOptions, usualPath } from '../binary.ts'
import { type Host, takeOutput } from './host.ts'
import type { Driver } from './network.ts'
import type { Qemu } from './qemu.ts'
import { makeBridges, type Wiring, wire } from './wiring.ts'

const modules: readonly string[] = [
  ...['veth', 'bridge', 'ip_vs', 'ip_vs_rr', 'ip_vs_wrr', 'ip_vs_wlc', 'ip_vs_lc', 'ip_vs_sh'],
  ...['ipip', 'ip6_tunnel'],
  // Two directors need these tables at the same time. If one of them made the kernel load a table, the other could fail.
  ...['iptable_mangle', 'ip6table_mangle', 'xt_mark'],
]

/** Checks that run in a guest at the same time. It has one processor, and keepalived always needs some of it. */
const atOnce: number = 4

/** A guest has room for one network. The end of the guest also ends its hosts. */
export function kernel(guest: Qemu): Driver<QemuHost, never>
export function kernel(guest: Guest): Driver<GuestHost, never>
export function kernel(guest: Guest | Qemu): Driver<Host, never> {
  return 'ownHost' in guest ? driveQemu(guest) : driveUserMode(guest)
}

/** The guest itself is the switch `lab`. */
function driveUserMode(guest: Guest): Driver<GuestHost, never> {
  const turns = new Semaphore(atOnce)
  return {
    async makeSwitch() {
      const hub = new GuestHost(guest, 'lab', turns)
      await hub.shell(`modprobe -a ${modules.join(' ')}
: >/lab/node
mkdir /lab/dev
(cd /dev; cp -a null zero full random urandom tty /lab/dev)
ln -s /proc/self/fd /lab/dev/fd
mount --bind '/host${realpathSync(process.execPath)}' /lab/node`)
      return hub
    },
    async start(wiring, hub) {
      const { name } = wiring
      await hub.shell(`mkfifo /lab/${name}.todo /lab/${name}.up
unshare --net --mount --uts --ipc --pid --fork busybox sh /share/host ${name} /lab/${name}.todo \\
  </dev/null >/dev/null 2>/lab/${name}.stderr &
read -r _ </lab/${name}.up
read -r pid _ </proc/$!/task/$!/children || :
echo $pid >/lab/${name}.pid
${wire(wiring, '$pid')}`)
      return new GuestHost(guest, name, turns)
    },
  }
}

/** All hosts get their cables before the first one starts, because the guest starts its enabled containers by itself. */
function driveQemu(guest: Qemu): Driver<QemuHost, never> {
  const itself = new QemuHost(guest, guest.ownHost)
  let wired: Promise<string> | undefined
  async function makeSwitch(): Promise<Host> {
    await itself.shell('ip netns add switch')
    return new QemuHost(guest, 'switch')
  }
  function wireAll(all: readonly Wiring[]): string {
    const scripts: string[] = all.map(wiring => {
      const { name } = wiring
      const make: string = name === guest.ownHost ? `attach ${name} 1` : `add ${name}`
      return `ip netns ${make}\n${wire(wiring, name, `--net=/run/netns/${name}`)}`
    })
    return `${scripts.join('')}: >/run/wired`
  }
  return {
    makeSwitch,
    async start({ name }, hub, all) {
      wired ??= hub.shell(wireAll(all))
      await wired
      await itself.shell(`[ -d /hosts/${name} ] || exit 0
systemctl --quiet --no-reload enable host@${name}
systemctl start host@${name}`)
      return new QemuHost(guest, name, async () => {
        await (await makeSwitch()).shell(makeBridges(all) + wireAll(all))
      })
    },
  }
}

/** The part of a host that is the same in each guest. */
export abstract class RemoteHost {
  readonly name: string

  constructor(name: string) {
    this.name = name
  }

  protected abstract runScript(script: string, seconds?: number): Promise<Run>

  readonly run: Host['run'] = (words, options = {}) => {
    const { env, stdin, cwd = '/', seconds } = options
    const variables: string[] = Object.entries({ PATH: usualPath, ...env }).map(each => each.join('='))
    const command: string = [...asUser(options), 'env', '-i', ...variables, ...words].map(quote).join(' ')
    const start: string = stdin === undefined ? 'exec' : `printf %s ${quote(stdin)} |`
    return this.runScript(`cd ${quote(cwd)}\n${start} ${command}\n`, seconds)
  }

  readonly shell: Host['shell'] = async (script, seconds) =>
    takeOutput(this.name, script, await this.runScript(script, seconds))

  get pid(): never {
    return this.refuse()
  }

  get enter(): never {
    return this.refuse()
  }

  path(): never {
    return this.refuse()
  }

  private refuse(): never {
    throw new Error(
      `${this.name} is in a guest, so this machine cannot see its files and processes. Use shell().`,
    )
  }
}

type Checker = Pick<Host, 'name' | 'check'>

/** Its shell is dash. A check with a folder in its name is any program of the guest. */
export class GuestHost extends RemoteHost implements Host {
  /** Runs checks in the process of the agent of this host: faster for checks that run again and again. */
  readonly agent: Checker
  /** Runs checks as root. */
  readonly root: Checker
  private readonly guest: Guest
  private readonly turns: Semaphore

  constructor(guest: Guest, name: string, turns: Semaphore) {
    super(name)
    this.guest = guest
    this.turns = turns
    this.agent = { name, check: (check, argv) => turns.run(() => guest.ask(name, [check, ...argv])) }
    this.root = { name, check: (check, argv) => this.checkAs(check, argv, {}) }
  }

  protected runScript(script: string, seconds?: number): Promise<Run> {
    return this.guest.run(this.name, script, seconds)
  }

  readonly check: Host['check'] = (name, argv, options) =>
    this.checkAs(name, argv, { user: 'nobody', ...options })

  private checkAs(name: string, argv: readonly string[], options: RunOptions): Promise<Run> {
    // Without guest/fork.c, each program that a check starts would cost more than the check.
    const program: string[] = name.startsWith('/')
      ? [name]
      : ['LD_PRELOAD=/share/fork.so', `${plugins}/${name}`]
    return this.turns.run(() => this.run([...program, ...argv], options))
  }

  async [Symbol.asyncDispose](): Promise<void> {
    if (this.name === 'lab') return
    const script: string = `read -r pid </lab/${this.name}.pid || exit 0
kill -9 $pid
while [ -e /proc/$pid/ns/net ]; do sleep 0.1; done
rm /lab/${this.name}.*`
    // If the guest has ended, so has the host.
    await this.guest.run('lab', script).catch(() => undefined)
  }
}

/**
 * The guest itself, a container with systemd if the disk has /hosts/NAME, or else a network namespace with the files of the guest.
 * Its shell is bash. It ignores `seconds`, because the speed of QEMU varies too much: qemu.ts has one limit for all scripts.
 */
export class QemuHost extends RemoteHost implements Host {
  private readonly guest: Qemu
  private readonly wireAgain: (() => Promise<void>) | undefined

  constructor(guest: Qemu, name: string, wireAgain?: () => Promise<void>) {
    super(name)
    this.guest = guest
    this.wireAgain = wireAgain
  }

  protected runScript(script: string): Promise<Run> {
    const { name, guest } = this
    if (name === guest.ownHost) return guest.run(script)
    // The switch keeps the mounts of the guest, so that all hosts see the network namespaces that it adds.
    if (name === 'switch') return guest.run(`exec nsenter --net=/run/netns/switch bash -ec ${quote(script)}`)
    return guest.run(`script=${quote(script)}
[ -d /hosts/${name} ] || exec ip netns exec ${name} unshare --uts bash -ec "hostname ${name}; $script"
exec nsenter --all --target "$(pgrep -x systemd -P "$(systemctl show -P MainPID host@${name})")" bash -ec "$script"`)
  }

  readonly check: Host['check'] = (name, argv, options) =>
    this.run([name, ...argv], { user: 'nobody', ...options })

  /** Resets the kernel, and so reboots all hosts. It returns when they have their cables, while systemd still starts units. */
  async reboot(): Promise<void> {
    if (this.name !== this.guest.ownHost) throw new Error(`only ${this.guest.ownHost} can reboot`)
    await this.guest.reboot()
    await this.wireAgain?.()
  }

  /** The hosts of QEMU only end together, with the guest itself. */
  async [Symbol.asyncDispose](): Promise<void> {
    if (this.name === this.guest.ownHost) this.guest[Symbol.dispose]()
  }
}

function quote(word: string): string {
  return `'${word.replaceAll("'", `'\\''`)}'`
}
