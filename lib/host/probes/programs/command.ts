/** Runs external programs for the probes, with a fixed PATH, a time limit and a limit on their output. */

import type { ChildProcess } from 'node:child_process'
import { accessSync, constants, existsSync } from 'node:fs'
import { type Deadline, raceDeadline, remaining, withinSeconds } from '@lvs/plugin'
import { quoteWord } from '@lvs/plugin/text'
import { findOutputLimit, outputLimits } from '#data/limits.ts'
import { inspect } from '#findings/action.ts'
import { BoundedBytes } from '#requests/http/bounded-bytes.ts'
import { attempt } from '../attempt.ts'
import { releaseBuffer } from '../force-gc.ts'
import { type Failure, failure, type Outcome, success } from '../outcome.ts'
import { explainSystemError } from '../system-error.ts'
import { loadSpawn, startGuarded } from './kill-children.ts'

/** The exit status and the output of a program. Invalid UTF-8 becomes U+FFFD. */
export interface CommandResult {
  /** undefined if a signal ended the program. */
  readonly exitCode: number | undefined
  readonly signal: string | undefined
  readonly stdout: string
  readonly stderr: string
  /** True if the output was too long and its end is missing. */
  readonly cut: boolean
  /** Only for sudo: why its permissions could not be cached for the next run. */
  readonly unsaved?: Failure
}

/** A result or a failure. If the program was killed, the failure has its output until then, and its time limit. */
export type CommandOutcome =
  | { readonly ok: true; readonly value: CommandResult }
  | (Failure & { readonly said?: Pick<CommandResult, 'stdout' | 'stderr'>; readonly seconds?: number })

/** The directories that are searched instead of the caller's PATH, which is not trusted. */
const directories: readonly string[] = [
  '/usr/local/sbin',
  '/usr/local/bin',
  '/usr/sbin',
  '/usr/bin',
  '/sbin',
  '/bin',
]

/** The whole environment of each program that a check starts. The caller's variables must not change its output. */
export const environment = { PATH: directories.join(':'), LC_ALL: 'C', LANG: 'C' } as const

/** Programs that usually finish at once. If one hangs, the check needs time to report what it knows without it. */
const quick =
  /(?:^|\/)(?:ip|ss|tc|nft|ip6?tables\S*|ipvsadm|netstat|journalctl|dmesg|systemctl|getent|keepalived)$/

type RunCommand = (program: string, argv: readonly string[], deadline: Deadline) => Promise<CommandOutcome>

let start: RunCommand = runChild

/** Makes `runCommand` pass each further program of this process to `delegate`. */
export function delegateCommands(delegate: RunCommand): void {
  start = delegate
}

/**
 * Runs a program without a shell, with the C locale, a clean environment, no stdin and its own process group.
 * At the deadline, it kills the whole group. `program` is a name in one of the system directories, or an absolute path.
 */
export const runCommand: RunCommand = (program, argv, deadline) => start(program, argv, deadline)

/** Like `runCommand`, but always runs the program as a child of this process. */
export async function runChild(
  program: string,
  argv: readonly string[],
  deadline: Deadline,
): Promise<CommandOutcome> {
  const path = locateProgram(program)
  if (!path.ok) return path
  if (deadline.signal.aborted) return explainTimeout(program, deadline)
  // Before version 251, systemctl prints times only with the abbreviation of a time zone, which is ambiguous.
  const env = { ...environment, ...(program === 'systemctl' && { TZ: 'UTC' }) }
  let child: ChildProcess
  try {
    child = startGuarded(
      () => loadSpawn()(path.value, argv, { env, detached: true, stdio: ['ignore', 'pipe', 'pipe'] }),
      signalFor(program),
    )
  } catch (error) {
    return explainSystemError(`cannot run ${program}`, error)
  }
  const runs = (program === 'sudo' ? argv.findLast(word => word.startsWith('/')) : undefined) ?? program
  const limit = findOutputLimit([program, ...argv].join(' '))
  const outcome = await collect(child, program, limit, limitTime(runs, deadline))
  if (!outcome.ok && outcome.kind === 'timeout') await waitForExit(child, deadline)
  return outcome
}

