/** The driver for hosts in a guest, whose kernel has IPVS. test/lab/guest/ has the scripts that run there. */
import { realpathSync } from 'node:fs'
import { Turns } from '../../../lib/probe/turns.ts'
import { type Guest, plugins } from '../../lab/machine/guest.ts'
import { asUser, type Run, type RunOptions, usualPath } from '../binary.ts'
import { type Host, takeOutput } from './host.ts'
import type { Driver } from './network.ts'
import { wire } from './wiring.ts'

const modules: readonly string[] = [
  ...['veth', 'bridge', 'ip_vs', 'ip_vs_rr', 'ip_vs_wrr', 'ip_vs_wlc', 'ip_vs_lc', 'ip_vs_sh'],
  ...['ipip', 'ip6_tunnel'],
  // Two directors need these tables at the same time. If one of them made the kernel load a table, the other could fail.
  ...['iptable_mangle', 'ip6table_mangle', 'xt_mark'],
]

/** Checks that run in a guest at the same time. It has one processor, and keepalived always needs some of it. */
const atOnce: number = 4

/** A guest has room for one network, and is its switch `lab`. The end of the guest also ends its hosts. */
export function kernel(guest: Guest): Driver<GuestHost, never> {
  const turns = new Turns(atOnce)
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

type Checker = Pick<Host, 'name' | 'check'>

/** Its shell is dash. A check with a folder in its name is any program of the guest. */
export class GuestHost implements Host {
  readonly name: string
  /** Runs checks in the process of the agent of this host: faster for checks that run again and again. */
  readonly agent: Checker
  /** Runs checks as root. */
  readonly root: Checker
  private readonly guest: Guest
  private readonly turns: Turns

  constructor(guest: Guest, name: string, turns: Turns) {
    this.guest = guest
    this.name = name
    this.turns = turns
    this.agent = { name, check: (check, argv) => turns.run(() => guest.ask(name, [check, ...argv])) }
    this.root = { name, check: (check, argv) => this.checkAs(check, argv, {}) }
  }

  readonly run: Host['run'] = (words, options = {}) => {
    const { env, stdin, cwd = '/', seconds } = options
    const variables: string[] = Object.entries({ PATH: usualPath, ...env }).map(each => each.join('='))
    const command: string = [...asUser(options), 'env', '-i', ...variables, ...words].map(quote).join(' ')
    const start: string = stdin === undefined ? 'exec' : `printf %s ${quote(stdin)} |`
    return this.guest.run(this.name, `cd ${quote(cwd)}\n${start} ${command}\n`, seconds)
  }

  readonly shell: Host['shell'] = async (script, seconds) =>
    takeOutput(this.name, script, await this.guest.run(this.name, script, seconds))

  readonly check: Host['check'] = (name, argv, options) =>
    this.checkAs(name, argv, { user: 'nobody', ...options })

  private checkAs(name: string, argv: readonly string[], options: RunOptions): Promise<Run> {
    // Without guest/fork.c, each program that a check starts would cost more than the check.
    const program: string[] = name.startsWith('/')
      ? [name]
      : ['LD_PRELOAD=/share/fork.so', `${plugins}/${name}`]
    return this.turns.run(() => this.run([...program, ...argv], options))
  }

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

function quote(word: string): string {
  return `'${word.replaceAll("'", `'\\''`)}'`
}
