import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { chownSync, closeSync, constants, mkdtempSync, openSync, rmSync } from 'node:fs'
import { Socket } from 'node:net'
import { setTimeout as pause } from 'node:timers/promises'
import type { ScriptUser } from '@lvs/host/keepalived'
import {
  explainSystemError,
  failure,
  findProgram,
  type Outcome,
  type Probes,
  startGuarded,
  success,
} from '@lvs/host/probes'
import { BoundedBytes } from '@lvs/host/requests'
import type { Deadline } from '@lvs/plugin'
import type { ScriptLaunch } from './launch.ts'

export interface ScriptRun {
  readonly exitCode: number | undefined
  readonly signal: string | undefined
  readonly seconds: number
  /** True if it got SIGTERM at its timeout. */
  readonly isLate: boolean
  /** stdout and stderr, in their order. */
  readonly output: BoundedBytes
}

const maxOutputBytes = 8_192
/** The milliseconds that keepalived waits between SIGTERM and SIGKILL. */
const graceMs = 2_000

/**
 * Runs a script once, with the timeout and the signals of keepalived.
 * After `timeout` seconds its process group gets SIGTERM, and then SIGKILL. `stop` kills the group at once.
 * Like keepalived, it does not end the programs that a script has started in time, such as a restarted service.
 */
export async function runOnce(
  launch: ScriptLaunch,
  timeout: number,
  stop: AbortSignal,
  probes: Probes,
  deadline: Deadline,
): Promise<Outcome<ScriptRun>> {
  const pipe = await openPipe(launch.user, probes, deadline)
  if (!pipe.ok) return pipe
  const [reading, writing] = pipe.value
  const output = new BoundedBytes(maxOutputBytes)
  const reader = new Socket({ fd: reading, writable: false }).on('data', (part: Buffer) => output.add(part))
  const drained = once(reader, 'end').then(() => true)
  const timers: NodeJS.Timeout[] = []
  let isLate = false
  try {
    stop.throwIfAborted()
    const child = start(launch, writing)
    const began: number = performance.now()
    const expire = (): void => {
      isLate = true
      signalGroup(child, 'SIGTERM')
    }
    const kill = (): void => signalGroup(child, 'SIGKILL')
    timers.push(setTimeout(expire, timeout * 1000), setTimeout(kill, timeout * 1000 + graceMs))
    stop.addEventListener('abort', kill)
    const [exitCode, signal] = await once(child, 'exit')
    const seconds: number = (performance.now() - began) / 1000
    for (const timer of timers) clearTimeout(timer)
    // The script has died of our SIGTERM, but its children may have ignored it.
    if (isLate && signal === 'SIGTERM') kill()
    // If the output does not end soon after the script, a program in the background still has the pipe open.
    if (!(await Promise.race([drained, pause(300, false)]))) discardRest(reading)
    if (stop.aborted) return failure('timeout', 'the run was interrupted')
    return success({ exitCode: exitCode ?? undefined, signal: signal ?? undefined, seconds, isLate, output })
  } catch (error) {
    return explainSystemError(`cannot start ${launch.file}`, error)
  } finally {
    for (const timer of timers) clearTimeout(timer)
    reader.destroy()
  }
}

/**
 * Starts the script in its own process group, and closes our copy of the descriptor `output`.
 * spawn() has no option for the umask, so this process changes its own for a moment.
 */
function start(
  { file, argv: [argv0, ...rest], user, environment, folder, umask }: ScriptLaunch,
  output: number,
): ChildProcess {
  const ownUmask: number = process.umask(umask)
  const { uid, gid } = user
  try {
    return startGuarded(
      () =>
        spawn(file, rest, {
          argv0,
          uid,
          gid,
          env: environment,
          cwd: folder,
          detached: true,
          stdio: ['ignore', output, output],
        }),
      'SIGKILL',
    )
  } finally {
    process.umask(ownUmask)
    closeSync(output)
  }
}

/**
 * Opens a FIFO for the output of the script, and returns its descriptors for reading and for writing.
 * The pipes of Node.js are sockets, with which `echo >/dev/stderr` would fail although it works under keepalived.
 */
async function openPipe(
  { uid, gid }: ScriptUser,
  probes: Probes,
  deadline: Deadline,
): Promise<Outcome<readonly [number, number]>> {
  const directory: string = mkdtempSync('/run/lvs-checks-script-')
  const path = `${directory}/output`
  try {
    const made = await probes.command('mkfifo', ['-m', '600', path], deadline)
    if (!made.ok) return made
    chownSync(path, uid, gid)
    return success([openSync(path, constants.O_RDONLY | constants.O_NONBLOCK), openSync(path, 'w')])
  } finally {
    rmSync(directory, { recursive: true })
  }
}

/** Lets cat drain the pipe, which a background program still has open. Without a reader, its next output would end that program. */
function discardRest(reading: number): void {
  spawn(findProgram('cat') ?? 'cat', {
    cwd: '/',
    detached: true,
    stdio: [reading, 'ignore', 'ignore'],
  }).unref()
}

function signalGroup({ pid }: ChildProcess, signal: NodeJS.Signals): void {
  try {
    if (pid !== undefined) process.kill(-pid, signal)
  } catch {
    // ESRCH: the group has already ended.
  }
}
