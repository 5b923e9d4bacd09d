import { fstatSync } from 'node:fs'
import type { Check, RunEnvironment } from '../check.ts'
import { printResult, type Result, stopSignals } from '../output/print.ts'
import { renderLine } from '../output/render.ts'
import { exitCodes } from '../result/state.ts'
import { run } from './run.ts'
import { AbortableSignal } from './signal.ts'

/** How long a reader of stdout may block a check before the rest of the output is dropped, in ms. */
const maxCheckWait = 2_000

/** /dev/null has the major number 1 and the minor number 3. */
const nullDevice = 0x103

/** Runs a check with the arguments of this process, prints its result, and exits with its code. */
export function runPlugin(check: Check): Promise<never> {
  const signal = new AbortableSignal()
  const surroundings = describeProcess(check.service, undefined)
  return runProcess(check.service, signal, () => run(check, process.argv.slice(2), signal, surroundings))
}

/**
 * Makes this process a plugin. Whatever `start` does, the process prints a first line to stdout and exits with 0 to 3.
 * `service` begins the line about a crash or a failed write.
 * `controller` is aborted by a signal such as SIGTERM, and by a crash.
 * `maxWait` is how long a reader of stdout may block the process, in ms.
 */
export async function runProcess(
  service: string,
  controller: { abort(): void },
  start: () => Promise<Result> | Result,
  maxWait = maxCheckWait,
): Promise<never> {
  for (const name of stopSignals) process.once(name, () => controller.abort())
  process.on('uncaughtException', error => {
    try {
      // Kills the children.
      controller.abort()
    } finally {
      finish(service, crashed(service, error))
    }
  })
  // Icinga would show a warning on stderr as the first line.
  process.removeAllListeners('warning')
  try {
    return finish(service, await start(), maxWait)
  } catch (error) {
    return finish(service, crashed(service, error))
  }
}

/** Returns the environment for a check that has this process to itself. */
export function describeProcess<Probes>(service: string, probes: Probes): RunEnvironment<Probes> {
  const exit = (result: Result): never => finish(service, result)
  return { probes, colour: mayColour(), isTerminal: isTerminal(), exit, isOwnProcess: true }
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

function crashed(service: string, error: unknown): Result {
  const text = error instanceof Error ? `${error.name}: ${error.message}` : String(error)
  return { exitCode: exitCodes.UNKNOWN, stdout: renderLine(service, 'UNKNOWN', `internal error: ${text}`) }
}

function finish(service: string, result: Result, maxWait = maxCheckWait): never {
  const exitCode = printResult(service, result, maxWait)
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
