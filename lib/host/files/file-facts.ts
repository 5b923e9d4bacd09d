import { existsSync, lstatSync, readlinkSync, readSync, realpathSync, type Stats, statSync } from 'node:fs'
import { basename, dirname, join, resolve } from 'node:path'
import { quote, quoteWord } from '@lvs/plugin/text'
import { inspect } from '#findings/action.ts'
import { type Outcome, success } from '#probes/outcome.ts'
import { explainSystemError } from '#probes/system-error.ts'
import { withFile } from './file.ts'
import { followInRoot, resolveForSyscall, splitRoot } from './process-root.ts'

/** Type, permissions and age of a file. Plain JSON. */
export interface FileFacts {
  readonly type: 'file' | 'directory' | 'other'
  /** Permission bits, such as 0o755. */
  readonly mode: number
  /** The numbers of the user and the group. */
  readonly owner: number
  readonly group: number
  readonly size: number
  /** Milliseconds since the epoch. */
  readonly modified: number
  /**
   * The ctime of the path: when it got its name or its mode, or later. A new link to an old file has a new time.
   * Absent for the file of a container.
   */
  readonly entered?: number | undefined
  /** The inode. In /proc, it identifies a namespace: see `compareNetworkNamespace`. */
  readonly inode: number
  /** The file system. Two paths with the same device and inode are one file. */
  readonly device?: number
  /**
   * The first line in latin1, with its line end, at most 256 bytes.
   * Undefined if nobody may run the file, or if this user cannot read it.
   */
  readonly firstLine: string | undefined
  /**
   * What users other than root can change: the file, or directories in its path.
   * keepalived refuses to run such a script as root (check_security() in its lib/notify.c).
   */
  readonly changeable: readonly NonRootWritablePath[]
  /** If a directory in the path is a symbolic link: the path without it, such as `/usr/bin/sh` for `/bin/sh`. */
  readonly direct?: string | undefined
  /** If the file is a link to a file with another name: the path of that file. */
  readonly target?: string | undefined
}

/** A file or directory that users other than root can change. */
export interface NonRootWritablePath {
  readonly path: string
  /** The number of the group, if only its members can. */
  readonly group?: number
}

const firstLineLimit = 256
const maxLinks = 40

/** Describes a file; follows links. If this user cannot see the file, the failure is `denied`, not `missing`. */
export function describeFile(path: string): Outcome<FileFacts> {
  const absolute = resolve(path)
  try {
    // `root` is /proc/PID/root for a file of a container, and '' for a file of the host.
    const { root, inner } = splitRoot(path)
    const about = statSync(resolveForSyscall(root === '' ? absolute : path))
    const { direct, target, places } = root === '' ? traceOnHost(absolute) : traceInRoot(root, inner)
    const type = about.isFile() ? 'file' : about.isDirectory() ? 'directory' : 'other'
    return success({
      type,
      mode: about.mode & 0o7777,
      owner: about.uid,
      group: about.gid,
      size: about.size,
      modified: about.mtimeMs,
      entered: root === '' ? lstatSync(absolute).ctimeMs : undefined,
      inode: about.ino,
      device: about.dev,
      firstLine:
        type === 'file' && (about.mode & 0o111) !== 0
          ? readFirstLine(root === '' ? absolute : path)
          : undefined,
      changeable: [...places].flatMap(([name, place]) => findChangeable(name, place)),
      direct: direct === (root === '' ? absolute : resolve(inner)) ? undefined : direct,
      target: type === 'file' && basename(target) !== basename(direct) ? target : undefined,
    })
  } catch (error) {
    const hint = [inspect('Check the permissions', `namei -l ${quoteWord(path)}`)]
    return explainSystemError(`cannot access ${quote(path)}`, error, () => hint)
  }
}

/** A resolved path. `direct` has no links in its directories, and `target` has none at all. */
interface Trace {
  readonly direct: string
  readonly target: string
  /** The status of the file and of each directory in its path. In a container, the keys are the paths inside it. */
  readonly places: ReadonlyMap<string, Stats>
}

/** Visits all directories in which the kernel looks up a part of the path, also behind links. */
function traceOnHost(absolute: string): Trace {
  // A snapshot compares these kernel files for each process. Nobody can change their paths.
  if (/^\/proc\/\w+\/(?:net\/dev|ns\/net)$/.test(absolute))
    return { direct: absolute, target: absolute, places: new Map() }
  const places = new Map<string, Stats>([['/', statSync('/')]])
  const names: string[] = absolute.split('/').filter(name => name !== '')
  let [target, links] = ['/', 0]
  for (let name = names.shift(); name !== undefined; name = names.shift()) {
    const next: string = join(target, name)
    const about: Stats = lstatSync(next)
    const link: string | undefined = about.isSymbolicLink() ? readlinkSync(next) : undefined
    if (link !== undefined) links++
    // A link of /proc may lead to something that has no path, such as a namespace.
    if (link === undefined || !existsSync(resolve(target, link)) || links > maxLinks) {
      target = next
      places.set(next, link === undefined ? about : statSync(next))
    } else {
      names.unshift(...link.split('/').filter(part => part !== ''))
      if (link.startsWith('/')) target = '/'
    }
  }
  const direct: string =
    links === 0 ? absolute : join(realpathSync.native(dirname(absolute)), basename(absolute))
  return { direct, target, places }
}

function traceInRoot(root: string, inner: string): Trace {
  const { inner: target, places } = followInRoot(root, inner)
  const direct: string = followInRoot(root, inner, 'link').inner
  return { direct, target, places: new Map([...places].map(([name, place]) => [name, statSync(place)])) }
}

function readFirstLine(path: string): string | undefined {
  const beginning = withFile(path, descriptor => {
    const bytes = Buffer.alloc(firstLineLimit)
    return success(bytes.toString('latin1', 0, readSync(descriptor, bytes)))
  })
  return beginning.ok ? /^[^\n]*\n?/.exec(beginning.value)?.[0] : undefined
}

/**
 * Returns the path if a user other than root can change it.
 * With the sticky bit, users can change only their own files in a directory.
 */
function findChangeable(path: string, { uid, gid, mode }: Stats): NonRootWritablePath[] {
  const isSticky = (mode & 0o1000) !== 0
  if (uid !== 0 || ((mode & 0o002) !== 0 && !isSticky)) return [{ path }]
  return (mode & 0o020) !== 0 && gid !== 0 && !isSticky ? [{ path, group: gid }] : []
}
