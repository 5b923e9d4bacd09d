/** Reads keepalived.conf and its included files from the disk, within limits, and detects whether they have changed since. */

import type { Stats } from 'node:fs'
import { hostname, userInfo } from 'node:os'
import { dirname, isAbsolute, resolve } from 'node:path'
import { type Deadline, remaining } from '@lvs/plugin'
import { codeOf, quote, quoteWord } from '@lvs/plugin/text'
import { alternativeLimit } from '#data/brace-list.ts'
import { listParents } from '#files/directory.ts'
import { readFile } from '#files/file.ts'
import { FileChangeTracker, statOf } from '#files/file-changes.ts'
import { type GlobBudget, glob } from '#files/glob.ts'
import { adviseForFile, adviseInFirstLine, grantAccess, isAgent } from '#files/grant-access.ts'
import { listMounted, nameOnHost, realPathOf, resolveInRoot, splitRoot } from '#files/process-root.ts'
import { fix, type Hint, inspect, orElse } from '#findings/action.ts'
import {
  installedPrograms,
  type KeepalivedVersionSource,
  type ProgramVersion,
  readVersion,
} from '#keepalived/probe/version.ts'
import { attempt } from '#probes/attempt.ts'
import { type Failure, failure, type Outcome, success } from '#probes/outcome.ts'
import { explainSystemError } from '#probes/system-error.ts'
import type { Diagnostic } from '../diagnostic.ts'
import { type KnownFiles, readConfigOf } from '../read.ts'
import {
  type ConfigFiles,
  type IncludeRequest,
  includeKey,
  type SourceFile,
  type Sources,
} from '../sources.ts'
import { expand } from '../syntax/expand.ts'
import { type ConfigFileOrigin, listIncludeLocations, usualDirectory } from './copied-include.ts'

/** Maximum bytes of all files together. No configuration of keepalived is longer. */
export const fileLimit = 16 * 1024 * 1024
const includedFilesLimit = 20_000
const namesLimit = 200_000
/** The depth of nested includes: each round reads the includes of the round before. */
const roundLimit = 60
/** How often to read all files if one of them changes meanwhile. */
const attemptLimit = 3

/** Cache of the configurations that the checks of one run have read. */
export type ConfigFilesCache = Map<string, CachedConfigFiles>

interface CachedConfigFiles {
  readonly files: KnownFiles
  /** undefined if the includes are the same for each owner. */
  readonly owner: ConfigFileOrigin | undefined
  isCurrent(): boolean
}

interface ConfigReadState {
  readonly deadline: Deadline
  /** By identity: a file is read once, even if it is included several times. */
  readonly files: Map<string, SourceFile>
  readonly stamps: FileChangeTracker
  /** For each pattern: does it still match the same files? */
  readonly searches: (() => boolean)[]
  readonly budget: GlobBudget
  bytes: number
  included: number
  /** The limit that was exceeded, as a clause. Reading stops then. */
  excess: string | undefined
  readonly owner: ConfigFileOrigin
  /** `/proc/PID/root` for the files of a container, otherwise empty. */
  readonly root: string
}

/**
 * Reads keepalived.conf and its included files, which it finds as keepalived does.
 * An unreadable main file is a failure; an unreadable included file has a status that says why.
 * `path` is relative to the working directory, and may be a pattern, like -f of keepalived.
 * In `/proc/PID/root`, the includes are those of that process. `configId` is keepalived's -i.
 * `reader` is the keepalived that reads the files, by default the installed one.
 * `owner` says whether the file is a copy, whose included files are next to it.
 * `kept` caches the results until a file changes.
 */
