import { type ChildProcess, spawn } from 'node:child_process'
import { randomInt, randomUUID } from 'node:crypto'
import { closeSync, openSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:net'
import { join } from 'node:path'
import type { Host } from '../../support/hosts/host.ts'
import { isAlive } from '../../support/process.ts'
import { until } from '../../support/until.ts'

export interface DaemonOptions {
  /** The folder for `printed.txt`, its stdout and stderr. On this machine, it also gets the store. */
  readonly folder: string
  /** The host of a test in which it runs. Default: this machine. */
  readonly host?: Host
  /** Returns undefined until the daemon is ready. */
  ready(): Promise<true | undefined> | true | undefined
}

/** A program in the foreground. `await using` ends it, with all plugins that it has started. */
export interface Daemon extends AsyncDisposable {
  /** Its pid on this machine. */
  pid(): number
  isRunning(): boolean
  /** @throws if it has ended */
  signal(name: NodeJS.Signals): void
  /** Its stdout and stderr. */
  printed(): string
}

/**
 * Starts a program and waits until it is ready.
 * @throws an error with its output if it ends, or is not ready within twenty seconds
 */
export async function startDaemon(words: readonly string[], options: DaemonOptions): Promise<Daemon> {
  const mark = `LVS_TEST_DAEMON=${randomUUID()}`
  const file = join(options.folder, 'printed.txt')
  // Its checks must not write into the store of this machine.
  const store: string[] = options.host ? [] : [`LVS_CHECKS_CACHE=${join(options.folder, 'store')}`]
  const child = launch([...(options.host?.enter ?? []), 'env', '-i', mark, path, ...store, ...words], file)
  const printed = () => readFileSync(file, 'utf8')
  const isRunning = () => child.exitCode === null && child.signalCode === null
  const unwatch = endWithUs(child)
  const daemon: Daemon = {
    isRunning,
    printed,
    pid: () => pidOf(child, options.host !== undefined),
    signal: name => {
      process.kill(daemon.pid(), name)
    },
    [Symbol.asyncDispose]: async () => {
      unwatch()
      await endAll(child.pid, mark)
    },
  }
  try {
    await until(
      `${words[0]} to be ready`,
      () => {
        if (!isRunning()) throw new Error(`${words.join(' ')} has ended:\n${printed()}`)
        return options.ready()
      },
      20,
    )
  } catch (error) {
    await daemon[Symbol.asyncDispose]()
    throw new Error(`${error}\n${printed()}`)
  }
  return daemon
}

const path = 'PATH=/usr/sbin:/usr/bin:/sbin:/bin'

/** The daemon gets its own session. Its workers and most plugins stay in it. */
function launch(words: readonly string[], file: string): ChildProcess {
  const [program = '', ...argv] = words
  const output = openSync(file, 'a')
  const child = spawn(program, argv, { cwd: '/', detached: true, stdio: ['ignore', output, output] })
  closeSync(output)
  child.on('error', () => undefined)
  enlargeShare(child)
  return child
}

/** Some kernels share the processors by session. All plugins of a daemon together would then get as much as one other program. */
function enlargeShare({ pid }: ChildProcess): void {
  try {
    writeFileSync(`/proc/${pid}/autogroup`, '-5')
  } catch {
    // This kernel shares them by thread, or this user may not raise a priority.
  }
}

/** Ends the daemon even if this process is killed: then the stdin of this shell ends. */
function endWithUs({ pid }: ChildProcess): () => void {
  const line = `read -r _; kill -s KILL -- -${pid}`
  const watch = spawn('sh', ['-c', line], { detached: true, stdio: ['pipe', 'ignore', 'ignore'] })
  watch.on('error', () => undefined)
  return () => watch.kill('SIGKILL')
}

/** In the host of a test, the daemon is a child of the program that enters the host. */
function pidOf(child: ChildProcess, hasEntered: boolean): number {
  const pid = child.pid ?? 0
  if (!hasEntered) return pid
  const inside = readFileSync(`/proc/${pid}/task/${pid}/children`, 'latin1').trim()
  if (inside === '') throw new Error('the daemon has ended')
  return Number(inside.split(' ')[0])
}

/**
 * Nagios and Icinga leave running plugins behind. Icinga starts each plugin in its own session, but passes its
 * environment on. NRPE clears the environment, but stays in the session. So one of the two identifies each plugin.
 */
async function endAll(session: number | undefined, mark: string): Promise<void> {
  await until('a daemon and its plugins to end', () => {
    const family = familyOf(session, mark)
    killAll(family)
    return family.length === 0 ? true : undefined
  })
}

function familyOf(session: number | undefined, mark: string): number[] {
  const pids = readdirSync('/proc').filter(name => /^\d+$/.test(name))
  return pids.map(Number).filter(pid => isAlive(pid) && (sessionOf(pid) === session || isMarked(pid, mark)))
}

function sessionOf(pid: number): number | undefined {
  const stat = readOrNothing(`/proc/${pid}/stat`)
  return Number(stat.slice(stat.lastIndexOf(')')).split(' ')[4])
}

function isMarked(pid: number, mark: string): boolean {
  return readOrNothing(`/proc/${pid}/environ`).split('\0').includes(mark)
}

export function readOrNothing(file: string): string {
  try {
    return readFileSync(file, 'latin1')
  } catch {
    return ''
  }
}

function killAll(pids: readonly number[]): void {
  for (const pid of pids) {
    try {
      process.kill(pid, 'SIGKILL')
    } catch {
      // It has just ended.
    }
  }
}

/** A free port of the loopback, below the ports that the kernel gives to clients. */
export async function freePort(): Promise<number> {
  for (;;) {
    const port = randomInt(20_000, 32_000)
    if (await isFree(port)) return port
  }
}

async function isFree(port: number): Promise<boolean> {
  const server = createServer()
  const { promise, resolve } = Promise.withResolvers<boolean>()
  server.once('error', () => resolve(false))
  server.listen(port, '127.0.0.1', () => server.close(() => resolve(true)))
  return await promise
}
