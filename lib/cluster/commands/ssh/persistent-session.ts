/**
 * Keeps `lvs-checks ssh-command` running for the next snapshot of `lvs-checks serve` (ADR 0021).
 * The start of Node.js is most of the cost of a call that it only passes to the privileged helper.
 */

import { readSync } from 'node:fs'
import { type FailedHelperCall, programService } from '@lvs/checks/runtime'
import type { Signal } from '@lvs/plugin'
import { printResult, type Result } from '@lvs/plugin/runner'
import { stayWord } from '#wire/ssh-call.ts'
import { forwardToHelper } from './forward.ts'

/** The maximum length of a command, in bytes. Linux allows an environment variable of 128 KiB. */
const maxCommandLength: number = 130_000

/**
 * Like `forwardToHelper`, but it also handles further calls that `lvs-checks serve` sends on stdin.
 * It returns for the last one, or ends the process.
 * Each call gets a new worker of the privileged helper, and the same restrictions of the key.
 */
export async function forwardCalls(
  argv: readonly string[],
  signal: Signal,
): Promise<Result | FailedHelperCall | undefined> {
  let answer = await forwardToHelper(argv, signal)
  while (answer && 'exitCode' in answer && process.env.SSH_ORIGINAL_COMMAND?.startsWith(`env ${stayWord} `)) {
    printResult(programService, { ...answer, stdout: `${answer.stdout}\0${answer.exitCode}` }, Infinity)
    // Hide `ssh-command` from the command line: the setup takes such a process for a running check, and waits for it.
    process.title = 'lvs-checks: for serve'
    process.env.SSH_ORIGINAL_COMMAND = readCommand() ?? process.exit(0)
    answer = await forwardToHelper(argv, signal)
    // Without the privileged helper, a check would run in this process, which may be older than the package.
    if (answer === undefined)
      process.execve?.(process.execPath, [process.execPath, 'ssh-command', ...argv], process.env)
    if (answer && 'problem' in answer) return { ...answer, hasStayed: true }
  }
  return answer
}

/**
 * Reads the next NUL-terminated command from stdin; serve sends one at a time.
 * Returns undefined at the end of the input, and for a command that is too long.
 */
function readCommand(): string | undefined {
  const bytes: Buffer = Buffer.allocUnsafe(maxCommandLength)
  for (let size = 0, read = 1; read > 0 && size < maxCommandLength; ) {
    read = readSync(0, bytes, size, maxCommandLength - size, null)
    size += read
    const end: number = bytes.subarray(0, size).indexOf(0)
    if (end >= 0) return bytes.toString('utf8', 0, end)
  }
  return undefined
}
