import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync } from 'node:fs'
import { createInterface } from 'node:readline'
import { runBinary, runProgram, runSource } from '../binary.ts'
import { until } from '../until.ts'
import type { Host } from './host.ts'

/** `. scripts/path; SCENES=source vitest run test/scenes` runs the checks from their sources, without a build. */
const runCheck = process.env.SCENES === 'source' ? runSource : runBinary

/** The script of the first process. It finds its pid on this machine, sets up the host, prints the pid, and waits. */
const boot = (name: string) => `set -e
read -r pid _ < /proc/self/stat
mount -t tmpfs -o mode=755 none /run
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
rm -rf /var/tmp/lvs-checks-*
hostname ${name}
ip link set lo up
busybox syslogd -O /var/log/messages
echo $pid
while read -r _; do :; done`

export async function makeHost(name: string): Promise<Host> {
  const words = [
    '--mount',
    '--net',
    '--pid',
    '--uts',
    '--ipc',
    '--fork',
    '--kill-child',
    'bash',
    '--norc',
    '-c',
  ]
  const first = spawn('unshare', [...words, boot(name)], {
    stdio: ['pipe', 'pipe', 'inherit'],
    env: { PATH: '/usr/sbin:/usr/bin:/sbin:/bin' },
    cwd: '/',
  })
  const pid = await readPid(first, name)
  // Without --wd: the host may not have the caller's working folder.
  const enter = ['nsenter', '--target', String(pid), '--all', '--']
  const run: Host['run'] = (words, options) => runProgram(words, { inside: enter, ...options })
  return {
    name,
    pid,
    enter,
    path: file => `/proc/${pid}/root${file}`,
    run,
    shell: async line => {
      const { exitCode, stdout, stderr } = await run(['sh', '-ec', line])
      if (exitCode !== 0) throw new Error(`${name}: ${line}\n${stdout}${stderr}(exit ${exitCode})`)
      return stdout
    },
    check: (check, argv, options) => runCheck(check, argv, { inside: enter, user: 'nobody', ...options }),
    [Symbol.asyncDispose]: async () => {
      if (first.exitCode !== null || first.signalCode !== null) return
      const ended = once(first, 'exit')
      first.kill('SIGKILL')
      await ended
      // The kernel then ends the first process of the host, a little later.
      await until(`${name} to end`, () => (existsSync(`/proc/${pid}/ns/net`) ? undefined : true))
    },
  }
}

async function readPid(first: ChildProcess, name: string): Promise<number> {
  if (first.stdout === null) throw new Error('no stdout')
  for await (const line of createInterface({ input: first.stdout })) return Number(line)
  throw new Error(`the host ${name} did not start`)
}
