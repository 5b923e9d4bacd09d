/** The reader behind the door may read each file. So no other user than root may lead it to one that is closed. */
import { lstatSync, readlinkSync, realpathSync, type Stats, statSync } from 'node:fs'
import { join } from 'node:path'
import { quote } from '@lvs/plugin/text'
import { type Failure, failure } from '../outcome.ts'
import { listParents } from './folder.ts'

const maxLinks: number = 40

/** A look reads a hundred of these files of the kernel. No user can put a link on the way to them. */
const withoutLinks: RegExp =
  /^\/proc\/(?:\d+\/|self\/)?(?:net\/)?(?:stat|status|cmdline|cgroup|mountinfo|uptime|fib_trie|if_inet6)$/

let isGuarding: boolean = false

/** From now on, this process refuses such files. */
export function guardClosedFiles(): void {
  isGuarding = true
}

/** It asks the kernel where the open file is, so a link that only exists for a moment counts too. */
export function refuseClosedFile(path: string, descriptor: number, { nlink }: Stats): Failure | undefined {
  if (!isGuarding || withoutLinks.test(path)) return undefined
  const real: string = readlinkSync(`/proc/self/fd/${descriptor}`)
  const isOfKernel: boolean = [path, real].every(each => /^\/(?:proc|sys)\//.test(each))
  if (isOfKernel || (real === path && nlink === 1) || isOpenToAll(real)) return undefined
  const way = followLinksOfRoot(path)
  return way?.real === real && (nlink === 1 || way.belongsToRoot) ? undefined : explainForeignLink(path)
}

export function explainForeignLink(path: string): Failure {
  return failure('denied', `cannot read ${quote(path)}: another user than root may have made its link`)
}

/** The path without links. undefined if another user may have made one of them. Throws the errors of a system call. */
export function followLinksOfRoot(
  path: string,
): { readonly real: string; readonly belongsToRoot: boolean } | undefined {
  const names: string[] = path.split('/')
  let real: string = '/'
  let belongsToRoot: boolean = true
  for (let links = 0, name = names.shift(); name !== undefined; name = names.shift()) {
    const folder: Stats = lstatSync(real)
    belongsToRoot &&= folder.uid === 0 && (folder.mode & (folder.gid === 0 ? 0o002 : 0o022)) === 0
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

/** Whether each user may read this file or folder. One that does not exist has nothing to hide, unless its folder is closed. */
export function isOpenToAll(path: string): boolean {
  const allows = (place: string, bit: number): boolean =>
    ((statSync(place, { throwIfNoEntry: false })?.mode ?? bit) & bit) !== 0
  try {
    const real: string = statSync(path, { throwIfNoEntry: false }) ? realpathSync.native(path) : path
    return allows(real, 0o004) && listParents(real).every(each => allows(each, 0o001))
  } catch {
    return false
  }
}
