import {
  chmodSync,
  chownSync,
  existsSync,
  mkdirSync,
  readlinkSync,
  realpathSync,
  statSync,
  symlinkSync,
} from 'node:fs'
import { userInfo } from 'node:os'
import { basename, dirname, join, relative } from 'node:path'
import { readFile } from '@lvs/host/files'
import { inspect } from '@lvs/host/findings'
import { UserError } from '@lvs/objects/site'
import type { Deadline } from '@lvs/plugin'
import { clean, quoteWord, shorten } from '@lvs/plugin/text'
import { refuseAfter } from '#load/user-error.ts'
import { runsAsRoot } from '../../user.ts'
import type { Verification } from './publication.ts'
import { listDirectory } from './read-output.ts'
import { isTemporary, makeScratch } from './temporary-files.ts'
import {
  commandLine,
  type FileSwap,
  findId,
  isInstalled,
  linesFrom,
  refuseRemoval,
  runVerifier,
  type StagedPublication,
  swapOf,
} from './verification.ts'

export const usualIcingaMain = '/etc/icinga2/icinga2.conf'
const isRoot = runsAsRoot()
const dumpLimit = 256 * 1024 * 1024

/**
 * Lets `icinga2 daemon -C` read the configuration as it will be: a mirror of its directory, with the new files in place.
 * Icinga reads its certificates and the objects of its API in their usual places, and writes to a temporary directory.
 * Returns `unverified` if that is impossible on this host. Throws a `UserError` if Icinga rejects or cannot read the files.
 * A publication without files is a removal. `survey` lists the files to replace and to remove.
 */
