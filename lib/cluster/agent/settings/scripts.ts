/** Reads the scripts of keepalived: one checksum over them and the files that they may load, and the addresses that they name. */

import { dirname, join } from 'node:path'
import { parseAddress } from '@lvs/host/addresses'
import { checksum, checksumOfSecret, undefinedIfEmpty } from '@lvs/host/data'
import { listNames } from '@lvs/host/files'
import { searchProgram } from '@lvs/host/keepalived'
import type { Script } from '@lvs/host/keepalived-conf'
import type { Probes } from '@lvs/host/probes'
import { uniq } from 'es-toolkit/array'
import { clusterLimits } from '#wire/limits.ts'
import type { SettingsSection } from '#wire/settings/schema.ts'

type FileProbes = Pick<Probes, 'describeFile' | 'readFile' | 'listDirectory' | 'helper'>

const maxFiles: number = 500
const maxBytes: number = 262_144
const addressPattern: RegExp = /\b\d{1,3}(?:\.\d{1,3}){3}\b|\b[\da-f]{4}:[\da-f:]{2,34}/gi
const ofKernel: RegExp = /^\/(?:proc|sys|dev)(?:\/|$)/
const ofSystem: RegExp = /^(?:\/usr)?\/(?:s?bin|lib\w*)(?:\/|$)/
/** Files whose changes are ignored: scripts write them, editors leave them behind, or they are certificates that get renewed. */
const volatileFilePattern: RegExp =
  /^\/(?:run|var|tmp)\/|(?:[/._-](?:log|pid|lock|state|status)|\.(?:bak|swp|pem|crt|key)|~)$/

/**
 * Returns the checksum of the scripts and of the files that they use, or undefined if a file is unreadable or there are too many.
 * Each file adds its path, mode, owner, size and time. Binaries of the system, volatile files and missing files add nothing.
 * A script also adds its text, but only as one of 251 values, because it may contain a password.
 * @param implicitPaths the files and directories that a notify script may load, although it does not name them
 * @param skippedPaths the files to skip, because the agent sends their settings
 */
export async function sumScripts(
  scripts: readonly Script[],
  implicitPaths: readonly string[],
  skippedPaths: readonly string[],
  probes: FileProbes,
): Promise<number | undefined> {
  const programs: string[] = await Promise.all(
    uniq(scripts.map(({ words: [program = ''] }) => program))
      // A script such as `</dev/tcp/127.0.0.1/80` is a redirection of the shell, and names no program.
      .filter(each => !each.startsWith('<'))
      .map(async each =>
        each.includes('/') ? each : ((await searchProgram(each, probes.describeFile))?.path ?? each),
      ),
  )
  // The working directory of keepalived is unknown.
  if (programs.some(program => !program.startsWith('/'))) return undefined
  const implicitRoots: readonly string[] = scripts.some(({ keyword }) => keyword.startsWith('notify'))
    ? implicitPaths
    : []
  const paths = new Set([
    ...programs,
    ...scripts.flatMap(({ words }) => listPaths(words.join(' '))),
    ...implicitRoots,
  ])
  const lines: string[] = []
  // The loop also visits the paths that it adds: the files that a script names, and the entries of the implicit directories.
  for (const path of paths) {
    if (paths.size > maxFiles) return undefined
    if (ofKernel.test(path) || skippedPaths.includes(path)) continue
    const isNamedScript: boolean = programs.includes(path) || /\.(?:sh|bash|py|pl)$/.test(path)
    const about = await probes.describeFile(path)
    const isScript: boolean = isNamedScript || (about.ok && about.value.firstLine?.startsWith('#!') === true)
    if (!isScript && volatileFilePattern.test(path)) continue
    if (!about.ok && about.kind !== 'missing') return undefined
    if (!about.ok) continue
    // `changeable` lists the parts of the path that a user other than root can change. `probes.helper` is set in the privileged
    // helper, which must not let such a user lead it to other files.
    const { type, mode, owner, size, modified, firstLine, changeable } = about.value
    if (type === 'directory' && implicitRoots.some(root => `${path}/`.startsWith(`${root}/`))) {
      const names =
        probes.helper && changeable.length > 0 ? undefined : await probes.listDirectory(path, maxFiles)
      if (!names?.ok) return undefined
      for (const name of names.value) if (!name.startsWith('.')) paths.add(join(path, name))
    }
    const isBinary: boolean = firstLine?.startsWith('\x7fELF') === true
    if (type !== 'file' || (isBinary && ofSystem.test(path))) continue
    lines.push(`${path} ${mode} ${owner} ${size} ${Math.floor(modified / 1000)}`)
    // Only scripts and other executable text files are read.
    if (isBinary || !(isNamedScript || mode & 0o111)) continue
    const content = await probes.readFile(path, maxBytes)
    if (!content.ok || (probes.helper && changeable.length > 0)) return undefined
    const text: string = content.value.toString('latin1')
    lines.push(checksumOfSecret(text))
    for (const each of await listUsed(path, text, probes)) paths.add(each)
  }
  return checksum(lines.join('\n'))
}

