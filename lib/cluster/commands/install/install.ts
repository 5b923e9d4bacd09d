import { lstatSync, readlinkSync, renameSync, statSync, symlinkSync, unlinkSync } from 'node:fs'
import { basename, join, resolve } from 'node:path'
import { explainSystemError } from '@lvs/host/probes'
import { type Result, renderLine } from '@lvs/plugin/runner'
import { quote, quoteWord } from '@lvs/plugin/text'
import { makeResult, reportUnknown } from '#load/options/command.ts'
import { listBarriers } from '../permissions/access-barriers.ts'

const help: string = `lvs-checks install DIR - Make a link to this program for each check

Usage
  lvs-checks install /usr/local/lib/nagios/plugins
      The directory must exist. Other files in it stay as they are.
`

/** `lvs-checks install DIR`: links each check in DIR to this binary. Never replaces a file that is not such a link. */
export function installLinks(
  words: readonly string[],
  names: readonly string[],
  target = process.execPath,
): Result {
  const [folder, ...rest] = words
  if (folder === '-h' || folder === '--help') return makeResult('UNKNOWN', help)
  if (folder === undefined || folder.startsWith('-') || rest.length > 0)
    return reportUnknown('install requires one directory: lvs-checks install DIR')
  if (basename(target) === 'node') {
    return reportUnknown('this is not the built binary: run npm run build, then dist/lvs-checks install DIR')
  }
  if (!isDirectory(folder))
    return reportUnknown(
      `${quote(folder)} is not a directory, create it first: mkdir -p ${quoteWord(folder)}`,
    )
  const taken = names.find(name => !isOurs(join(folder, name), target))
  if (taken !== undefined) {
    return reportUnknown(
      `${quote(join(folder, taken))} already exists and is not a link to lvs-checks: nothing was changed`,
    )
  }
  try {
    replaceLinks(
      names.map(name => join(folder, name)),
      target,
    )
  } catch (error) {
    return reportUnknown(explainSystemError(`cannot create the links in ${quote(folder)}`, error).text)
  }
  const line = renderLine('LVS', 'OK', `created ${names.length} links in ${folder}: ${names.join(', ')}`)
  return makeResult('OK', line + describeBarrier(target))
}

/** Returns a warning if other users cannot reach the binary. npm may have installed it in a home directory. */
function describeBarrier(target: string): string {
  const barrier = listBarriers(target, 'see').at(-1)
  if (barrier === undefined) return ''
  return `Nagios and NRPE may be unable to run them: the program is in ${quote(barrier.path)}, which is closed to other users.\n`
}

function isDirectory(path: string): boolean {
  return statSync(path, { throwIfNoEntry: false })?.isDirectory() === true
}

/** True if the path is free, or a link to a binary of the same name, such as an older version or one in a moved directory. */
function isOurs(path: string, target: string): boolean {
  const about = lstatSync(path, { throwIfNoEntry: false })
  if (about === undefined) return true
  return about.isSymbolicLink() && basename(readlinkSync(path)) === basename(target)
}

/** Makes all links or none. Each is replaced in one step, so that a check that starts at this moment finds one. */
function replaceLinks(paths: readonly string[], target: string): void {
  const draftOf = (path: string): string => `${path}.${process.pid}.new`
  const drafts = new Set<string>()
  try {
    for (const path of paths) {
      symlinkSync(resolve(target), draftOf(path))
      drafts.add(path)
    }
    for (const path of paths) {
      renameSync(draftOf(path), path)
      drafts.delete(path)
    }
  } finally {
    for (const path of drafts) unlinkSync(draftOf(path))
  }
}