export function readConfigFiles(
  path: string,
  configId: string | undefined,
  deadline: Deadline,
  reader: KeepalivedVersionSource = installedPrograms,
  owner: ConfigFileOrigin = 'this host',
  kept?: ConfigFilesCache,
): Outcome<ConfigFiles> {
  if (kept === undefined) return watchConfigFiles(path, configId, deadline, reader, owner).outcome
  // The key has the resolved id and version, because checks name the same keepalived and the same id in different ways.
  const program: ProgramVersion = typeof reader === 'string' ? { version: reader } : readVersion(reader)
  const key: string = JSON.stringify([path, configId ?? findOwnId(), program.version])
  const fits = (each: CachedConfigFiles): boolean => each.owner === undefined || each.owner === owner
  const known = kept.get(key)
  if (known !== undefined && fits(known) && known.isCurrent()) return success({ ...known.files, ...program })
  const { outcome, isCurrent } = watchConfigFiles(path, configId, deadline, program.version, owner)
  if (!outcome.ok) return outcome
  const { sources } = outcome.value
  const isSameForAll = sources.includes.size === 0 || `${sources.main[0]?.folder}/` === usualDirectory
  const files: KnownFiles = { ...outcome.value, read: readConfigOf(outcome.value) }
  kept.set(key, { files, owner: isSameForAll ? undefined : owner, isCurrent })
  return success({ ...files, ...program })
}

function findOwnId(): string {
  return hostname().split('.', 1)[0] || 'localhost'
}

/** Like readConfigFiles(). Later, `isCurrent` finds out without reading them whether the files are still the same. */
export function watchConfigFiles(
  path: string,
  configId: string | undefined,
  deadline: Deadline,
  reader: KeepalivedVersionSource = installedPrograms,
  owner: ConfigFileOrigin = 'this host',
): { readonly outcome: Outcome<ConfigFiles>; isCurrent(): boolean } {
  const findId = () => configId ?? findOwnId()
  const id = findId()
  for (let tries = 1; ; tries++) {
    const reading: ConfigReadState = {
      deadline,
      files: new Map(),
      stamps: new FileChangeTracker(),
      searches: [],
      budget: { names: namesLimit, closed: new Set() },
      bytes: 0,
      included: 0,
      excess: undefined,
      owner,
      root: splitRoot(path).root,
    }
    const { stamps, searches } = reading
    if (typeof reader !== 'string') for (const program of reader) stamps.stat(program)
    const outcome = readAll(
      reading,
      path,
      id,
      typeof reader === 'string' ? { version: reader } : readVersion(reader),
    )
    if (outcome.ok && tries < attemptLimit && !stamps.areUnchanged()) continue
    // `areOld` is false if a file had changed just before it was read, so that a further change may go unnoticed.
    const isCurrent = () =>
      stamps.areOld && stamps.areUnchanged() && searches.every(isSame => isSame()) && findId() === id
    return { outcome, isCurrent }
  }
}

function search({ budget, searches }: ConfigReadState, directory: string, pattern: string): string[] {
  const paths = glob(directory, pattern, budget)
  searches.push(() => glob(directory, pattern, { names: namesLimit }).join('\0') === paths.join('\0'))
  return paths
}

function readAll(
  reading: ConfigReadState,
  path: string,
  configId: string,
  program: ProgramVersion,
): Outcome<ConfigFiles> {
  const main = readMain(reading, path)
  if (!main.ok) return main
  const includes = new Map<string, readonly SourceFile[]>()
  const sources: Sources = { main: main.value, includes }
  const directory = main.value[0]?.folder ?? ''
  // A `$NAME` definition can also produce the word `include`.
  const mayInclude = main.value.some(({ text }) => /include|\$/.test(text))
  for (let round = 0; mayInclude && reading.excess === undefined; round++) {
    const { wanted: expected } = expand(sources, configId, program.version)
    if (expected.length === 0) break
    if (round === roundLimit) reading.excess = `includes are nested more than ${roundLimit} deep`
    for (const request of expected) {
      if (remaining(reading.deadline) === 0) return tooLate(path, reading.deadline)
      if (reading.excess !== undefined) continue
      includes.set(
        includeKey(request),
        findIncluded(reading, listIncludeLocations(request, directory, reading.owner)),
      )
    }
  }
  const { excess } = reading
  const diagnostics = excess === undefined ? [] : [tooMuch(path, excess)]
  return success({ sources, configId, ...program, diagnostics })
}

