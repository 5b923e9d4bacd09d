/** One ssh session that stays open, and runs the calls of an agent one after the other. */

import { type ChildProcessWithoutNullStreams, spawn } from 'node:child_process'
import { outputLimits } from '@lvs/host/data'
import {
  type CommandOutcome,
  environment,
  explainSystemError,
  explainTimeout,
  killGroup,
  success,
} from '@lvs/host/probes'
import { BoundedBytes } from '@lvs/host/requests'
import { type Deadline, raceDeadline } from '@lvs/plugin'
import { stayWord } from '#wire/ssh-call.ts'

interface PendingSshCall {
  readonly stdout: BoundedBytes
  readonly stderr: BoundedBytes
  settle(outcome: CommandOutcome): void
}

/**
 * One ssh process whose remote command may keep running for further calls, which `stayWord` requests.
 * Such a command ends each output with a zero byte and its exit code, and reads the next call from stdin, up to a zero byte.
 * It ends with its input, and so with this process.
 */
export class SshSession {
  readonly #child: ChildProcessWithoutNullStreams
  /** True until the first call has begun. Its command is on the command line of ssh. */
  #hasCommand: boolean = true
  #hasEnded: boolean = false
  #call: PendingSshCall | undefined

  /** Starts ssh. The last word of `argv` is the command of the first call, and begins with `env`. */
  constructor(program: string, argv: readonly string[]) {
    const child = spawn(program, argv.with(-1, askToStay(argv.at(-1) ?? '')), {
      env: environment,
      detached: true,
    })
    this.#child = child
    child.stdin.on('error', () => undefined)
    // Between two calls, a host has nothing to send.
    child.stdout.on('data', (part: Buffer) => (this.#call ? this.#read(part, this.#call) : this.#kill()))
    child.stderr.on('data', (part: Buffer) => (this.#call ? this.#call.stderr.add(part) : this.#kill()))
    child.on('error', error => {
      this.#hasEnded = true
      this.#call?.settle(explainSystemError('cannot run ssh', error))
    })
    child.once('exit', () => {
      this.#hasEnded = true
      // A proxy may keep the pipes open.
      killGroup(child, 'ssh')
    })
    child.once('close', (code, signal) => this.#finish(code ?? undefined, signal ?? undefined))
  }

  get hasEnded(): boolean {
    return this.#hasEnded
  }

  /**
   * Runs a command, and returns what a separate ssh for it would return.
   * Call it at once for the first command, and then for one at a time.
   */
  ask(command: string, deadline: Deadline): Promise<CommandOutcome> {
    if (!this.#hasCommand) this.#child.stdin.write(`${askToStay(command)}\0`)
    this.#hasCommand = false
    const expire = (): CommandOutcome => {
      this.#kill()
      return explainTimeout('ssh', deadline)
    }
    return raceDeadline<CommandOutcome>(deadline, expire, settle => {
      const [stdout, stderr] = [new BoundedBytes(outputLimits.other), new BoundedBytes(outputLimits.other)]
      this.#call = { stdout, stderr, settle }
    })
  }

  /** Ends the session. A running call still gets its response. */
  end(): void {
    this.#hasEnded = true
    this.#child.stdin.end()
  }

  /** Collects output, and settles the call when it ends with a zero byte and an exit code from 0 to 3. */
  #read(part: Buffer, { stdout }: PendingSshCall): void {
    stdout.add(part)
    const [mark, digit = 0] = stdout.bytes.subarray(-2)
    const exitCode: number = '0123'.indexOf(String.fromCharCode(digit))
    // The end of a cut output is lost, so the command must end instead.
    if (stdout.isCut) this.end()
    else if (mark === 0 && exitCode >= 0) this.#finish(exitCode, undefined, -2)
  }

  /** Settles the running call. `end` is the position in the received text where its output ends. */
  #finish(exitCode: number | undefined, signal: string | undefined, end?: number): void {
    if (this.#call === undefined) return
    const { stdout, stderr, settle } = this.#call
    this.#call = undefined
    const cut: boolean = stdout.isCut || stderr.isCut
    settle(
      success({ exitCode, signal, stdout: stdout.takeText().slice(0, end), stderr: stderr.takeText(), cut }),
    )
  }

  #kill(): void {
    this.#hasEnded = true
    this.#call = undefined
    killGroup(this.#child, 'ssh')
    // The ssh master process has the other ends of these pipes too.
    for (const stream of this.#child.stdio) stream?.destroy()
  }
}

function askToStay(command: string): string {
  return command.replace(/^env /, `env ${stayWord} `)
}
