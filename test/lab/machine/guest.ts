import { type ChildProcess, spawn } from 'node:child_process'
import {
  chmodSync,
  copyFileSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statfsSync,
  writeFileSync,
} from 'node:fs'
import { copyFile, link, mkdir, readdir, readlink, symlink } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import { createInterface } from 'node:readline'
import { fileURLToPath } from 'node:url'
import type { Run } from '../../support/binary.ts'
import { isAlive } from '../../support/process.ts'
import { buildFolder, built } from './build.ts'
import { bringKeepalived } from './keepalived.ts'
import { chooseProcessor, sumCpuSeconds } from './processor.ts'
import { bundlePrograms, scripts } from './programs.ts'
import { compileProgram, compileShim } from './shim.ts'

const dist = fileURLToPath(new URL('../../../dist', import.meta.url))

/** The folder of the built checks in a guest. */
export const plugins = '/usr/local/lib/nagios/plugins'

/** A virtual machine: Debian's kernel in user mode. Commands go through its console. */
export interface Guest extends AsyncDisposable {
  /**
   * Runs a script of dash (with -e) as root, on a host of the guest or on the guest itself, `lab`. Several can run at the
   * same time.
   * @throws an error if the guest has ended, or if the script takes too long
   */
  run(host: string, script: string, seconds?: number): Promise<Run>
  /** Starts the agent of a host, see guest/agent.ts. Does not wait for it. */
  startAgent(host: string): void
  /** Runs a check in the agent of a host, as nobody. The first word is the name of the check. */
  ask(host: string, words: readonly string[], seconds?: number): Promise<Run>
  /** What it has cost this machine so far. Its own kernel also counts the time in which it had no processor. */
  readCpuSeconds(): number
}

interface Waiting {
  resolve(exitCode: number): void
  reject(error: Error): void
}

/** Lists the processes of the guest: pid, parent, state, the kernel function in which it waits, and the command line. */
const processes = `for each in /proc/[0-9]*; do
    words=$(tr '\\0' ' ' <$each/cmdline | cut -c 1-100) || continue
    [ -n "$words" ] || continue
    set -- $(sed 's/.*) //' $each/stat)
    echo "\${each#/proc/} $2 $1 $(cat $each/wchan) $words"
done 2>/dev/null
`

/** Seconds until a boot or a script counts as hung. On a busy machine both can take ten times as long as usual. */
const patience = 120

export interface GuestOptions {
  /** The guest takes it from the machine only when it needs it. */
  readonly memory?: string
  /** Connects its second console, /dev/tty2, to the terminal of this process. */
  readonly terminal?: boolean
  /** Gives it an eth0, which leads to this tap device. `enter` runs a program in the network namespace of that device. */
  readonly cable?: { readonly tap: string; readonly enter: readonly string[] }
}

/** Boots a guest, which takes about two seconds. */
export async function bootGuest(options: GuestOptions = {}): Promise<Guest> {
  clearAway()
  const taken: number[] = readdirSync(buildFolder)
    .flatMap(name => /^run-\d+-on-(\d+)-/.exec(name)?.[1] ?? [])
    .map(Number)
  const processor: number = chooseProcessor(taken)
  const folder = mkdtempSync(join(buildFolder, `run-${process.pid}-on-${processor}-`))
  // The agents run as nobody, and read their tasks here.
  chmodSync(folder, 0o711)
  for (const name of readdirSync(scripts)) copyFileSync(join(scripts, name), join(folder, name))
  for (const { path, contents } of await bundlePrograms())
    writeFileSync(join(folder, basename(path)), contents)
  await keepDist(join(folder, 'dist'))
  for (const name of ['fork', 'clock'] as const)
    copyFileSync(await compileShim(name), join(folder, `${name}.so`))
  copyFileSync(await compileProgram('server'), join(folder, 'server'))
  await bringKeepalived(join(folder, 'keepalived'))
  const shim = await compileShim('ptrace')
  const child = start(folder, shim, processor, options)
  writeFileSync(join(folder, 'guest.pid'), `${child.pid ?? ''}`)
  const waiting = new Map<string, Waiting>()
  const ready = Promise.withResolvers<void>()
  const messages: string[] = []
  let gone: Error | undefined

  createInterface({ input: child.stdout as NodeJS.ReadableStream }).on('line', line => {
    const [id = '', code] = line.trim().split(' ')
    if (id === 'ready') ready.resolve()
    else waiting.get(id)?.resolve(Number(code))
  })
  createInterface({ input: child.stderr as NodeJS.ReadableStream }).on('line', line => {
    messages.push(line)
    if (messages.length > 200) messages.shift()
  })
  const ended = new Promise<void>(resolve => {
    child.once('error', error => end(error, resolve))
    child.once('close', code =>
      end(new Error(`the guest has ended (${code}): ${messages.slice(-12).join('\n')}`), resolve),
    )
  })
  function end(error: Error, resolve: () => void): void {
    gone = error
    ready.reject(error)
    for (const each of waiting.values()) each.reject(error)
    resolve()
  }

  const timer = setTimeout(
    () => ready.reject(new Error(`the guest did not come up: ${messages.join('\n')}`)),
    patience * 1000,
  )
  const dispose = async () => {
    clearTimeout(timer)
    if (gone === undefined) killGroup(child.pid)
    await ended
    rmSync(folder, { recursive: true, force: true })
  }
  try {
    await ready.promise
  } catch (error) {
    await dispose()
    throw error
  }
  clearTimeout(timer)

  let count = 0
  const run: Guest['run'] = async (host, script, seconds = patience) => {
    if (gone !== undefined) throw gone
    const id = `run-${++count}`
    const path = join(folder, id)
    writeFileSync(`${path}.sh`, script)
    for (const end of ['stdout', 'stderr']) {
      // An agent may write to this file, but may not create one.
      writeFileSync(`${path}.${end}`, '')
      chmodSync(`${path}.${end}`, 0o666)
    }
    const answer = Promise.withResolvers<number>()
    waiting.set(id, answer)
    child.stdin?.write(`${host} ${id}\n`)
    const timer = setTimeout(async () => {
      const what = `${host}: no end after ${seconds} s: ${script}`
      // Show the processes, unless this very list takes too long.
      const seen = script === processes ? '' : await run('lab', processes).then(each => each.stdout, String)
      answer.reject(new Error(`${what}\n${seen}`))
    }, seconds * 1000)
    try {
      const exitCode = await answer.promise
      const [stdout, stderr] = [`${path}.stdout`, `${path}.stderr`].map(file => readFileSync(file, 'utf8'))
      return { exitCode, signal: null, stdout: stdout ?? '', stderr: stderr ?? '' }
    } finally {
      clearTimeout(timer)
      waiting.delete(id)
      for (const end of ['sh', 'stdout', 'stderr']) rmSync(`${path}.${end}`, { force: true })
    }
  }
  const agents = new Set<string>()
  const startAgent = (host: string) => {
    if (!agents.has(host)) child.stdin?.write(`${host} agent\n`)
    agents.add(host)
  }
  const ask: Guest['ask'] = (host, words, seconds) => {
    startAgent(host)
    return run(`${host}.agent`, JSON.stringify(words), seconds)
  }
  const readCpuSeconds = (): number => sumCpuSeconds(child.pid)
  return { run, startAgent, ask, readCpuSeconds, [Symbol.asyncDispose]: dispose }
}

