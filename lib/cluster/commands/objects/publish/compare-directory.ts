/** Compares the output directory with the generated files, to find what must be written, removed or refused. */

import { basename, extname, join, relative } from 'node:path'
import { readFile } from '@lvs/host/files'
import { fix } from '@lvs/host/findings'
import { quotePath, UserError } from '@lvs/objects/site'
import { uniq } from 'es-toolkit/array'
import { type Format, formats, type GeneratedFile, secretsExtension } from '../files.ts'
import { isMadeFor, ownerOf, readHeader, withHeader } from './header.ts'
import type { Publication, PublishSettings } from './publication.ts'
import { listDirectory, readText, sizeLimit, stampOf, statFile, toUnixText } from './read-output.ts'

/** A file to write or to remove. */
export interface OutputDestination {
  /** Absolute. */
  readonly path: string
  /** stampOf() before the file was read. The file is only replaced or removed if it still has this stamp. */
  readonly stamp: string
}

export interface FileChange extends OutputDestination {
  readonly text: string
  readonly mode: number
  readonly group?: GeneratedFile['group']
  /** Owner of the file that is replaced. */
  readonly owner?: { readonly uid: number; readonly gid: number }
}

/** What a run has to do in the output directory. */
export interface DirectoryComparison {
  readonly changes: readonly FileChange[]
  /** The files that are up to date, relative to the directory. */
  readonly unchanged: readonly string[]
  /** The files that stay because they were changed by hand, relative to the directory. */
  readonly kept: readonly string[]
  /** Files of an earlier run that this one does not make. */
  readonly removals: readonly OutputDestination[]
  /** Generated files that were made for another path: somebody keeps them as copies, or a run for a subdirectory has made them. */
  readonly copies: readonly string[]
  readonly refused: readonly UserError[]
  readonly remarks: readonly string[]
}

/**
 * Compares a directory with the files that belong in it.
 * @param directory absolute, without symbolic links
 */
export function compareOutputDirectory(
  publication: Publication,
  settings: PublishSettings,
  directory: string,
): DirectoryComparison {
  const changes: FileChange[] = []
  const unchanged: string[] = []
  const kept: string[] = []
  const refused: UserError[] = []
  for (const file of publication.files) {
    try {
      const change = compareFile(file, publication, settings, join(directory, file.path))
      if (change === undefined) unchanged.push(file.path)
      else if (change === 'kept') kept.push(file.path)
      else changes.push(change)
    } catch (error) {
      if (!(error instanceof UserError)) throw error
      refused.push(error)
    }
  }
  const { renamed, removals: obsolete, ...others } = findObsolete(publication, settings, directory)
  const keptTexts: string[] = kept.map(path => readText(join(directory, path)))
  const removals = obsolete.filter(({ path }) => !isUsedSecretsFile(path, keptTexts))
  return { changes, unchanged, kept, removals, refused: [...refused, ...renamed], ...others }
}

/** True if the text of an edited file, which stays, names this file of secrets. Its services would be UNKNOWN without it. */
export function isUsedSecretsFile(path: string, keptTexts: readonly string[]): boolean {
  return path.endsWith(secretsExtension) && keptTexts.some(text => text.includes(basename(path)))
}

/**
 * Returns the change for one file: undefined if it is up to date, and `kept` if it was edited and `keepsEdits` is set.
 * The mode and the group count too. Where the new file sets none, those of the old one stay.
 */
function compareFile(
  file: GeneratedFile,
  publication: Publication,
  settings: PublishSettings,
  path: string,
): FileChange | 'kept' | undefined {
  const text = withHeader(file, publication)
  const { group } = file
  const stats = statFile(path)
  const stamp = stampOf(stats)
  if (stats === undefined) return { path, stamp, text, mode: file.mode ?? 0o644, group }
  if (!stats.isFile())
    throw new UserError(`${quotePath(path)} is not a regular file`, [
      fix('Move it away, or use another directory'),
    ])
  const content = readFile(path, sizeLimit)
  if (!content.ok) throw new UserError(content.text, content.hint)
  const oldText = content.value.toString()
  if (settings.keepsEdits && !settings.replace && isEdited(toUnixText(oldText), file, publication))
    return 'kept'
  refuseForeign(toUnixText(oldText), file, publication, settings, path)
  const oldMode = Number(stats.mode) & 0o7777
  const mode = file.mode ?? oldMode
  const owner = { uid: Number(stats.uid), gid: Number(stats.gid) }
  if (oldText === text && mode === oldMode && (group ?? owner.gid) === owner.gid) return undefined
  return { path, stamp, text, mode, owner, group }
}

/**
 * True if replacing a file of this cluster would lose an edit. The edit may have removed or moved the header.
 * The header names the cluster, unless all clusters share the file. It has a checksum, and `isIntact` means that this fits.
 */
function isEdited(old: string, file: GeneratedFile, { cluster }: Publication): boolean {
  const header = readHeader(old)
  if (header === undefined) return true
  return !header.isIntact && (header.cluster ?? cluster) === cluster && !hasText(old, file)
}

/**
 * True if a file has the new text below its two header lines. That happens after the user has moved the edits to the site file.
 */
function hasText(old: string, { text }: GeneratedFile): boolean {
  return old.replace(/^.*\n.*\n/, '') === text
}

