import { closeSync, constants, fstatSync, openSync, readSync, type Stats } from 'node:fs'
import { formatSize, quote, quoteWord } from '@lvs/plugin/text'
import { fix, type Hint, inspect } from '#findings/action.ts'
import { failure, type Outcome, success } from '#probes/outcome.ts'
import { explainSystemError } from '#probes/system-error.ts'
import { describeThisHost } from '#probes/this-host.ts'
import { grantAccess } from './grant-access.ts'
import { refuseUnsafeLink } from './link-guard.ts'
import { resolveForSyscall } from './process-root.ts'

/**
 * Returns the bytes of a regular file, which is read completely or not at all.
 * A file longer than `limit` is a failure of kind `malformed`.
 * `piece` is the number of bytes per read: the content of some files in /proc depends on it.
 */
export function readFile(path: string, limit: number, piece = Infinity): Outcome<Buffer> {
  return withFile(path, (descriptor, about) => readOpenFile(path, descriptor, about, limit, piece))
}

/** Like `readFile`, for a file that `withFile` has opened. */
export function readOpenFile(
  path: string,
  descriptor: number,
  { size }: Stats,
  limit: number,
  piece = Infinity,
): Outcome<Buffer> {
  const bytes = size > limit ? undefined : readUpTo(descriptor, limit + 1, piece)
  return bytes === undefined || bytes.length > limit ? tooLong(path, limit) : success(bytes)
}

/** The first bytes of a regular file. Unlike the size, this also limits files in /proc, which have no size. */
export function readFileStart(path: string, bytes: number): Outcome<Buffer> {
  return withFile(path, descriptor => success(readUpTo(descriptor, bytes, bytes)))
}

/** The files in /proc that each kernel has. If one is missing, a sandbox hides it: that does not show that a feature is absent. */
const ofEachKernel: readonly RegExp[] = [
  /^\/proc\/(?:uptime|(?:self\/)?net\/(?:dev|route|fib_trie|fib_triestat|snmp|netstat|tcp|udp|raw))$/,
  /^\/proc\/sys\/net\/ipv4\/(?:ip_\w+|conf\/all\/\w+)$/,
  // The checks only read these on a host with IPVS.
  /^\/proc\/sys\/net\/ipv4\/vs\/drop_\w+$/,
]

/** Opens a regular file, without blocking: a FIFO or a device cannot hang the check. */
export function withFile<T>(
  path: string,
  read: (descriptor: number, about: Stats) => Outcome<T>,
): Outcome<T> {
  let descriptor: number | undefined
  try {
    descriptor = openSync(
      resolveForSyscall(path),
      constants.O_RDONLY | constants.O_NONBLOCK | constants.O_NOCTTY,
    )
    const about = fstatSync(descriptor)
    if (!about.isFile()) return failure('malformed', `${quote(path)} is not a regular file`)
    return refuseUnsafeLink(path, descriptor, about) ?? read(descriptor, about)
  } catch (error) {
    const failed = explainSystemError(`cannot read ${quote(path)}`, error, () => hintFor(path))
    if (failed.kind === 'missing' && ofEachKernel.some(each => each.test(path)))
      return { ...failed, kind: 'malformed' }
    return path.startsWith('~/')
      ? { ...failed, hint: [fix('Write the full path: no shell has replaced the ~')] }
      : failed
  } finally {
    if (descriptor !== undefined) closeSync(descriptor)
  }
}

/**
 * A buffer that all reads share.
 * A check reads hundreds of small files, and a large buffer for each would start the garbage collector.
 */
const scratch = Buffer.allocUnsafe(65_536)

/** Reads to the end, not up to the size: files in /proc have the size 0. */
function readUpTo(descriptor: number, max: number, piece: number): Buffer {
  let buffer = scratch
  let size = 0
  while (size < max) {
    if (size === buffer.length) buffer = Buffer.concat([buffer], Math.min(max, 2 * size))
    const length = readSync(descriptor, buffer, size, Math.min(piece, buffer.length - size, max - size), null)
    if (length === 0) break
    size += length
  }
  return buffer === scratch ? Buffer.copyBytesFrom(scratch, 0, size) : buffer.subarray(0, size)
}

function tooLong(path: string, limit: number): Outcome<never> {
  return failure('malformed', `${quote(path)} is longer than the limit of ${formatSize(limit)}`)
}

/** Returns the hint for a file that this user may not read. Files of the kernel have no access list. */
function hintFor(path: string): Hint {
  const word = quoteWord(path)
  if (/^\/(?:proc|sys)\//.test(path)) return [inspect('Check who may read it', `ls -l ${word}`)]
  return [
    fix('Give the user of the check access', grantAccess(describeThisHost().user, 'r', path)),
    inspect('If that is not enough, check the directories', `namei -l ${word}`),
  ]
}
