import { fstatSync } from 'node:fs'
import { splitWords } from '../core/shell-word.ts'
import { isAgentCheck, newerOptionsVariable, sshVariable } from '../core/ssh-call.ts'
import { waitForClosing } from '../probe/net/closing.ts'
import { withGuard } from '../probe/programs/kill-children.ts'
import { type Signal, Switch } from '../probe/signal.ts'
import type { Check } from './check.ts'
import { hasDoor } from './door/settings.ts'
import { printResult, stopSignals } from './print.ts'
import { world } from './real-probes.ts'
import { type Result, reportUnknown, run, type Surroundings } from './run.ts'

/** How long a reader of stdout may block a check before the rest of the output is dropped, in ms. */
const checkPatience = 2_000
/** /dev/null has the major number 1 and the minor number 3. */
const nullDevice = 0x103

/**
 * Runs one check as a process: prints its result and exits with its code. Whatever happens, the process prints a first
 * line to stdout and exits with 0 to 3. Checks use stderr only if they cannot write to stdout.
 */
export function main(start: (signal: AbortSignal) => Promise<Result> | Result): Promise<never> {
  const controller = new AbortController()
  // A person may read the output of a command in a pager, at any speed.
  return runProcess(controller, () => start(controller.signal), Number.POSITIVE_INFINITY)
}

async function runProcess(
  controller: { abort(): void },
  start: () => Promise<Result> | Result,
  patience = checkPatience,
): Promise<never> {
  for (const name of stopSignals) process.once(name, () => controller.abort())
  process.on('uncaughtException', error => {
    try {
      // Kills the children.
      controller.abort()
    } finally {
      finish(crashed(error))
    }
  })
  // Icinga would show a warning on stderr as the first line.
  process.removeAllListeners('warning')
  try {
    const result: Result = await withGuard(start)
    await waitForClosing()
    return finish(result, patience)
  } catch (error) {
    return finish(crashed(error))
  }
}

/** Runs a check with the words of this process: in the executable, or from its source with `node plugins/check_x.ts`. */
export function mainOf(check: Check): Promise<never> {
  const newer = process.env[sshVariable] && process.env[newerOptionsVariable]
  const words = [...process.argv.slice(2), ...(newer ? splitWords(newer) : [])]
  // Node would have to load AbortController first.
  const signal = new Switch()
  const runHere = () => runWithBestSight(check, words, signal, ownProcess())
  if (process.env[sshVariable] !== 'sudo') return runProcess(signal, runHere)
  return runProcess(
    signal,
    async () => (await (await import('./as-root.ts')).runAsRoot(check.name, words, signal)) ?? runHere(),
  )
}

/** Runs a check behind the door if this user has one, and otherwise in this process. */
export async function runWithBestSight(
  check: Check,
  words: readonly string[],
  signal: Signal,
  surroundings: Surroundings,
): Promise<Result> {
  if (!isAgentCheck(check.name) || !hasDoor()) return run(check, words, signal, surroundings)
  return (await import('./door/call.ts')).runBehindDoor(check, words, signal, surroundings)
}

/** The surroundings of a check that has this process for itself. */
export function ownProcess(): Surroundings {
  return { probes: world, colour: mayColour(), isTerminal: isTerminal(), exit: finish, isOwnProcess: true }
}

/** Whether stdout is a terminal and plain text was not requested (https://no-color.org). */
export function mayColour(): boolean {
  return (process.env.NO_COLOR ?? '') === '' && process.env.TERM !== 'dumb' && isTerminal()
}

function isTerminal(): boolean {
  try {
    // This recognises pipes, files, sockets and /dev/null without process.stdout, which loads all of Node's streams.
    const stdout = fstatSync(1)
    return stdout.isCharacterDevice() && stdout.rdev !== nullDevice && process.stdout.isTTY === true
  } catch {
    return false
  }
}

function crashed(error: unknown): Result {
  const text = error instanceof Error ? `${error.name}: ${error.message}` : String(error)
  return reportUnknown(`internal error: ${text}`)
}

function finish(result: Result, patience = checkPatience): never {
  const exitCode = printResult(result, patience)
  if (process.getActiveResourcesInfo().includes('GetAddrInfoReqWrap')) leaveResolver(exitCode)
  process.exit(exitCode)
}

/**
 * Exits although the system's resolver is still waiting for an answer. Node would wait for its thread: with three dead
 * name servers, a check with a limit of 10 s would run for 30 s. A process that executes another program drops its threads.
 */
function leaveResolver(exitCode: number): void {
  try {
    process.execve?.('/bin/sh', ['sh', '-c', `exit ${exitCode}`], {})
  } catch {
    // Without a shell the exit is late, but correct.
  }
}
