/** The driver for hosts that are only namespaces of this machine. */
import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync } from 'node:fs'
import { createInterface } from 'node:readline'
import { noCache, runBinary, runProgram, runSource, usualPath } from '../binary.ts'
import { until } from '../until.ts'
import { type Host, runSync, takeOutput } from './host.ts'
import type { Driver } from './network.ts'
import { wire } from './wiring.ts'

export interface NamespaceOptions {
  /**
   * - `all`, the default: its own network, processes, host name, /run, /dev, /var/log, /etc/keepalived and caches.
   * - `network`: much cheaper. A test must end the programs that it starts there.
   * - `mounts`: it even shares the network of the test.
   */
  readonly isolate?: keyof typeof flags
  /** A folder that replaces all files of this machine. The host only adds /proc and /dev to it. */
  readonly root?: string
}

export interface NamespaceHost extends Host {
  /** Runs `ip` on it, and waits for the end: `host.ip('link', 'set', 'eth0', 'down')`. */
  ip(...words: readonly string[]): void
}

/** The options of both unshare and nsenter. */
const flags = {
  all: ['--mount', '--net', '--pid', '--uts', '--ipc'],
  network: ['--mount', '--net'],
  mounts: ['--mount'],
} as const

export const namespaces: Driver<NamespaceHost, NamespaceOptions> = {
  makeSwitch,
  async start(wiring, hub, _all, options) {
    const host: NamespaceHost = await makeHost(wiring.name, options)
    await hub.shell(wire(wiring, `${host.pid}`), 120).catch(async (error: unknown) => {
      await host[Symbol.asyncDispose]()
      throw error
    })
    return host
  },
}

/** Without IPv6, the switch sends no packets of its own. */
export async function makeSwitch(): Promise<Host> {
  const setting: string = '/proc/sys/net/ipv6/conf/default/disable_ipv6'
  return startHost('switch', { isolate: 'network' }, `[ ! -e ${setting} ] || echo 1 >${setting}`)
}

/** Makes a single host. Its only interface is the loopback. */
export function makeHost(name: string, options: NamespaceOptions = {}): Promise<NamespaceHost> {
  const { isolate = 'all', root } = options
  const usualFiles = { all: ownFiles, network: 'mount -t sysfs sysfs /sys', mounts: '' }
  const steps: string[] = [
    root === undefined
      ? usualFiles[isolate]
      : 'mount -t proc proc "$ROOT/proc"; mount --rbind /dev "$ROOT/dev"',
    isolate === 'all' ? `hostname ${name}` : '',
    isolate === 'mounts' ? '' : 'ip link set lo up',
    isolate === 'all' && root === undefined ? 'busybox syslogd -O /var/log/messages' : '',
  ]
  return startHost(name, options, steps.join('\n'))
}

const ownFiles: string = `mount -t tmpfs -o mode=755 none /run
mount -t proc proc /proc
mount -t sysfs sysfs /sys
mkdir /run/dev
mount -t tmpfs -o mode=755 none /run/dev
for each in null zero full random urandom tty; do
  : > /run/dev/$each
  mount --bind /dev/$each /run/dev/$each
done
ln -s /proc/self/fd /run/dev/fd
mount --move /run/dev /dev
rmdir /run/dev
for each in /var/log /etc/keepalived; do
  mount -t tmpfs -o mode=755 none $each
done
mkdir -p /var/cache/lvs-checks
mount -t tmpfs -o mode=1777 none /var/cache/lvs-checks
mkdir -p /run/var-tmp/work
mkdir -m 1777 /run/var-tmp/upper
mount -t overlay overlay -o lowerdir=/var/tmp,upperdir=/run/var-tmp/upper,workdir=/run/var-tmp/work /var/tmp
rm -rf /var/tmp/lvs-checks-*`

/** `. scripts/path; SCENES=source vitest run --project=system integration/keepalived` runs the checks from their sources, without a build. */
const runCheck = process.env.SCENES === 'source' ? runSource : runBinary

async function startHost(name: string, options: NamespaceOptions, setUp: string): Promise<NamespaceHost> {
  const { isolate = 'all', root } = options
  // The first process finds its pid on this machine, and lives until this process closes its stdin.
  const script: string = `read -r pid _ </proc/self/stat\n${setUp}\necho $pid\nwhile read -r _; do :; done`
  const fork: string[] = isolate === 'all' ? ['--fork', '--kill-child'] : []
  const first: ChildProcess = spawn(
    'unshare',
    [...flags[isolate], ...fork, 'bash', '--norc', '-ec', script],
    {
      stdio: ['pipe', 'pipe', 'inherit'],
      env: { PATH: usualPath, ROOT: root },
      cwd: '/',
    },
  )
  const pid: number = await readPid(first, name)
  // Without --wd: the host may not have the caller's working folder.
  const enter: string[] = ['nsenter', '--target', `${pid}`, ...flags[isolate], '--']
  if (root !== undefined) enter.push('chroot', root)
  else if (isolate !== 'all') enter.push('env', `LVS_CHECKS_CACHE=${noCache.LVS_CHECKS_CACHE}`)
  const run: Host['run'] = (words, given) => runProgram(words, { inside: enter, ...given })
  return {
    name,
    pid,
    enter,
    path: file => `${root ?? `/proc/${pid}/root`}${file}`,
    run,
    shell: async (lines, seconds) => takeOutput(name, lines, await run(['sh', '-ec', lines], { seconds })),
    check: (check, argv, given) => runCheck(check, argv, { inside: enter, user: 'nobody', ...given }),
    ip: (...words) => void runSync({ enter }, ['ip', ...words]),
    [Symbol.asyncDispose]: async () => {
      if (first.exitCode !== null || first.signalCode !== null) return
      const ended = once(first, 'exit')
      first.kill('SIGKILL')
      await ended
      // With processes of its own, the kernel ends the first one a little later.
      await until(`${name} to end`, () => (existsSync(`/proc/${pid}/ns/net`) ? undefined : true))
    },
  }
}

async function readPid(first: ChildProcess, name: string): Promise<number> {
  if (first.stdout === null) throw new Error('no stdout')
  for await (const line of createInterface({ input: first.stdout })) return Number(line)
  throw new Error(`the host ${name} did not start`)
}
