/**
 * Protects against symlink and hard link attacks on the privileged helper.
 * Its worker may read every file, so no user other than root may lead it to a file that is not world-readable.
 */
import { lstatSync, readlinkSync, realpathSync, type Stats, statSync } from 'node:fs'
import { join } from 'node:path'
import { quote } from '@lvs/plugin/text'
import { type Failure, failure } from '#probes/outcome.ts'
import { listParents } from './directory.ts'

const maxLinks: number = 40

/** Matches kernel files that need no link check: no user can put a link into their paths. A snapshot reads a hundred of them. */
const withoutLinks: RegExp =
  /^\/proc\/(?:\d+\/|self\/)?(?:net\/)?(?:stat|status|cmdline|cgroup|mountinfo|uptime|fib_trie|if_inet6)$/

let isGuarding: boolean = false

/** Turns on the link check of `refuseUnsafeLink` for this process. */
export function enableLinkGuard(): void {
  isGuarding = true
}

/**
 * Returns a failure if an open file is not world-readable, and was reached by a link that a user other than root may have
 * made. It gets the real path of the descriptor from the kernel, so a link that only exists for a moment counts too.
 */
export function refuseUnsafeLink(path: string, descriptor: number, { nlink }: Stats): Failure | undefined {
  if (!isGuarding || withoutLinks.test(path)) return undefined
  const real: string = readlinkSync(`/proc/self/fd/${descriptor}`)
  const isOfKernel: boolean = [path, real].every(each => /^\/(?:proc|sys)\//.test(each))
  if (isOfKernel || (real === path && nlink === 1) || isWorldReadable(real)) return undefined
  const route = followLinksOfRoot(path)
  return route?.real === real && (nlink === 1 || route.belongsToRoot) ? undefined : explainForeignLink(path)
}

/** Returns the failure for a link that the privileged helper does not follow. */
export function explainForeignLink(path: string): Failure {
  return failure('denied', `cannot read ${quote(path)}: another user than root may have made its link`)
}

/**
 * Resolves the links in a path. Returns undefined if a user other than root may have made one of them.
 * `belongsToRoot` is true if only root can change the directories on the way. Throws the errors of a system call.
 */
export function followLinksOfRoot(
  path: string,
): { readonly real: string; readonly belongsToRoot: boolean } | undefined {
  const names: string[] = path.split('/')
  let real: string = '/'
  let belongsToRoot: boolean = true
  for (let links = 0, name = names.shift(); name !== undefined; name = names.shift()) {
    const directory: Stats = lstatSync(real)
    belongsToRoot &&= directory.uid === 0 && (directory.mode & (directory.gid === 0 ? 0o002 : 0o022)) === 0
    const next: string = join(real, name)
    if (!lstatSync(next).isSymbolicLink()) {
      real = next
      continue
    }
    if (!belongsToRoot || ++links > maxLinks) return undefined
    const target: string = readlinkSync(next)
    names.unshift(...target.split('/'))
    if (target.startsWith('/')) real = '/'
  }
  return { real, belongsToRoot }
}

/**
 * True if every user may read this file or directory.
 * One that does not exist counts as readable, unless a parent directory is protected.
 */
export function isWorldReadable(path: string): boolean {
  const allows = (place: string, bit: number): boolean =>
    ((statSync(place, { throwIfNoEntry: false })?.mode ?? bit) & bit) !== 0
  try {
    const real: string = statSync(path, { throwIfNoEntry: false }) ? realpathSync.native(path) : path
    return allows(real, 0o004) && listParents(real).every(parent => allows(parent, 0o001))
  } catch {
    return false
  }
}