/**
 * Ends guests whose driver was killed, and removes their folders. Most guests end when their console is closed, but one that is
 * just opening it would wait forever.
 */
function clearAway(): void {
  for (const name of readdirSync(buildFolder)) {
    const [, driver] = /^run-(\d+)-/.exec(name) ?? []
    if (driver === undefined || isAlive(Number(driver))) continue
    const folder = join(buildFolder, name)
    killGroup(guestOf(folder))
    rmSync(folder, { recursive: true, force: true })
  }
}

/** The pid of the guest with this folder; undefined if it has ended. Another process may have the same pid then. */
function guestOf(folder: string): number | undefined {
  try {
    const pid = Number(readFileSync(join(folder, 'guest.pid'), 'utf8'))
    return readFileSync(`/proc/${pid}/cmdline`, 'latin1').includes(folder) ? pid : undefined
  } catch {
    return undefined
  }
}

/** Keeps the current built checks: the guest reads them again and again, but a new build would replace them. */
async function keepDist(to: string): Promise<void> {
  await mkdir(to, { mode: 0o755 })
  for (const entry of await readdir(dist, { withFileTypes: true })) {
    const [source, target] = [join(dist, entry.name), join(to, entry.name)]
    if (entry.isSymbolicLink()) await symlink(await readlink(source), target)
    // A link works if both folders are in the same file system.
    else if (entry.isFile()) await link(source, target).catch(() => copyFile(source, target))
  }
}

function start(
  folder: string,
  shim: string,
  processor: number,
  { memory = '2048M', terminal = false, cable }: GuestOptions,
): ChildProcess {
  const words = [
    built.kernel,
    `mem=${memory}`,
    'umid=lab',
    `uml_dir=${folder}/uml/`,
    ...['root=/dev/root', 'rootfstype=hostfs', `rootflags=${built.root}`, 'ro', 'init=/lab-init'],
    // Kernel messages go to stderr, the first console to stdin and stdout.
    ...['con=null', 'con0=null,fd:2', 'con1=fd:0,fd:1'],
    terminal ? 'con2=fd:3,fd:4' : 'con2=null',
    ...(cable === undefined ? [] : [`eth0=tuntap,${cable.tap}`]),
    `LAB_RUN=${folder}`,
    `LAB_DIST=${folder}/dist`,
  ]
  return spawn('taskset', ['--cpu-list', `${processor}`, ...(cable?.enter ?? []), ...words], {
    cwd: folder,
    env: {
      PATH: '/usr/sbin:/usr/bin:/sbin:/bin',
      LD_PRELOAD: shim,
      HOME: folder,
      TMPDIR: memoryFolder(),
    },
    stdio: ['pipe', 'pipe', 'pipe', ...(terminal ? [0, 1] : [])],
    detached: true,
  })
}

/** The folder for the memory of the guest, which is a file. If there is enough room, it is in memory and not on a disk. */
function memoryFolder(): string {
  try {
    const { bavail, bsize } = statfsSync('/dev/shm')
    return bavail * bsize > 4e9 ? '/dev/shm' : tmpdir()
  } catch {
    return tmpdir()
  }
}

/** A guest is a group of processes: its kernel, and one for each address space. */
function killGroup(pid: number | undefined): void {
  if (pid === undefined) return
  try {
    process.kill(-pid, 'SIGKILL')
  } catch {
    // It has just ended.
  }
}