/** Returns the files of the first location that has any. */
function findIncluded(reading: ConfigReadState, places: readonly IncludeRequest[]): readonly SourceFile[] {
  for (const place of places) {
    const files = readIncluded(reading, place)
    if (files.length > 0) return files
  }
  return []
}

function readMain(reading: ConfigReadState, path: string): Outcome<readonly SourceFile[]> {
  // An existing file may have pattern characters in its name.
  const about = statOf(resolve(path))
  const paths =
    about instanceof Error && reading.root === ''
      ? search(reading, isAbsolute(path) ? '/' : resolve('.'), path)
      : [path]
  if (paths.length === 0) return explain(path, about)
  const files: SourceFile[] = []
  for (const path of paths) {
    const problem = findProblem(path, statOf(resolve(path)))
    if (problem !== undefined) return problem
    const file = readSource(reading, nameOnHost(path), resolve(path))
    if (file.status === 'unreadable') return explainDenied(path)
    files.push(file)
  }
  return success(files)
}

function findProblem(path: string, about: Stats | Error): Failure | undefined {
  if (about instanceof Error) return explain(path, about)
  const [name, word] = [quote(path), quoteWord(path)]
  const malformed = (text: string, hint: Hint) => failure('malformed', `${name} ${text}`, hint)
  if (about.isDirectory())
    return malformed('is a directory, expected a file', [
      fix(`Use --config ${word.replace(/(?<!\/)\/+$/, '')}/keepalived.conf`),
    ])
  if (!about.isFile())
    return malformed('is not a regular file', [inspect('Check what it is', `ls -l ${word}`)])
  if (about.size <= fileLimit) return undefined
  const text = `has ${about.size} bytes, expected at most ${fileLimit}`
  return malformed(text, [inspect('Check what it contains', `head -c 1000 ${word}`)])
}

