import { posix } from 'node:path'
import type { FileFacts } from '@lvs/host/files'
import { failure, type Probes, success } from '@lvs/host/probes'
import type { Deadline } from '@lvs/plugin'
import { uniq } from 'es-toolkit/array'
import type { BackupComparison, BackupFact, Backups } from './facts.ts'
import type { UsedFile } from './files.ts'

/** The maximum size of a backup. A backup is as long as its file, apart from line ends. */
const backupLimit = 128 * 1024 * 1024

/**
 * Compares files with their backups. `backup` is a directory, or the backup of the main file with the others beside it.
 * @param files the main file first. A file without `text` is a script. `identity` is the absolute path, perhaps after links
 */
export async function compareWithBackup(
  files: readonly UsedFile[],
  backup: string,
  probes: Probes,
  deadline: Deadline,
): Promise<Backups> {
  const about = await probes.describeFile(backup)
  if (!about.ok) return about
  const [main] = files
  if (main === undefined) return []
  const isDirectory: boolean = about.value.type === 'directory'
  const directory: string = isDirectory ? backup : posix.dirname(backup)
  const facts: BackupFact[] = []
  for (const file of files) {
    const isNamed: boolean = file === main && !isDirectory
    const places: string[] = isNamed ? [backup] : listBackupPaths(file, main, directory)
    const isItself: boolean = file === main && places.some(place => posix.resolve(place) === main.identity)
    if (isItself) return failure('malformed', `--backup names ${main.identity} itself`)
    const found: BackupFact[] = []
    // Beside a backup in the directory of keepalived.conf, the usual place of a script's backup is the script itself.
    const own: string[] = [file.identity, posix.resolve(file.path ?? file.identity)]
    const others: string[] = isNamed ? places : places.filter(place => !own.includes(posix.resolve(place)))
    for (const place of others) found.push(await readBackup(file, place, probes, deadline))
    const best: BackupFact | undefined =
      found.find(({ answer }) => answer.ok) ??
      found.find(({ answer, isLink }) => isLink || (!answer.ok && answer.kind !== 'missing')) ??
      found[0]
    if (best === undefined) continue
    // `isExtra` exempts a file from --backup-age: a script, whose copy may keep its old time, or a file beside the named backup.
    facts.push({ ...best, isExtra: file.text === undefined || (!isDirectory && !isNamed) || undefined })
  }
  return facts
}

/** Lists where a directory may have the backup of a file. A link and its target have different names. */
function listBackupPaths(file: UsedFile, main: UsedFile, directory: string): string[] {
  const named: string = posix.resolve(file.path ?? file.identity)
  return uniq([
    backupPathOf(named, posix.dirname(posix.resolve(main.path ?? main.identity)), directory),
    backupPathOf(file.identity, posix.dirname(main.identity), directory),
    ...[named, file.identity, posix.basename(named)].map(path => posix.join(directory, path)),
  ])
}

/**
 * Returns the path of a backup in a directory: relative to the main file, or the full path if the file is outside of its
 * directory, as rsync -R and tar do it.
 * @param directory the absolute directory of the main file
 */
export function backupPathOf(file: string, directory: string, backupDirectory: string): string {
  const relative = posix.relative(directory, file)
  return posix.join(backupDirectory, relative.startsWith('..') ? file : relative)
}

async function readBackup(
  { identity: path, text }: UsedFile,
  backup: string,
  probes: Probes,
  deadline: Deadline,
): Promise<BackupFact> {
  const [about, original] = await Promise.all([probes.describeFile(backup), probes.describeFile(path)])
  if (!about.ok) return { path, backup, answer: about }
  if (original.ok && isSameFile(about.value, original.value))
    return { path, backup, answer: failure('missing', `${backup} is ${path}`), isLink: true }
  const content = await probes.readFile(backup, backupLimit)
  if (!content.ok) return { path, backup, answer: content }
  const used =
    text === undefined ? await probes.readFile(path, backupLimit) : success(Buffer.from(text, 'latin1'))
  if (!used.ok) return { path, backup, answer: used }
  const age = Math.round((deadline.today() - about.value.modified) / 1000)
  return { path, backup, answer: success({ ...compareBackup(used.value, content.value), age }) }
}

/** True for a symbolic link, a hard link or a bind mount. A snapshot of a file system has the same inode on another device. */
function isSameFile(one: FileFacts, other: FileFacts): boolean {
  return one.device !== undefined && one.device === other.device && one.inode === other.inode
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