/**
 * Throws a UserError unless lvs-checks objects has made the file at this path, for the same cluster and format.
 * A run replaces no other file.
 */
function refuseForeign(
  old: string,
  file: GeneratedFile,
  { cluster, format: defaultFormat }: Publication,
  { replace = false }: PublishSettings,
  absolutePath: string,
): void {
  const { path, isShared, format = defaultFormat } = file
  const name = quotePath(absolutePath)
  const header = readHeader(old)
  if (header === undefined)
    throw new UserError(`${name} was not made by lvs-checks objects`, [
      fix('Move this file away, or use another directory'),
    ])
  const [oldOwner, newOwner] = [
    ownerOf(header.cluster, header.format),
    ownerOf(isShared ? undefined : cluster, format),
  ]
  if (header.format === format && header.cluster !== undefined && header.cluster !== cluster)
    throw refuseRenamed(name, header.cluster, cluster)
  if (oldOwner !== newOwner)
    throw new UserError(`${name} was made for ${oldOwner}, not for ${newOwner}`, [
      fix('Use another directory'),
    ])
  // An intact file must have been made for this path. An edited one may be replaced if it equals the new text.
  if (replace || (header.isIntact ? isMadeFor(header, path) : hasText(old, file))) return
  if (header.isIntact)
    throw new UserError(`${name} is a copy of ${header.path}`, [fix('Replace it: use --replace')])
  throw new UserError(`${name} was changed by hand`, [
    fix('Copy your changes to the site file, then use --replace'),
  ])
}

/**
 * Builds the refusal for a file of another cluster with the same hosts.
 * Often, a first run without a site file has made it for the cluster `lvs`.
 */
function refuseRenamed(name: string, old: string, cluster: string): UserError {
  return new UserError(`${name} was made for the cluster ${old}, which has the same hosts as ${cluster}`, [
    fix(`Remove this file, or use the same name: cluster: ${old}`),
  ])
}

/**
 * Finds files that an earlier run for the same cluster and format has made, and that are not made any more. `renamed` are
 * those of other clusters with the same hosts. A header without a cluster marks a file that all clusters share.
 * `isIntact` means that the checksum in the header fits, so nobody has edited the file.
 */
function findObsolete(
  { files, cluster, format, removesShared }: Publication,
  { keepsEdits, replace }: PublishSettings,
  directory: string,
): Pick<DirectoryComparison, 'removals' | 'copies' | 'remarks'> & {
  readonly renamed: UserError[]
} {
  const renamed: UserError[] = []
  const ownHosts = new Set(files.flatMap(({ text }) => listHosts(text, format)))
  const removals: OutputDestination[] = []
  const remarks: string[] = []
  const copies: string[] = []
  const sharedFiles: OutputDestination[] = []
  let hasOtherCluster: boolean = false
  const newPaths = new Set(files.map(({ path }) => join(directory, path)))
  const ownFormats: Format[] = uniq([format, ...files.flatMap(file => file.format ?? [])])
  for (const path of listFiles(directory)) {
    const possibleFormats: string[] = ownFormats.filter(format =>
      [formats[format].extension, secretsExtension].includes(extname(path)),
    )
    if (newPaths.has(path) || possibleFormats.length === 0) continue
    const stamp = stampOf(statFile(path))
    const text = readText(path)
    const header = readHeader(text)
    if (header === undefined || !possibleFormats.includes(header.format)) continue
    if (header.cluster !== undefined && header.cluster !== cluster) {
      // Another cluster still needs the shared files.
      hasOtherCluster = true
      if (listHosts(text, format).some(host => ownHosts.has(host)))
        renamed.push(refuseRenamed(quotePath(path), header.cluster, cluster))
      continue
    }
    // An edited file is only removed with `keepsEdits` and `replace` together, as in `--classic --replace`.
    if (!isMadeFor(header, relative(directory, path))) copies.push(path)
    else if (header.isIntact || (keepsEdits && replace))
      (header.cluster === undefined ? sharedFiles : removals).push({ path, stamp })
    else if (header.cluster !== undefined)
      remarks.push(`${quotePath(path)} is obsolete, but was changed by hand: remove it yourself`)
  }
  if (removesShared && !hasOtherCluster) removals.push(...sharedFiles)
  return { removals, remarks, copies, renamed }
}

/** The hosts that a generated file defines, by name, and its VIPs, which belong to one cluster whatever their names are. */
export function listHosts(text: string, format: Format): string[] {
  const name =
    format === 'icinga2'
      ? /(?<=^object Host ").+(?=" \{$)/gm
      : /(?<=^define host \{\n(?: .*\n)? +host_name +)\S.*$/gm
  return [name, /VIP \S+(?= of )/g].flatMap(pattern => [...text.matchAll(pattern)].map(([match]) => match))
}

/** Lists the files in a directory. By default it goes two levels deep, as generated files do: `zones.d/ZONE/FILE`. */
export function listFiles(directory: string, depth = 2): string[] {
  return listDirectory(directory).flatMap(entry => {
    const path = join(directory, entry.name)
    if (entry.isFile()) return [path]
    return entry.isDirectory() && depth > 0 && !entry.name.startsWith('.') ? listFiles(path, depth - 1) : []
  })
}