function readIncluded(reading: ConfigReadState, { folder, pattern }: IncludeRequest): SourceFile[] {
  // The search collects in `closed` the directories that this user may not list. Each becomes an unreadable file.
  reading.budget.closed?.clear()
  const paths = search(reading, reading.root + folder, pattern)
  const files = [...(reading.budget.closed ?? [])].map(
    (path): SourceFile => ({ path, folder: dirname(path), identity: path, ...describeDenied(path, 'rx') }),
  )
  for (const path of paths) {
    if (++reading.included > includedFilesLimit) {
      reading.excess = `more than ${includedFilesLimit} files are included`
      return files
    }
    const absolute = resolveInRoot(reading.root + folder, path)
    const isDangling =
      reading.stamps.stat(absolute) instanceof Error && !/[*?[]/.test(pattern) && isMissing(absolute)
    // The full path, because files in several folders may have the same name.
    if (!isDangling) files.push(readSource(reading, nameOnHost(absolute), absolute))
  }
  if (reading.budget.hasTooManyBraces)
    reading.excess = `an include has more than ${alternativeLimit} alternatives in braces`
  if (reading.budget.names <= 0) reading.excess = `the includes search more than ${namesLimit} names of files`
  return files
}

/** Reads a file once. A further include of it gets its own name, but the content from the first read. */
function readSource(reading: ConfigReadState, path: string, absolute: string): SourceFile {
  const identity = nameOnHost(attempt(() => reading.root + realPathOf(absolute)) ?? absolute)
  const known = reading.files.get(identity)
  const directory = attempt(() => realPathOf(dirname(absolute))) ?? dirname(splitRoot(absolute).inner)
  if (known !== undefined) return { ...known, path, folder: directory }
  const about = reading.stamps.stat(absolute)
  const file = { path, folder: directory, identity, ...readContent(reading, absolute, about) }
  reading.files.set(identity, file)
  return file
}

type FileContent = Pick<SourceFile, 'status' | 'text' | 'grant' | 'advice'>

function describeDenied(path: string, permission?: 'rx'): FileContent {
  const { hint, advice } = explainDenied(path, permission)
  return { status: 'unreadable', text: '', grant: hint, advice }
}

function readContent(reading: ConfigReadState, absolute: string, about: Stats | Error): FileContent {
  const withoutText = (status: SourceFile['status']) => ({ status, text: '' })
  if (about instanceof Error) return isDenied(about) ? describeDenied(absolute) : withoutText('irregular')
  if (about.isDirectory()) return withoutText('directory')
  if (!about.isFile()) return withoutText('irregular')
  if ((about.mode & 0o111) !== 0) return withoutText('executable')
  const left = fileLimit - reading.bytes
  if (about.size > left) {
    reading.excess = `the files have more than ${fileLimit} bytes`
    return withoutText('unreadable')
  }
  const content = readFile(absolute, left)
  if (!content.ok) return content.kind === 'denied' ? describeDenied(absolute) : withoutText('unreadable')
  reading.bytes += content.value.length
  return { status: 'read', text: content.value.toString('latin1') }
}

function isMissing(path: string): boolean {
  const about = statOf(path)
  return about instanceof Error && /^(ENOENT|ENOTDIR)$/.test(codeOf(about))
}

function isDenied(about: Stats | Error): boolean {
  return about instanceof Error && /^(EACCES|EPERM)$/.test(codeOf(about))
}

function tooLate(path: string, { seconds }: Deadline): Failure {
  return failure('timeout', `cannot read ${quote(path)} and its included files within ${seconds} s`)
}

function tooMuch(path: string, excess: string): Diagnostic {
  return {
    rule: 'too-much',
    text: `${excess}: the rest of ${quote(path)} was not read`,
    hint: [inspect('Check what is included', `grep -rn '^[[:space:]]*include' ${quoteWord(dirname(path))}`)],
  }
}

function explain(path: string, about: Stats | Error): Failure {
  if (isDenied(about)) return explainDenied(path)
  const problem = explainSystemError(`cannot read ${quote(path)}`, about)
  const hint =
    problem.kind === 'missing'
      ? [
          inspect('Check which file keepalived reads', 'ps -C keepalived -o args='),
          fix('Then use --config FILE'),
        ]
      : [inspect('Check what it is', `ls -l ${quoteWord(path)}`)]
  return { ...problem, hint }
}

/** Returns the failure for a keepalived.conf that this user may not read. Often only root may, because it contains passwords. */
function explainDenied(given: string, permission: 'r' | 'rx' = 'r'): Failure & Pick<SourceFile, 'advice'> {
  const path = nameOnHost(given)
  const { root, inner } = splitRoot(path)
  if (root !== '') return explainContainer(root, inner)
  // A user who may not enter a directory cannot see anything in it.
  const directory = listParents(resolve(path)).find(parent => isDenied(statOf(`${parent}/.`)))
  const user = attempt(() => userInfo().username) ?? String(process.geteuid?.() ?? '')
  const grant = grantAccess(user, permission, path)
  const hint = [
    directory === undefined
      ? fix('Give this user access', grant)
      : fix(
          'Give this user access to the directory, then to the file',
          `${grantAccess(user, 'x', directory)}; ${grant}`,
        ),
  ]
  // Only under NRPE, the first line of the output gets the command too.
  const advice: string | undefined = adviseInFirstLine(hint[0]?.command ?? grant)
  if (advice !== undefined)
    return { ...failure('denied', `cannot read keepalived.conf: ${advice}`, hint), advice }
  const text = `cannot read ${quote(path)} as user ${user}: permission denied`
  return failure('denied', text, isAgent() ? adviseForFile(hint) : hint)
}

/**
 * Returns the failure for an unreadable file in a container.
 * Only root may read there, but the start script of the container may have copied the file from a mount.
 */
function explainContainer(root: string, inner: string): Failure {
  const mounted = listMounted(root).find(path => /keepalived(?:\.conf)?$/.test(path))
  const original = mounted?.endsWith('.conf') ? mounted : `${mounted}/keepalived.conf`
  return failure('denied', `cannot read ${quote(inner)} in the container of keepalived: permission denied`, [
    mounted === undefined
      ? fix('Mount this file into the container from the host')
      : fix(`If it is a copy of ${original}, use --config ${quoteWord(original)}`),
    orElse(fix('Run the check as root')),
  ])
}
