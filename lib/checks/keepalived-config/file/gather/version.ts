/** Handles a version of keepalived that is unreadable, only assumed, or outside the range that the keyword tables know. */

import { fix, inspect } from '@lvs/host/findings'
import {
  assumesVersion,
  type ConfigFiles,
  changes,
  isNewer,
  newestVersion,
  oldestVersion,
  readFiles,
  unknownVersion,
} from '@lvs/host/keepalived-conf'
import { failure, type GapRecorder, noteGap } from '@lvs/host/probes'
import { uniq } from 'es-toolkit/array'
import { stateOf } from '../../rules.ts'
import { allowForUnknownFiles, type CheckedConfig } from './unknown-files.ts'

/**
 * Notes a gap if the check does not know the version of keepalived.
 * Only this check does so, so that `lvs-checks status` shows it once.
 */
export function noteUnknownVersion(files: ConfigFiles, isContained: boolean, probes: GapRecorder): void {
  if (!isVersionUnknown(files)) return
  const { version } = files
  if (version === unknownVersion) {
    const text = `cannot read the version of keepalived from its program: the check reads the file as ${newestVersion} does`
    const hint = [
      inspect(`Find the version${isContained ? ' in the container' : ''}`, 'keepalived --version'),
      fix('Then use --keepalived-version VERSION'),
    ]
    noteGap('the version of keepalived', failure('malformed', text, hint), probes)
    return
  }
  const isOld = isNewer(oldestVersion, version)
  const text = `the check knows keepalived ${oldestVersion} to ${newestVersion}: it reads the file as ${isOld ? oldestVersion : newestVersion} does`
  const hint = isOld ? fix('Upgrade keepalived') : fix('Upgrade these checks, or add --keepalived-test')
  noteGap(`keywords of keepalived ${version}`, failure('malformed', text, [hint]), probes)
}

/**
 * True if the version of keepalived is unreadable or not known to the check.
 * False for a copy and for a host without keepalived, which have no version.
 */
export function isVersionUnknown({ version, isVersionUnreadable }: ConfigFiles): boolean {
  return version === unknownVersion ? isVersionUnreadable === true : !isKnown(version)
}

/** The maximum size of a configuration that is tried with other versions. Each version costs one more pass through the files. */
const maxLines = 2_000

/**
 * For a file without problems and without a known version: the newest version in which it has a problem. Only the versions
 * that change how keepalived reads a file are tried, and the oldest one, which has the fewest keywords.
 */
export function findFailingVersion(
  { files, read, diagnostics }: CheckedConfig,
  isCopy: boolean,
): string | undefined {
  const hasProblem = (all: CheckedConfig['diagnostics']): boolean =>
    all.some(({ rule }) => !['OK', 'advice'].includes(stateOf(rule)))
  if (!assumesVersion(files) || read.parsed.lines > maxLines || hasProblem(diagnostics)) return undefined
  const { sources, configId } = files
  return uniq([oldestVersion, ...Object.values(changes).map(({ since }) => since)]).findLast(
    version =>
      isKnown(version) &&
      hasProblem(
        allowForUnknownFiles(readFiles({ sources, configId, version, diagnostics: [] }), isCopy).diagnostics,
      ),
  )
}

/** False for a release that the keyword tables do not know. */
export function isKnown(version: string): boolean {
  return !isNewer(oldestVersion, version) && !isNewer(version, newestVersion)
}
