/**
 * The launcher: a small child process that starts the programs of the checks for `lvs-checks serve`.
 * To start a program, Linux first copies the page tables of its parent.
 * That would cost serve several times as much as a ping.
 */

import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { type CommandOutcome, runChild } from '@lvs/host/probes'
import { type Deadline, remaining, type Signal } from '@lvs/plugin'
import type { Log } from '../log.ts'
import { type Channel, openChannel } from './channel.ts'
import { type SerializedDeadline, serializeDeadline, toDeadline } from './serialized-deadline.ts'

/** The functions that the launcher runs for its parent. */
const launcherFunctions = {
  command: (signal: Signal, program: string, argv: readonly string[], limit: SerializedDeadline) =>
    runChild(program, argv, toDeadline(limit, signal)),
}

/** A launcher that has not responded this long after the deadline of a program hangs, and is killed. */
const launcherGraceMs: number = 10_000
/** The minimum time between two starts of the launcher, so that a broken one does not cost a start for each program. */
const restartMs: number = 60_000

/** The main function of the launcher. It ends with the process that has started it. */
export async function launchPrograms(): Promise<void> {
  openChannel(
    { postMessage: message => process.send?.(message, () => undefined), on: process.on.bind(process) },
    launcherFunctions,
  )
  if (process.connected) await once(process, 'disconnect')
}

interface LauncherProcess {
  readonly child: ChildProcess
  readonly channel: Channel<typeof launcherFunctions>
}

/** Starts the launcher when it is needed. While it does not work, this process starts the programs itself. */
export class Launcher {
  readonly #words: readonly string[]
  readonly #log: Log
  #running: LauncherProcess | undefined
  #nextStart: number = 0

  /** @param words a program that calls launchPrograms() */
  constructor(words: readonly string[], log: Log) {
    this.#words = words
    this.#log = log
  }

  readonly run = async (
    program: string,
    argv: readonly string[],
    deadline: Deadline,
  ): Promise<CommandOutcome> => {
    let timer: NodeJS.Timeout | undefined
    try {
      if (performance.now() >= this.#nextStart) this.#running ??= this.#start()
      if (this.#running !== undefined) {
        const { child, channel } = this.#running
        timer = setTimeout(() => child.kill('SIGKILL'), remaining(deadline) + launcherGraceMs)
        return await channel.call('command', deadline.signal, program, argv, serializeDeadline(deadline))
      }
    } catch (error) {
      this.#log.seldom(`the launcher of programs has failed: ${error}`)
    } finally {
      clearTimeout(timer)
    }
    // The programs of the checks change nothing, so they may run twice.
    return runChild(program, argv, deadline)
  }

  #start(): LauncherProcess {
    this.#nextStart = performance.now() + restartMs
    const [program = '', ...argv] = this.#words
    const child = spawn(program, argv, {
      stdio: ['ignore', 'ignore', 'inherit', 'ipc'],
      serialization: 'advanced',
      detached: true,
    })
    const channel = openChannel<typeof launcherFunctions>(
      { postMessage: message => child.send(message), on: child.on.bind(child) },
      {},
    )
    const end = (reason: unknown): void => {
      if (this.#running?.child === child) this.#running = undefined
      channel.close(reason)
    }
    child.on('error', end).once('exit', (code, signal) => end(`it has ended with ${signal ?? code}`))
    return { child, channel }
  }
}