export async function verifyIcinga2(candidate: StagedPublication): Promise<Verification> {
  const { publication, settings, survey, folder, deadline } = candidate
  const { program = 'icinga2', constants = [] } = settings
  const { main = usualIcingaMain } = publication
  const command = commandLine(program, 'daemon', '-C', '-c', main)
  const unverified = (reason: string) => ({ kind: 'unverified', command, reason }) as const
  if (!isInstalled(program)) return unverified('Icinga 2 is not installed on this host')
  // A missing file that the user has named with --main is an error instead.
  if (publication.main === undefined && !existsSync(main))
    return unverified('Icinga 2 is not configured on this host')
  const realMain = findMain(main)
  const configDirectory = dirname(realMain)
  if (!isBelow(folder, configDirectory))
    return unverified(`${folder} is not in the configuration directory of ${main}`)

  const defines = constants.flatMap(constant => ['-D', constant])
  const scratch = await makeScratchDirectory(candidate, program, realMain, defines)
  const [mirror, cache] = [join(scratch, 'config'), join(scratch, 'cache')]
  const swap = swapOf(survey)
  linkConfig(configDirectory, mirror, swap)
  // ZonesDir does not follow ConfigDir (2.13.6, measured). Icinga writes a report to LogDir if it crashes.
  const places = { ConfigDir: mirror, ZonesDir: join(mirror, 'zones.d'), CacheDir: cache, LogDir: cache }
  const argv = [
    ...['daemon', '-C', '-c', join(mirror, basename(realMain))],
    ...defines,
    ...Object.entries(places).flatMap(([name, path]) => ['-D', `Configuration.${name}=${path}`]),
    ...(await ownAccount(deadline)),
  ]
  const { exitCode, stdout, stderr } = await runVerifier(program, argv, deadline)
  const report = `${stdout}\n${stderr}`.replaceAll(mirror, configDirectory)
  if (exitCode !== 0) {
    const errors = linesFrom(report, /\bcritical\//)
    if (publication.files.length === 0) throw refuseRemoval('Icinga 2', errors)
    throw new UserError('Icinga 2 rejects the new files', undefined, errors)
  }
  const newPaths = [...swap.replaced.keys()]
  const warnings = report
    .split('\n')
    .filter(line => /\bwarning\//.test(line) && newPaths.some(path => line.includes(path)))
    .map(line => shorten(clean(line.replace(/^\[[^\]]*\] /, '')), 300))
  // Icinga exits with 0 even if it could not compile a file.
  const uncompiled = warnings.filter(line => line.includes('Cannot compile file'))
  if (uncompiled.length > 0)
    throw new UserError(
      'Icinga 2 cannot read the new files',
      [inspect('Check who may read them', `ls -l ${quoteWord(folder)}`)],
      uncompiled,
    )
  // Icinga's dump names the file of each object. A new file that it does not name is probably not included.
  const dump = readFile(join(cache, 'icinga2.debug'), dumpLimit)
  const unused = newPaths.filter(
    path => dump.ok && !dump.value.includes(`"${join(mirror, relative(configDirectory, path))}"`),
  )
  const remarks = unused.map(
    path =>
      `Icinga 2 did not use ${path}: check that its configuration includes this file, by a relative path`,
  )
  return { kind: 'verified', command, remarks: [...warnings, ...remarks].slice(0, 5) }
}

function findMain(main: string): string {
  try {
    return realpathSync(main)
  } catch (error) {
    throw refuseAfter('read', main, error)
  }
}

/** Creates the scratch directory, and in it the directory `cache`, where only the user of Icinga can write. */
async function makeScratchDirectory(
  { folder, deadline }: StagedPublication,
  program: string,
  main: string,
  defines: readonly string[],
): Promise<string> {
  // Root asks Icinga for its user and group. The owner of the main file is the fallback.
  let { uid, gid } = statSync(main)
  if (isRoot) {
    const expression = 'Configuration.RunAsUser + ":" + Configuration.RunAsGroup'
    const { stdout } = await runVerifier(program, ['console', '-e', expression, ...defines], deadline)
    const [, user, group] = /^"([^":]+):([^":]+)"/m.exec(stdout) ?? []
    uid = (await findId('passwd', user, deadline)) ?? uid
    gid = (await findId('group', group, deadline)) ?? gid
  }
  const scratch = makeScratch(folder, gid)
  const cache = join(scratch, 'cache')
  mkdirSync(cache, { mode: 0o700 })
  if (isRoot) chownSync(cache, uid, gid)
  return scratch
}

/**
 * Returns the arguments that keep Icinga running as the current user, unless that is root.
 * Icinga changes to its own user, which only root can do.
 */
async function ownAccount(deadline: Deadline): Promise<string[]> {
  if (isRoot) return []
  const group = (await runVerifier('id', ['-gn'], deadline)).stdout.trim()
  return ['-D', `Configuration.RunAsUser=${userInfo().username}`, '-D', `Configuration.RunAsGroup=${group}`]
}

/**
 * Builds a directory that looks like the configuration directory after the change.
 * It consists of symbolic links, so that no secret is copied and Icinga reads each file with its usual permissions.
 * @param from the configuration directory, absolute and without symbolic links
 */
function linkConfig(from: string, to: string, { replaced, removed }: FileSwap): void {
  const placeOf = (path: string) => join(to, relative(from, path))
  const visit = (directory: string) => {
    mkdirSync(placeOf(directory))
    // Icinga's own user enters it, whatever the umask of this process is.
    chmodSync(placeOf(directory), 0o755)
    // Icinga reports what it cannot read. It does not read /etc/icinga2/pki.
    for (const entry of listDirectory(directory)) {
      const path = join(directory, entry.name)
      if (entry.isDirectory()) visit(path)
      else if (entry.isSymbolicLink()) symlinkSync(targetOf(path, from, placeOf), placeOf(path))
      else if (!replaced.has(path) && !removed.has(path) && !isTemporary(path))
        symlinkSync(path, placeOf(path))
    }
  }
  visit(from)
  for (const [path, file] of replaced) symlinkSync(file, placeOf(path))
}

/**
 * Returns the target for the copy of a link.
 * A link within the configuration directory leads to the new state; any other keeps its target.
 */
function targetOf(link: string, from: string, placeOf: (path: string) => string): string {
  // A dangling link is copied as it is.
  if (statSync(link, { throwIfNoEntry: false }) === undefined) return readlinkSync(link)
  const target = realpathSync(link)
  return isBelow(target, from) ? placeOf(target) : target
}

/** True for a path in the directory, and for the directory itself. */
function isBelow(path: string, directory: string): boolean {
  return path === directory || path.startsWith(`${directory}/`)
}
