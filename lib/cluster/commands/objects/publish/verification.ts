/** What the verifiers of Nagios, Icinga 2, sudoers and Prometheus share, to test new files before they replace the old ones. */

import { fix } from '@lvs/host/findings'
import { type CommandResult, findProgram, runCommand } from '@lvs/host/probes'
import { UserError } from '@lvs/objects/site'
import type { Deadline } from '@lvs/plugin'
import { clean, quoteWords, shorten } from '@lvs/plugin/text'
import { secretsExtension } from '../files.ts'
import type { DirectoryComparison } from './compare-directory.ts'
import type { Publication, PublishSettings } from './publication.ts'
import { besideOf, nameFinalPaths } from './temporary-files.ts'

/** The new files, written under temporary names and ready to be verified. */
export interface StagedPublication {
  readonly publication: Publication
  readonly settings: PublishSettings
  readonly survey: DirectoryComparison
  /** The directory of the publication, absolute and without symbolic links. */
  readonly folder: string
  readonly deadline: Deadline
}

/** Which files the monitoring system reads instead of the current ones. All paths are absolute. */
export interface FileSwap {
  /** New files by their final paths. */
  readonly replaced: ReadonlyMap<string, string>
  readonly removed: ReadonlySet<string>
}

export function swapOf({ changes, removals }: DirectoryComparison): FileSwap {
  const objects = changes.filter(({ path }) => !path.endsWith(secretsExtension))
  return {
    replaced: new Map(objects.map(({ path }) => [path, besideOf(path, 'new')])),
    removed: new Set(removals.map(({ path }) => path)),
  }
}

/** Builds the refusal for `--remove`, with the errors of the monitoring system. */
export function refuseRemoval(system: string, errors: readonly string[]): UserError {
  return new UserError(
    `${system} rejects its configuration without the generated files`,
    [fix('Correct these errors. Remove or change your own objects that refer to the generated ones')],
    errors,
  )
}

export function isInstalled(program: string): boolean {
  return findProgram(program) !== undefined
}

export function commandLine(...words: readonly string[]): string {
  return quoteWords(words)
}

/** Runs the program that verifies. */
export async function runVerifier(
  program: string,
  argv: readonly string[],
  deadline: Deadline,
): Promise<CommandResult> {
  const outcome = await runCommand(program, argv, deadline)
  if (outcome.ok) return outcome.value
  if (outcome.kind === 'timeout')
    throw new UserError(`${program} was stopped before it had verified the new files`, [
      fix('Use a longer --timeout'),
    ])
  throw new UserError(`the new files cannot be verified: ${outcome.text}`, outcome.hint)
}

/** Returns up to 12 lines of a program's output, from the first that matches `start`, with the final paths of the new files. */
export function linesFrom(text: string, start = /./): string[] {
  const lines = text.split('\n').filter(line => line.trim() !== '')
  const first = lines.findIndex(line => start.test(line))
  const kept = first === -1 ? lines.slice(-12) : lines.slice(first, first + 12)
  return kept.map(line => shorten(clean(nameFinalPaths(line).trimEnd()), 300))
}

/**
 * The number of a user or a group, given by name or number; undefined if it does not exist. getent(1) knows those of a
 * directory server too.
 */
export async function findId(
  table: 'passwd' | 'group',
  name: string | undefined,
  deadline: Deadline,
): Promise<number | undefined> {
  if (name === undefined || !/^[\w.][\w.@-]*\$?$/.test(name)) return undefined
  const result = await runCommand('getent', [table, name], deadline)
  const [, id] = (result.ok && /^[^:]*:[^:]*:(\d+)/.exec(result.value.stdout)) || []
  return id === undefined ? undefined : Number(id)
}
