/**
 * Runs short read-only programs through one shell, one after the other.
 * Starting ip costs Node.js more than ip itself, and an agent runs a dozen such programs. A shell needs a tenth of that.
 * In any unusual case, the program runs as a child of this process instead.
 */

import { type ChildProcessWithoutNullStreams, spawn } from 'node:child_process'
import type { Readable } from 'node:stream'
import { findOutputLimit, outputLimits } from '@lvs/host/data'
import {
  type CommandOutcome,
  environment,
  explainKill,
  findProgram,
  killGroup,
  limitTime,
  runChild,
  Semaphore,
  startGuarded,
  success,
} from '@lvs/host/probes'
import { BoundedBytes } from '@lvs/host/requests'
import { type Deadline, raceDeadline } from '@lvs/plugin'

/**
 * The script of the shell. It reads one word from each line, and never interprets them. An empty line starts the program.
 * After its success, a zero byte ends both outputs. After a failure, the shell exits.
 */
const script: string = String.raw`while IFS= read -r word; do
  if [ -n "$word" ]; then set -- "$@" "$word"; continue; fi
  "$@" </dev/null || exit
  printf '\0'; printf '\0' >&2; set --
done`

/**
 * The commands that the shell may run. They only read, so they may run twice.
 * They start no other program, and print no zero byte.
 */
const readOnlyCommands: RegExp = /^(?:ip (?!netns )|ss |tc |journalctl |arping -V$)/
const plainWord: RegExp = /^[ -~]+$/
/** How long a command waits for the shell before it runs as a child. A slow program must not hold up the others. */
const maxWaitMs: number = 100

/** Runs programs through a shared shell, which ends with this process. The shell is not used again after a failure. */
export class Starter {
  readonly #suitable: RegExp
  readonly #turns = new Semaphore(1)
  #shell: ChildProcessWithoutNullStreams | undefined
  #hasFailed: boolean = false

  /** `suitable` matches the command lines that the shell may run. */
  constructor(suitable: RegExp = readOnlyCommands) {
    this.#suitable = suitable
  }

  /**
   * Runs a program. A child runs it instead if it is not suitable, if the shell is busy, or if the shell gives no result.
   * Any exit code but 0 ends the shell, and only the child then shows that code and the error.
   */
  readonly run = async (
    program: string,
    argv: readonly string[],
    deadline: Deadline,
  ): Promise<CommandOutcome> => {
    const line: string = [program, ...argv].join(' ')
    const path = this.#suitable.test(line) && argv.every(word => plainWord.test(word)) && findProgram(program)
    if (!path || !(await this.#turns.wait(maxWaitMs))) return runChild(program, argv, deadline)
    const outcome: CommandOutcome | undefined = this.#hasFailed
      ? undefined
      : await this.#ask(program, [path, ...argv], findOutputLimit(line), limitTime(program, deadline))
    this.#hasFailed = outcome?.ok !== true
    this.#turns.giveBack()
    return outcome ?? runChild(program, argv, deadline)
  }

  /** Returns undefined if the program or the shell has failed. */
  async #ask(
    program: string,
    words: readonly string[],
    limit: number,
    deadline: Deadline,
  ): Promise<CommandOutcome | undefined> {
    this.#shell ??= startShell()
    const shell = this.#shell
    if (shell === undefined) return undefined
    const [stdout, stderr] = [new BoundedBytes(limit), new BoundedBytes(outputLimits.other)]
    const expire = (): CommandOutcome => {
      killGroup(shell, program)
      return explainKill(program, deadline, stdout, stderr)
    }
    return raceDeadline<CommandOutcome | undefined>(deadline, expire, async settle => {
      shell.stdin.write(`${words.join('\n')}\n\n`)
      const ends: boolean[] = await Promise.all([
        readOutput(shell.stdout, stdout),
        readOutput(shell.stderr, stderr),
      ])
      if (ends.includes(false)) return settle(undefined)
      const cut: boolean = stdout.isCut || stderr.isCut
      settle(
        success({
          exitCode: 0,
          signal: undefined,
          stdout: stdout.takeText(),
          stderr: stderr.takeText(),
          cut,
        }),
      )
    })
  }
}

function startShell(): ChildProcessWithoutNullStreams | undefined {
  try {
    const start = () => spawn('/bin/sh', ['-c', script], { env: environment, detached: true })
    const shell = startGuarded(start, 'SIGKILL').on(
      'error',
      () => undefined,
    ) as ChildProcessWithoutNullStreams
    shell.stdin.on('error', () => undefined)
    return shell.pid === undefined ? undefined : shell
  } catch {
    return undefined
  }
}

/** Reads up to the zero byte. Returns false if the stream ends before it. */
function readOutput(stream: Readable, bytes: BoundedBytes): Promise<boolean> {
  const { promise, resolve } = Promise.withResolvers<boolean>()
  const fail = (): void => resolve(false)
  const add = (part: Buffer): void => {
    const isLast: boolean = part.at(-1) === 0
    bytes.add(isLast ? part.subarray(0, -1) : part)
    if (!isLast) return
    stream.off('data', add).off('close', fail)
    resolve(true)
  }
  if (stream.destroyed) fail()
  else stream.on('data', add).once('close', fail)
  return promise
}