/**
 * Lists the IP addresses in the commands of vrrp_script, and in the scripts that they run.
 * `hasUnreadScript`: the agent may not read one of these scripts, so it may name any address.
 */
export async function listTestedAddresses(
  scripts: readonly Script[],
  probes: FileProbes,
): Promise<Pick<SettingsSection, 'tested' | 'hasUnreadScript'>> {
  const words: string[] = scripts.flatMap(({ keyword, words }) => (keyword === 'script' ? words : []))
  const texts = await Promise.all(uniq(words).map(word => readIfScript(word, probes)))
  const found = texts
    .flatMap(text => text?.match(addressPattern) ?? [])
    .flatMap(each => parseAddress(each)?.text ?? [])
  return {
    tested: undefinedIfEmpty(uniq(found).slice(0, clusterLimits.testedAddresses)),
    hasUnreadScript: texts.includes(undefined) || undefined,
  }
}

/** Returns the text of the script that a word names, without its comments, or else the word. Undefined if it may not be read. */
async function readIfScript(word: string, probes: FileProbes): Promise<string | undefined> {
  const about = word.startsWith('/') ? await probes.describeFile(word) : undefined
  if (!about?.ok) return about?.kind === 'denied' ? undefined : word
  const { type, mode, firstLine, changeable } = about.value
  // Without its first line, each executable file may be a script.
  const mayBeScript: boolean = firstLine?.startsWith('#!') ?? (mode & 0o111) !== 0
  if (type !== 'file' || !(mayBeScript || word.endsWith('.sh'))) return word
  const content = probes.helper && changeable.length > 0 ? undefined : await probes.readFile(word, maxBytes)
  return content?.ok ? content.value.toString().replace(/^[ \t]*#.*/gm, '') : undefined
}

/** The files that a script names: by their path, or by their name if they are beside it or in /usr/local. */
async function listUsed(path: string, text: string, probes: FileProbes): Promise<string[]> {
  // Comments and the targets of `>` do not count.
  const commands: string = text.replace(/^[ \t]*#.*|>[ \t]*[^\s;&|]+/gm, '')
  const words = new Set(commands.match(/[\w.+-]+/g))
  const directories: string[] = [dirname(path), '/usr/local/sbin', '/usr/local/bin'].filter(
    each => !ofSystem.test(each),
  )
  const near = directories.map(async (directory): Promise<string[]> => {
    const names = await listNames(directory, 10 * maxFiles, probes)
    return names.filter(name => words.has(name)).map(name => join(directory, name))
  })
  return [...listPaths(commands), ...(await Promise.all(near)).flat()]
}

/** Returns the absolute paths with at least two parts in a text. It skips those in URLs, and those after a variable or a dot. */
function listPaths(text: string): string[] {
  return text.match(/(?<![\w/:.})])(?:\/[\w.+@-]+){2,}/g) ?? []
}
