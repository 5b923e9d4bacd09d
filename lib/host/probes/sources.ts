/**
 * Reads files of the kernel and the output of programs, and validates their format.
 * A text that does not match its format becomes a gap: the result lists the `subject` of the format as "not checked".
 * A format with `isSample` accepts a text that was cut off, because its first lines are enough.
 */

import type { Deadline } from '@lvs/plugin'
import { formatSize, quoteWord } from '@lvs/plugin/text'
import { inspect } from '#findings/action.ts'
import { findMismatch, type OutputFormat } from './formats.ts'
import { type GapRecorder, noteGap } from './gaps.ts'
import { failure, type Outcome, success } from './outcome.ts'
import type { Probes } from './probes.ts'
import { readOutput } from './program-output.ts'
import type { CommandResult } from './programs/command.ts'

/** Returns the directory with the network files of a process, or of the check itself. */
export function netDirectory(pid: number | undefined): string {
  return pid === undefined ? '/proc/net' : `/proc/${pid}/net`
}

/**
 * Reads a file of the kernel and validates its format.
 * A missing file is not a gap: this kernel lacks the feature, or the process has ended.
 */
export async function readKernelFile(
  path: string,
  limit: number,
  format: OutputFormat,
  probes: Pick<Probes, 'readFile' | 'noteGap'>,
): Promise<Outcome<string>> {
  return validateFileText(path, await probes.readFile(path, limit), format, probes)
}

/** Like `readKernelFile`, for the whole lines within the first bytes of a file. The rest is a gap, except with `isSample`. */
export async function readKernelFileStart(
  path: string,
  bytes: number,
  format: OutputFormat,
  probes: Pick<Probes, 'readFileStart' | 'noteGap'>,
): Promise<Outcome<string>> {
  const start = await probes.readFileStart(path, bytes)
  if (!start.ok || start.value.length < bytes) return validateFileText(path, start, format, probes)
  if (format.isSample !== true)
    noteGap(
      { ...format, subject: `some of ${format.subject}` },
      failure('malformed', `${path} is longer than the limit of ${formatSize(bytes)}`),
      probes,
    )
  return validateFileText(
    path,
    success(start.value.subarray(0, start.value.lastIndexOf('\n') + 1)),
    format,
    probes,
  )
}

/** Validates the format of a file that has already been read, and returns its text. */
export function validateFileText(
  path: string,
  file: Outcome<Buffer>,
  format: OutputFormat,
  probes: GapRecorder,
): Outcome<string> {
  if (!file.ok) return file.kind === 'missing' ? file : noteGap(format, file, probes)
  return validateText(file.value.toString('latin1'), path, `head ${quoteWord(path)}`, format, probes)
}

/** Runs a program that needs no privilege, and returns its validated output. */
export async function readProgramOutput(
  [program = '', ...argv]: readonly string[],
  format: OutputFormat,
  probes: Pick<Probes, 'command' | 'noteGap'>,
  deadline: Deadline,
): Promise<Outcome<string>> {
  return validateProgramOutput(
    [program, ...argv],
    await probes.command(program, argv, deadline),
    format,
    probes,
  )
}

/** Validates the output of a program that has already run, and returns it. */
export function validateProgramOutput(
  words: readonly string[],
  answer: Outcome<CommandResult>,
  format: OutputFormat,
  probes: GapRecorder,
): Outcome<string> {
  const command = words.map(quoteWord).join(' ')
  const output = answer.ok
    ? readOutput(command, format.isSample ? keepWholeLines(answer.value) : answer.value)
    : answer
  if (output.ok) return validateText(output.value, `the output of ${command}`, command, format, probes)
  return noteGap(format, { ...output, hint: output.hint ?? [inspect('Run it by hand', command)] }, probes)
}

function keepWholeLines(result: CommandResult): CommandResult {
  const { cut, stdout } = result
  const end = stdout.lastIndexOf('\n') + 1
  return cut && end > 0 ? { ...result, cut: false, stdout: stdout.slice(0, end) } : result
}

function validateText(
  text: string,
  name: string,
  command: string,
  format: OutputFormat,
  probes: GapRecorder,
): Outcome<string> {
  const mismatch = findMismatch(text, format)
  if (mismatch === undefined) return success(text)
  return noteGap(
    format,
    failure('malformed', `${name} ${mismatch}`, [inspect('Look at it', command)]),
    probes,
  )
}
