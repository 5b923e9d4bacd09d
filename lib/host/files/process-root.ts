/**
 * Resolves paths in `/proc/PID/root`, which name files as that process sees them.
 * The kernel would follow absolute links there into the files of the host, and lets only root enter.
 * So all file probes resolve such paths here.
 */

import { lstatSync, readlinkSync, realpathSync, statSync } from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import { readSystemFile } from '#probes/attempt.ts'
import { findHostSide, isWithin, type Mount, parseMounts } from '#system/parse/mounts.ts'

/** Splits a path into its `/proc/PID/root` prefix, which may be empty, and the path inside it. */
export function splitRoot(path: string): { readonly root: string; readonly inner: string } {
  const [root = ''] = /^\/proc\/\d+\/root(?=\/|$)/.exec(path) ?? []
  return { root, inner: root === path ? '/' : path.slice(root.length) }
}

/** Like resolve(), but neither an absolute path nor `..` leaves the root of a process. */
export function resolveInRoot(directory: string, path: string): string {
  const { root, inner } = splitRoot(directory)
  return root + resolve(inner, path)
}

/** With `link`, a link at the end of the path is not followed. */
type End = 'target' | 'link'

/** Returns the path to give to the kernel. Throws the errors of a system call. */
export function resolveForSyscall(path: string, end: End = 'target'): string {
  const { root, inner } = splitRoot(path)
  return root === '' ? path : followInRoot(root, inner, end).outer
}

/** The path without links, as the process sees it. */
export function realPathOf(path: string): string {
  const { root, inner } = splitRoot(path)
  return root === '' ? realpathSync.native(path) : followInRoot(root, inner).inner
}

/** The name for messages: a file that is mounted from the host has its path there. */
export function nameOnHost(path: string): string {
  const { root, inner } = splitRoot(path)
  if (root === '') return path
  try {
    return findPathOnHost(root, followInRoot(root, inner).inner) ?? path
  } catch {
    return findPathOnHost(root, inner) ?? path
  }
}

/** Returns the files and directories of the host that a process has mounted under another name. */
export function listMounted(root: string): string[] {
  return mountsOf(root).own.flatMap(({ place }) => {
    const path = findPathOnHost(root, place)
    return path === undefined || path === place ? [] : [path]
  })
}

interface ResolvedRootPath {
  /** Without links, as the process sees it. */
  readonly inner: string
  /** The path by which this process can open the same file. */
  readonly outer: string
  /** The file and the directories in its path, as far as this user can see them. Maps `inner` paths to `outer` paths. */
  readonly places: ReadonlyMap<string, string>
}

const maxLinks = 40

/** Resolves the links of a path inside `root`. A user who may not enter it reaches only the files mounted from the host. */
export function followInRoot(root: string, path: string, end: End = 'target'): ResolvedRootPath {
  const isOpen = mayEnter(root)
  const locate = (inner: string) => (isOpen ? root + inner : findPathOnHost(root, inner))
  const places = new Map<string, string>()
  const names = path.split('/').filter(Boolean)
  let inner = '/'
  for (let links = 0, name = names.shift(); name !== undefined; name = names.shift()) {
    const next = name === '..' ? dirname(inner) : join(inner, name)
    const outer = locate(next)
    // The directories above a mount exist, and are not links.
    if (outer === undefined && !mountsOf(root).own.some(({ place }) => isWithin(place, next)))
      throw makeError('EACCES')
    if (outer !== undefined && (names.length > 0 || end === 'target') && lstatSync(outer).isSymbolicLink()) {
      if (++links > maxLinks) throw makeError('ELOOP')
      const target = readlinkSync(outer)
      names.unshift(...target.split('/').filter(Boolean))
      if (target.startsWith('/')) inner = '/'
      continue
    }
    if (outer !== undefined) places.set(next, outer)
    inner = next
  }
  const outer = locate(inner)
  if (outer === undefined) throw makeError('EACCES')
  return { inner, outer, places }
}

function mayEnter(root: string): boolean {
  try {
    return statSync(`${root}/`).isDirectory()
  } catch {
    return false
  }
}

function makeError(code: string): Error {
  return Object.assign(new Error(code), { code })
}

function findPathOnHost(root: string, inner: string): string | undefined {
  const { own, ofHost } = mountsOf(root)
  return findHostSide(inner, own, ofHost)
}

interface Mounts {
  readonly root: string
  readonly until: number
  readonly own: readonly Mount[]
  readonly ofHost: readonly Mount[]
}

/** Caches the last mount tables. A configuration may have thousands of files, and a host thousands of mounts. */
let last: Mounts | undefined
const keptMs = 1_000

/** Returns the mounts of a process and of the host. Every user may read them. */
function mountsOf(root: string): Mounts {
  if (last?.root !== root || performance.now() > last.until) {
    const [own, ofHost] = [readMounts(dirname(root)), readMounts('/proc/self')]
    last = { root, until: performance.now() + keptMs, own, ofHost }
  }
  return last
}

function readMounts(process: string): Mount[] {
  return parseMounts(readSystemFile(`${process}/mountinfo`) ?? '')
}
