/** Writes the result of a check to stdout and stderr, and handles a slow reader and a failed write. */

import { fstatSync, ftruncateSync, readFileSync, writeSync } from 'node:fs'
import { exitCodes } from '../result/state.ts'
import { codeOf, describeSystemError } from '../text/system-error.ts'
import { nagiosBlock, renderLine } from './render.ts'

/** The output and the exit code of a check. Running a check has no other effect: no print, no exit, no module state. */
export interface Result {
  readonly exitCode: 0 | 1 | 2 | 3
  readonly stdout: string
  /** Remarks of a command for people. Checks never set it: a monitoring system would show it instead of the result. */
  readonly stderr?: string
}

interface Unwritten {
  readonly error: unknown
  /** The bytes that were written before. */
  readonly written: number
}

/**
 * Prints a result, and returns the exit code of the process. `service` begins the message about a failed write.
 * `maxWait` is how long a reader may block the output, in ms.
 */
export function printResult(service: string, result: Result, maxWait: number): Result['exitCode'] {
  const lost = write(1, result.stdout, maxWait)
  const lostRemarks = write(2, result.stderr ?? '', maxWait)
  // After a check has ended, a Nagios worker reads only `nagiosBlock` more bytes.
  if (Buffer.byteLength(result.stdout) > nagiosBlock) waitForNagios()
  // A reader such as head(1) has closed the pipe on purpose.
  if (lost !== undefined && codeOf(lost.error) !== 'EPIPE') {
    const diagnosis = result.exitCode === exitCodes.OK ? '' : result.stdout
    // A packed program may have given stderr another descriptor.
    write(process.stderr.fd, describeUnwritten(service, lost.error) + diagnosis, maxWait)
    discardFragment(lost)
  }
  return (lost ?? lostRemarks) === undefined ? result.exitCode : afterFailedWrite(result.exitCode)
}

/** Returns the exit code after a failed write. That is never a success, but it must not hide an alarm. */
export function afterFailedWrite(exitCode: Result['exitCode']): Result['exitCode'] {
  return exitCode === exitCodes.OK ? exitCodes.UNKNOWN : exitCode
}

/** The line for stderr after a failed write to stdout. */
export function describeUnwritten(service: string, error: unknown): string {
  return renderLine(service, 'UNKNOWN', `cannot write the output: ${describeSystemError(error)}`)
}

/** Writes the whole text, even if the pipe is full for a moment. */
function write(descriptor: number, text: string, maxWait: number): Unwritten | undefined {
  const bytes = Buffer.from(text)
  const began = Date.now()
  for (let written = 0; written < bytes.length; ) {
    try {
      written += writeSync(descriptor, bytes, written)
    } catch (error) {
      if (codeOf(error) !== 'EAGAIN' || Date.now() - began > maxWait) return { error, written }
      // No listener runs while this thread waits, so the signals must end the process themselves.
      if (maxWait === Infinity) for (const name of stopSignals) process.removeAllListeners(name)
      sleep(5)
    }
  }
  return undefined
}

/**
 * Waits up to a second until a parent Nagios worker has read the output, because a busy worker would cut it.
 * The write has woken the worker. It only sleeps again (state S) when it has read everything.
 */
function waitForNagios(): void {
  const readParent = (name: string): string => readFileSync(`/proc/${process.ppid}/${name}`, 'latin1')
  try {
    if (!readParent('cmdline').includes('\0--worker\0')) return
    for (let pauses = 0; pauses < 200 && !readParent('stat').includes(') S '); pauses++) sleep(5)
  } catch {
    // Without /proc, the output only has the usual risk.
  }
}

function sleep(ms: number): void {
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ms)
}

/** The signals that ask a process to end. */
export const stopSignals = ['SIGTERM', 'SIGINT', 'SIGHUP'] as const

/**
 * Empties the file of `>FILE` after a failed write, because half a script or half the metrics would look like the whole.
 * A file with other content stays.
 */
function discardFragment({ written }: Unwritten): void {
  try {
    const about = fstatSync(1)
    if (about.isFile() && about.size === written) ftruncateSync(1)
  } catch {
    // The exit code still shows the failure.
  }
}