/** Returns the deadline for a program. One that only queries this host gets half of the remaining time. */
export function limitTime(program: string, deadline: Deadline): Deadline {
  const half: number = Math.max(0.1, Math.round(remaining(deadline) / 200) / 10)
  return quick.test(program) ? withinSeconds(half, deadline) : deadline
}

/** Waits up to 0.3 s for a killed child to exit. A program under sudo needs a moment to end. */
async function waitForExit(child: ChildProcess, deadline: Deadline): Promise<void> {
  if (hasEnded(child)) return
  const moment = withinSeconds(Math.min(0.3, remaining(deadline) / 2000), deadline)
  await raceDeadline<unknown>(
    moment,
    () => undefined,
    settle => child.once('exit', settle),
  )
}

export function hasEnded({ exitCode, signalCode }: ChildProcess): boolean {
  return exitCode !== null || signalCode !== null
}

/**
 * Returns the signal that stops a program. sudo gets SIGTERM, because SIGKILL would end only sudo and leave its program
 * running: see withTimeout().
 */
function signalFor(program: string): NodeJS.Signals {
  return program === 'sudo' ? 'SIGTERM' : 'SIGKILL'
}

/** The path of a program; undefined if this user cannot run it. */
export function findProgram(program: string): string | undefined {
  return listCandidates(program).find(isExecutable)
}

function listCandidates(program: string): string[] {
  return program.startsWith('/') ? [program] : directories.map(directory => `${directory}/${program}`)
}

function isExecutable(path: string): boolean {
  // Most directories lack the program, and an exception costs more than this test.
  if (!existsSync(path)) return false
  try {
    accessSync(path, constants.X_OK)
    return true
  } catch {
    return false
  }
}

/** The path of a program, or the reason why this user cannot run it. */
export function locateProgram(program: string): Outcome<string> {
  const path = findProgram(program)
  if (path !== undefined) return success(path)
  const denied = listCandidates(program).find(existsSync)
  if (denied === undefined) return failure('missing', `${program} is not installed`)
  const hint = [inspect('Check who may run it', `ls -l ${quoteWord(denied)}`)]
  return failure('denied', `cannot run ${program}: permission denied`, hint)
}

function collect(
  child: ChildProcess,
  program: string,
  limit: number,
  deadline: Deadline,
): Promise<CommandOutcome> {
  const stdout = new BoundedBytes(limit)
  const stderr = new BoundedBytes(outputLimits.other)
  child.stdout?.on('data', (part: Buffer) => {
    stdout.add(part)
    releaseBuffer(part)
  })
  child.stderr?.on('data', (part: Buffer) => stderr.add(part))
  const expire = () => {
    killGroup(child, program)
    // A grandchild in its own session survives, and keeps the other ends open.
    child.stdout?.destroy()
    child.stderr?.destroy()
    return explainKill(program, deadline, stdout, stderr)
  }
  return raceDeadline<CommandOutcome>(deadline, expire, settle => {
    child.once('error', error => settle(explainSystemError(`cannot run ${program}`, error)))
    // A grandchild may keep the pipes open after the program has ended.
    child.once('exit', () => killGroup(child, program))
    child.once('close', (code, signal) =>
      settle(
        success({
          exitCode: code ?? undefined,
          signal: signal ?? undefined,
          stdout: stdout.takeText(),
          stderr: stderr.bytes.toString(),
          cut: stdout.isCut || stderr.isCut,
        }),
      ),
    )
  })
}

/** Kills the process group of a child. Its id is the child's pid, because the child was started detached. */
export function killGroup({ pid }: ChildProcess, program: string): void {
  // The group may have ended already.
  if (pid) attempt(() => process.kill(-pid, signalFor(program)))
}

/** Returns the failure for a program that has not finished before the deadline. */
export function explainTimeout(program: string, { seconds }: Pick<Deadline, 'seconds'>): Failure {
  if (seconds === 0) return failure('timeout', `no time was left for ${program}`)
  return failure('timeout', `${program} did not finish within ${seconds} s and was killed`)
}

/** The failure of a program that was killed at its deadline, with its output until then. */
export function explainKill(
  program: string,
  deadline: Deadline,
  stdout: BoundedBytes,
  stderr: BoundedBytes,
): CommandOutcome {
  const said = { stdout: stdout.bytes.toString(), stderr: stderr.bytes.toString() }
  return { ...explainTimeout(program, deadline), said, seconds: deadline.seconds }
}
