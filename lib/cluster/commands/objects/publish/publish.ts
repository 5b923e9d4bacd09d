/** Replaces the generated files in an output directory, all or none: it locks, compares, stages, verifies and renames. */

import { realpathSync, statSync } from 'node:fs'
import { relative } from 'node:path'
import { fix } from '@lvs/host/findings'
import { quotePath, UserError } from '@lvs/objects/site'
import type { Deadline } from '@lvs/plugin'
import { codeOf, quoteWord, quoteWords } from '@lvs/plugin/text'
import { refuseAfter } from '#load/user-error.ts'
import { compareOutputDirectory, type DirectoryComparison, listFiles } from './compare-directory.ts'
import { lockDirectory } from './lock.ts'
import type { Publication, PublishReport, PublishSettings, Verification } from './publication.ts'
import { commit, remove, stage } from './stage.ts'
import { isTemporary, removeScratch } from './temporary-files.ts'
import type { StagedPublication } from './verification.ts'

/** What publish() would do, without the verification. Nothing is written. */
export function previewPublication(publication: Publication, settings: PublishSettings = {}): PublishReport {
  try {
    const directory = findDirectory(publication.folder)
    return reportOf(compareOutputDirectory(publication, settings, directory), directory)
  } catch (error) {
    return refuse(error, publication)
  }
}

/**
 * Writes the files of a publication. The monitoring system verifies the new files together with its whole configuration
 * first, and only then are they renamed into their places. So a reload never reads a broken configuration. If anything
 * is refused, or the deadline ends the run before the first rename, no file changes.
 */
export async function publish(
  publication: Publication,
  deadline: Deadline,
  settings: PublishSettings = {},
): Promise<PublishReport> {
  try {
    const directory = findDirectory(publication.folder)
    const unlock = await lockDirectory(directory, deadline)
    try {
      // A killed run may have left hard links. Removing one changes the ctime of its file, so do that before the comparison.
      for (const path of listFiles(directory).filter(isTemporary)) remove(path)
      const comparison = compareOutputDirectory(publication, settings, directory)
      if (comparison.refused.length > 0 || comparison.changes.length + comparison.removals.length === 0)
        return reportOf(comparison, directory)
      return await replaceFiles({
        publication,
        settings,
        survey: comparison,
        folder: directory,
        deadline,
      }).catch(error => ({ ...refuse(error, publication), kept: comparison.kept }))
    } finally {
      removeScratch(directory)
      unlock()
    }
  } catch (error) {
    return refuse(error, publication)
  }
}

/**
 * Stages the new files, lets the monitoring system verify them, and commits them. `survey` lists what to write and to remove.
 * Files that cannot be verified are written too, unless `settings.verify` demands a verification.
 */
async function replaceFiles(candidate: StagedPublication): Promise<PublishReport> {
  const { survey: comparison, settings, folder, deadline } = candidate
  const discard = stage(comparison.changes)
  try {
    const { remarks = [], ...verification } = await verify(candidate).catch(error =>
      blameCopies(error, comparison),
    )
    if (verification.kind === 'unverified' && settings.verify === true)
      throw new UserError(`the new files cannot be verified: ${verification.reason}`, [
        fix('Run this without --verify, then verify them yourself', `${verification.command}`),
      ])
    if (deadline.signal.aborted)
      throw new UserError('this run was stopped or took too long', [fix('Run this again')])
    commit(comparison.changes, comparison.removals)
    return reportOf({ ...comparison, remarks: [...comparison.remarks, ...remarks] }, folder, verification)
  } finally {
    discard()
  }
}

/**
 * Rethrows a refusal, with a hint if copies of the generated files exist.
 * A refusal that has a hint already stays as it is.
 * The monitoring system may reject the new files because it still reads those of a run for another directory.
 */
function blameCopies(error: unknown, { copies }: DirectoryComparison): never {
  if (!(error instanceof UserError) || error.hint !== undefined || copies.length === 0) throw error
  const hint = [
    fix('An earlier run has made the same files in another place'),
    fix('Remove them', `rm ${quoteWords(copies)}`),
  ]
  throw new UserError(error.message, hint, error.details)
}

/**
 * Lets the monitoring system verify the new files, and loads only the module for that system. Throws if it rejects them.
 * With `isExport`, the user installs the files elsewhere, so nothing can verify them here.
 */
async function verify(candidate: StagedPublication): Promise<Verification> {
  const { isExport, format } = candidate.publication
  if (isExport) return { kind: 'unasked' }
  switch (format) {
    case 'nagios':
      return (await import('./verify-nagios.ts')).verifyNagios(candidate)
    case 'icinga2':
      return (await import('./verify-icinga2.ts')).verifyIcinga2(candidate)
    case 'sudoers':
    case 'prometheus':
      return (await import('./verify-each-file.ts')).verifyEachFile(format, candidate)
    case 'grafana':
    case 'nrpe':
      // Neither program can verify a file. renderNrpe() has already refused each line that NRPE would cut.
      return { kind: 'unasked' }
  }
}

/** Returns the real path of a directory. Throws a UserError if it is missing or not a directory. */
function findDirectory(directory: string): string {
  const stats = statSync(directory, { throwIfNoEntry: false })
  if (stats === undefined)
    throw new UserError(`${quotePath(directory)} does not exist`, [
      fix('Create it', `mkdir -p ${quoteWord(directory)}`),
    ])
  if (!stats.isDirectory()) throw new UserError(`${quotePath(directory)} is not a directory`)
  return realpathSync(directory)
}

function reportOf(
  { changes, unchanged, kept, removals, refused, remarks }: DirectoryComparison,
  directory: string,
  verification: Verification = { kind: 'unasked' },
): PublishReport {
  if (refused.length > 0) return { ...refusedReport(refused), kept, remarks }
  const namesOf = (places: DirectoryComparison['removals']) =>
    places.map(({ path }) => relative(directory, path))
  return {
    written: namesOf(changes),
    unchanged,
    kept,
    removed: namesOf(removals),
    refused,
    remarks,
    verification,
  }
}

function refusedReport(refused: readonly UserError[]): PublishReport {
  return {
    written: [],
    unchanged: [],
    removed: [],
    kept: [],
    refused,
    remarks: [],
    verification: { kind: 'unasked' },
  }
}

/** Turns a refusal or a failed system call into a report. Any other error is a bug and is rethrown. */
function refuse(error: unknown, { folder }: Publication): PublishReport {
  if (codeOf(error) === '' && !(error instanceof UserError)) throw error
  return refusedReport([refuseAfter('write to', folder, error)])
}
