import { lstatSync, readSync, realpathSync } from 'node:fs'
import { type Outcome, success } from '#probes/outcome.ts'
import { withFile } from './file.ts'

/** The end of a file. */
export interface FileEnd {
  readonly bytes: Buffer
  /** The position of `bytes` in the file; 0 if they are the whole file. */
  readonly offset: number
  /** Milliseconds since the epoch. */
  readonly modified: number
  /** undefined if the file system does not record it. */
  readonly created?: number
  /** Set if every user may write to the file. */
  readonly isOpenToAll?: true
  /** If the path is a symbolic link: the file behind it. */
  readonly target?: string
}

/** Returns the last bytes of a regular file. The bytes from position `end` on do not count. */
export function readFileEnd(path: string, bytes: number, end = Infinity): Outcome<FileEnd> {
  return withFile(path, (descriptor, { size, mtimeMs, birthtimeMs, mode }) => {
    const last = Math.min(size, end)
    const offset = Math.max(0, last - bytes)
    return success({
      bytes: readAt(descriptor, offset, last - offset),
      offset,
      modified: mtimeMs,
      created: birthtimeMs || undefined,
      isOpenToAll: (mode & 0o002) !== 0 || undefined,
      target: findTarget(path),
    })
  })
}

function findTarget(path: string): string | undefined {
  // A link in a container leads to a file of that container.
  return !path.startsWith('/proc/') && lstatSync(path).isSymbolicLink() ? realpathSync(path) : undefined
}

/** Reads `length` bytes at an offset, and ignores what is appended meanwhile. The result is shorter if the file was truncated. */
function readAt(descriptor: number, offset: number, length: number): Buffer {
  const bytes = Buffer.allocUnsafeSlow(length)
  let done = 0
  while (done < length) {
    const read = readSync(descriptor, bytes, done, length - done, offset + done)
    if (read === 0) break
    done += read
  }
  return bytes.subarray(0, done)
}
