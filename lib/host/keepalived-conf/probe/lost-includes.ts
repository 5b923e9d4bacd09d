/** Finds includes of keepalived.conf that the check cannot find, although keepalived may be using their content. */

import { dirname } from 'node:path'
import { quote, quoteWord } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import { checksum } from '#data/checksum.ts'
import { resolveInRoot } from '#files/process-root.ts'
import { readHostName, readTextOrEmpty } from '#files/text-file.ts'
import { fix, inspect, orElse } from '#findings/action.ts'
import { listVrrpSocketInodes } from '#network/parse/parse-sockets.ts'
import { type Failure, failure } from '#probes/outcome.ts'
import type { Probes } from '#probes/probes.ts'
import { openStored } from '#state/stored-file.ts'
import { storedFiles } from '#state/stored-files.ts'
import { readConfigOf } from '../read.ts'
import { type ConfigFiles, listFiles } from '../sources.ts'
import { listIncludeLocations } from './copied-include.ts'

/** Returns a failure for an include that names a file which does not exist. */
export function findMissingInclude(files: ConfigFiles): Failure | undefined {
  const { mark, values } =
    readConfigOf(files).parsed.diagnostics.find(({ rule }) => rule === 'include-missing') ?? {}
  if (mark === undefined) return undefined
  return failure(
    'malformed',
    `the included file ${quote(`${values?.path}`)} is missing: its content is unknown`,
    [
      fix('Restore it, or copy it from the director'),
      orElse(fix(`Remove the include in ${mark.file}:${mark.line}`)),
    ],
  )
}

/** Returns a failure if a copy of keepalived.conf includes a pattern, but the directory of that pattern was not copied. */
export async function findUncopiedDirectory(
  { sources: { main, includes } }: ConfigFiles,
  probes: Probes,
): Promise<Failure | undefined> {
  for (const [key, files] of includes) {
    const [folder = '', pattern = ''] = key.split('\0')
    if (files.length > 0 || !/[*?[]/.test(pattern)) continue
    const place = listIncludeLocations({ folder, pattern }, main[0]?.folder ?? '', 'another host')[0]
    const directory: string = dirname(resolveInRoot(place?.folder ?? '', place?.pattern ?? ''))
    if (/[*?[{]/.test(directory) || !(await isMissing(directory, probes))) continue
    return failure(
      'malformed',
      `the included directory ${quote(directory)} is missing: its content is unknown`,
      [
        fix('Copy it from the director'),
        orElse(fix('If it is empty there, create it', `mkdir -p ${quoteWord(directory)}`)),
      ],
    )
  }
  return undefined
}

/** The saved state: the inodes of keepalived's VRRP sockets, and the included files at the first run that saw these sockets. */
interface LoadedFiles {
  readonly sockets: string
  readonly paths: readonly string[]
}

/**
 * Returns a failure for an included file that was deleted after keepalived has loaded it. A pattern does not show that
 * loss, so an earlier run must have seen the file.
 * keepalived opens new sockets for its adverts at each start and each reload. So they identify one load, for every user.
 */
export async function findDeletedInclude(
  { sources }: ConfigFiles,
  probes: Probes,
): Promise<Failure | undefined> {
  const tables = await Promise.all(
    ['raw', 'raw6'].map(name => readTextOrEmpty(`/proc/net/${name}`, 1_000_000, probes)),
  )
  const sockets: string = tables.flatMap(listVrrpSocketInodes).toSorted().join(' ')
  if (sockets === '') return undefined
  // Containers may share a state directory.
  const key: number = checksum(JSON.stringify([await readHostName(probes), sources.main[0]?.identity]))
  const stored = openStored<LoadedFiles>(storedFiles.includes, `${key}`, probes)
  const loaded: LoadedFiles | undefined = await stored.load()
  const paths: string[] = uniq(listFiles(sources).map(({ path }) => path)).slice(sources.main.length)
  if (loaded?.sockets !== sockets) {
    await stored.save({ sockets, paths })
    return undefined
  }
  for (const path of new Set(loaded.paths).difference(new Set(paths))) {
    if (!(await isMissing(path, probes))) continue
    return failure('malformed', `the included file ${quote(path)} is missing, but keepalived has loaded it`, [
      fix('Restore it'),
      orElse(
        inspect(
          'If it was removed on purpose, test the rest and reload keepalived',
          'check_keepalived_config',
        ),
      ),
    ])
  }
  return undefined
}

async function isMissing(path: string, probes: Probes): Promise<boolean> {
  const about = await probes.describeFile(path)
  return !about.ok && about.kind === 'missing'
}
