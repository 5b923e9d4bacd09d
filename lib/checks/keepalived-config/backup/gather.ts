import { posix } from 'node:path'
import type { Deadline } from '@lvs/plugin'
import { failure, success } from '#probe/outcome.ts'
import type { Probes } from '#probe/probes.ts'
import type { BackupComparison, BackupFact, Backups } from './facts.ts'

/** The maximum size of a backup. A backup is as long as its file, apart from line ends. */
const backupLimit = 128 * 1024 * 1024

/**
 * Compares files with their backup: a file, or a directory with a backup of each of them.
 * @param files the main file first, each with its absolute path and its text in latin1
 */
export async function compareWithBackup(
  files: readonly { readonly identity: string; readonly text: string }[],
  backup: string,
  probes: Probes,
  deadline: Deadline,
): Promise<Backups> {
  const about = await probes.describeFile(backup)
  if (!about.ok) return about
  const [main] = files
  if (main === undefined) return []
  if (about.value.type !== 'directory')
    return [await readBackup(main.identity, main.text, backup, probes, deadline)]
  const directory = posix.dirname(main.identity)
  const facts: BackupFact[] = []
  for (const { identity, text } of files) {
    facts.push(await readBackup(identity, text, backupPathOf(identity, directory, backup), probes, deadline))
  }
  return facts
}

/**
 * Returns the path of a backup in a directory: relative to the main file, or the full path if the file is outside of its
 * directory, as rsync -R and tar do it.
 * @param folder the absolute directory of the main file
 */
export function backupPathOf(file: string, directory: string, backupDirectory: string): string {
  const relative = posix.relative(directory, file)
  return posix.join(backupDirectory, relative.startsWith('..') ? file : relative)
}

async function readBackup(
  path: string,
  text: string,
  backup: string,
  probes: Probes,
  deadline: Deadline,
): Promise<BackupFact> {
  if (posix.resolve(backup) === path)
    return { path, backup, answer: failure('malformed', `--backup names ${path} itself`) }
  const about = await probes.describeFile(backup)
  if (!about.ok) return { path, backup, answer: about }
  const content = await probes.readFile(backup, backupLimit)
  if (!content.ok) return { path, backup, answer: content }
  const age = Math.round((deadline.today() - about.value.modified) / 1000)
  const comparison = compareBackup(Buffer.from(text, 'latin1'), content.value)
  return { path, backup, answer: success({ ...comparison, age }) }
}

/** Compares bytes first, then text without line ends and byte order mark, which editors on Windows change. */
export function compareBackup(used: Buffer, backup: Buffer): BackupComparison {
  if (used.equals(backup)) return { verdict: 'equal' }
  const [ours, theirs] = [splitLines(used), splitLines(backup)]
  const line = ours.findIndex((each, at) => each !== theirs[at])
  if (line < 0 && ours.length === theirs.length) return { verdict: 'line ends' }
  return { verdict: 'differs', line: (line < 0 ? ours.length : line) + 1 }
}

function splitLines(bytes: Buffer): string[] {
  const lines = bytes
    .toString('latin1')
    .replace(/^\xef\xbb\xbf/, '')
    .split(/\r\n|\n|\r/)
  // Editors also add or remove the last line end.
  if (lines.at(-1) === '') lines.pop()
  return lines
}
