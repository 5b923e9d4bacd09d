/** Runs a command of NRPE on another host, with check_nrpe. */

import { type Deadline, remaining } from '@lvs/plugin'
import { checksum } from '#data/checksum.ts'
import { fix } from '#findings/action.ts'
import { installCommand } from '#probes/install-command.ts'
import { failure, type Outcome, success } from '#probes/outcome.ts'
import type { Probes } from '#probes/probes.ts'
import type { CommandResult } from '#probes/programs/command.ts'
import { openStored } from '#state/stored-file.ts'
import { storedFiles } from '#state/stored-files.ts'
import { listSystems } from '#system/systems.ts'

export interface NrpeRequest {
  readonly address: string
  readonly port: number
  readonly command: string
  /** The longest wait, in seconds. */
  readonly seconds: number
  /** Further options of check_nrpe. */
  readonly words?: readonly string[]
}

/** The directories in which distributions install Nagios plugins. */
export const pluginDirectories: readonly string[] = [
  ...listSystems().map(({ plugins }) => plugins),
  '/usr/local/nagios/libexec',
]

/**
 * Returns the path of check_nrpe.
 * @param given the program that the user has named
 * @param advice the words before the command that installs it
 */
export async function findCheckNrpe(
  given: string | undefined,
  directories: readonly string[],
  advice: string,
  probes: Probes,
): Promise<Outcome<string>> {
  if (given !== undefined) return probes.findProgram(given)
  for (const path of [...directories.map(directory => `${directory}/check_nrpe`), 'check_nrpe']) {
    const found = await probes.findProgram(path)
    if (found.ok) return found
  }
  const hint = [fix(advice, await installCommand('check_nrpe', probes))]
  return failure('missing', 'check_nrpe is not installed on the monitoring host', hint)
}

/**
 * Runs a command on another host with the check_nrpe at the path `program`.
 * If the output is cut off, it tries the other packet version, and saves the one that works for later runs.
 */
export async function runNrpe(
  program: string,
  { address, port, command, seconds, words = [] }: NrpeRequest,
  probes: Probes,
  deadline: Deadline,
): Promise<Outcome<CommandResult>> {
  const ask = async (isVersion3: boolean): Promise<Outcome<CommandResult>> => {
    const wait: number = Math.max(1, Math.floor(Math.min(seconds, remaining(deadline) / 1000 - 1)))
    const all: string[] = [...words, '-H', address, '-p', `${port}`, '-t', `${wait}`, '-c', command]
    const run = await probes.command(program, isVersion3 ? [...all, '-3'] : all, deadline)
    return run.ok ? success({ ...run.value, stdout: run.value.stdout.replace(fallbackNotice, '') }) : run
  }
  // NRPE 3 needs -3, but NRPE 4 refuses it. After a wrong guess, NRPE logs an error, and check_nrpe falls back to version 2.
  const sum: number = checksum(JSON.stringify([[], `nrpe-${address}`, port, program]))
  const key = `${address.replace(/[^\w.-]/g, '_').slice(0, 95)}-${sum.toString(16)}`
  const file = openStored(storedFiles.nrpeVersion, key, probes)
  const isVersion3: boolean = (await file.load()) === '3'
  const first = await ask(isVersion3)
  if (!first.ok || !isCutByNrpe(first.value)) return first
  const second = await ask(!isVersion3)
  if (!second.ok || !isLongerAnswer(second.value, first.value)) return first
  await file.save(isVersion3 ? '4' : '3')
  return second
}

/**
 * The size of an output that NRPE has cut off.
 * A packet of version 2 has 1,023 bytes of text. check_nrpe adds a newline, and half a character grows by up to two bytes.
 */
const cutBytes = { least: 1_024, most: 1_026 }

/** Without TLS, check_nrpe prints this line before the answer in a packet of version 2. */
const fallbackNotice = /^CHECK_NRPE: Receive header underflow.*\n(?!CHECK_NRPE|$)/

/** True if the output has just the length at which NRPE cuts it. */
export function isCutByNrpe({ stdout }: CommandResult): boolean {
  const bytes: number = Buffer.byteLength(stdout)
  return bytes >= cutBytes.least && bytes <= cutBytes.most
}

/**
 * True if the second output continues the one that was cut off.
 * The help of an older check_nrpe is longer too, but it begins differently.
 */
function isLongerAnswer({ stdout }: CommandResult, cut: CommandResult): boolean {
  return Buffer.byteLength(stdout) > cutBytes.most && stdout.startsWith(cut.stdout.slice(0, 4))
}
