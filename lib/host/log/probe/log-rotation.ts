import { basename, dirname, extname, join, resolve } from 'node:path'
import { listNames, readTextOrEmpty } from '#files/text-file.ts'
import type { Probes } from '#probes/probes.ts'
import { parseOldDirectories } from '../parse/logrotate.ts'

type NeededProbes = Pick<Probes, 'listDirectory' | 'describeFile' | 'readFile'>

/** An older file of a log. */
export interface RotatedLogFile {
  readonly path: string
  /** The last change, in milliseconds since the epoch. The file contains no later line: compression and renaming keep this time. */
  readonly modified: number
}

export const maxRotations = 8
const nameLimit = 5_000
const compression = /\.(?:gz|zst|zstd|xz|bz2|lz4|lzma|lzo|lz|zip|br|Z)$/
/** Matches the suffixes `.1`, and `.old` of OpenWrt. BusyBox and savelog begin with `.0`. */
const numbered = /^\.(\d{1,3}|old)$/
/** Matches the suffixes `-20261125` of logrotate with any dateformat, and `.20261125-100000` of the kubelet. */
const dated = /^[-._]\d[-._:TW\d]{5,30}$/
const yearFirst = /^.(?:20\d\d\D?[01]\d|1\d{9}$)/

const logrotateFile = '/etc/logrotate.conf'
const logrotateDirectory = '/etc/logrotate.d'
const maxConfigs = 200
const configBytes = 65_536
const maxDirectories = 8

/** The older files of a log, the newest one first. The list ends where a number is missing. */
export async function listRotated(log: string, probes: NeededProbes): Promise<readonly RotatedLogFile[]> {
  const directories = new Set([dirname(log), ...(await listOldDirectories(dirname(log), probes))])
  const paths = [...directories].slice(0, maxDirectories).map(directory => join(directory, basename(log)))
  const series = (await Promise.all(paths.map(path => listSeries(path, probes)))).flat()
  // After a change of the rotation, the files of the earlier one remain.
  const [newest = []] = series.toSorted(([one], [other]) => (other?.modified ?? 0) - (one?.modified ?? 0))
  return newest.slice(0, maxRotations)
}

/** Returns the directories to which logrotate may move the files of this directory. */
async function listOldDirectories(directory: string, probes: NeededProbes): Promise<readonly string[]> {
  const names = await listNames(logrotateDirectory, maxConfigs, probes)
  const paths = [logrotateFile, ...names.map(name => join(logrotateDirectory, name))]
  const files = await Promise.all(paths.map(path => readTextOrEmpty(path, configBytes, probes)))
  return files.flatMap(parseOldDirectories).map(old => resolve(directory, old))
}

/** Returns the rotated files beside this path, in one list for each kind of rotation. */
async function listSeries(
  log: string,
  probes: NeededProbes,
): Promise<readonly (readonly RotatedLogFile[])[]> {
  const listed = await probes.listDirectory(dirname(log), nameLimit)
  const guessed = ['.0', '.1', '.1.gz'].map(ending => basename(log) + ending)
  // A file and its compressed copy both exist while logrotate works. The shorter name comes first.
  const names = new Map<string, string>()
  for (const name of listed.ok ? listed.value : guessed)
    names.getOrInsert(findSuffix(name, basename(log)), name)
  const describe = async (suffixes: readonly string[]) => {
    const paths = suffixes.map(suffix => join(dirname(log), names.get(suffix) ?? ''))
    const files = await Promise.all(
      paths.map(async path => ({ path, about: await probes.describeFile(path) })),
    )
    return files.flatMap(({ path, about }) => (about.ok ? { path, modified: about.value.modified } : []))
  }
  const dates = [...names.keys()].filter(suffix => dated.test(suffix))
  const byDate = dates.every(suffix => yearFirst.test(suffix))
    ? await describe(dates.toSorted().reverse().slice(0, maxRotations))
    : (await describe(dates)).toSorted((one, other) => other.modified - one.modified)
  const counted = [listNumbers(names, 0), listNumbers(names, 1), names.has('.old') ? ['.old'] : []]
  return [...(await Promise.all(counted.map(describe))), byDate]
}

/** What the rotation has added to the name: at its end, or before its extension. Empty for other files. */
function findSuffix(name: string, own: string): string {
  const plain = name.replace(compression, '')
  const extension = extname(own)
  const stem = own.slice(0, own.length - extension.length)
  const candidates = [
    plain.startsWith(own) ? plain.slice(own.length) : '',
    plain.startsWith(stem) && plain.endsWith(extension) ? plain.slice(stem.length, -extension.length) : '',
  ]
  return candidates.find(suffix => numbered.test(suffix) || dated.test(suffix)) ?? ''
}

function listNumbers(names: ReadonlyMap<string, string>, first: number): string[] {
  const suffixes: string[] = []
  while (suffixes.length < maxRotations && names.has(`.${first + suffixes.length}`))
    suffixes.push(`.${first + suffixes.length}`)
  return suffixes
}
