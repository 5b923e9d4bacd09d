import { type ChildProcessWithoutNullStreams, spawn } from 'node:child_process'
import { outputLimits } from '@lvs/checks/core'
import {
  BoundedBytes,
  type CommandOutcome,
  environment,
  explainSystemError,
  explainTimeout,
  killGroup,
  success,
} from '@lvs/checks/probe'
import { type Deadline, raceDeadline } from '@lvs/plugin'
import { stayWord } from '#core/ssh-call.ts'

interface Call {
  readonly stdout: BoundedBytes
  readonly stderr: BoundedBytes
  settle(outcome: CommandOutcome): void
}

/** One ssh, whose remote command may stay for further calls: see `stayWord`. It ends with its input, and so with this process. */
export class SshSession {
  readonly #child: ChildProcessWithoutNullStreams
  /** That of the command line, until the first call has begun. */
  #hasCommand: boolean = true
  #hasEnded: boolean = false
  #call: Call | undefined

  /** @param argv its last word is the command of the first call, and begins with `env` */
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

  /** Returns what an ssh for only this command would. Call it at once for the first command, and then for one at a time. */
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

  /** A running call still gets its answer. */
  end(): void {
    this.#hasEnded = true
    this.#child.stdin.end()
  }

  #read(part: Buffer, { stdout }: Call): void {
    stdout.add(part)
    const [mark, digit = 0] = stdout.bytes.subarray(-2)
    const exitCode: number = '0123'.indexOf(String.fromCharCode(digit))
    // The end of a cut output is lost, so the command must end instead.
    if (stdout.isCut) this.end()
    else if (mark === 0 && exitCode >= 0) this.#finish(exitCode, undefined, -2)
  }

  /** @param end that of the output within the received text */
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
    // The process that keeps the connection has the other ends too.
    for (const stream of this.#child.stdio) stream?.destroy()
  }
}

function askToStay(command: string): string {
  return command.replace(/^env /, `env ${stayWord} `)
}
