import { readSync } from 'node:fs'
import { withFile } from '../files/file.ts'
import { success } from '../outcome.ts'

/** Where packages and `make install` put keepalived. */
export const keepalivedPrograms = ['/usr/local/sbin/keepalived', '/usr/sbin/keepalived']
/** keepalived has less than 1 MB, with debugging symbols less than 5 MB. */
const sizeLimit = 16 * 1024 * 1024

/**
 * The version of the installed keepalived, such as `2.2.7`; undefined without one. The program contains the text that
 * `keepalived --version` prints. Reading it takes a millisecond, running it ten.
 */
export function readInstalledVersion(): string | undefined {
  for (const path of keepalivedPrograms) {
    const found = withFile(path, (descriptor, { size }) => success(searchProgram(descriptor, size)))
    if (found.ok) return found.value
  }
  return undefined
}

const title = 'Keepalived v'
/** Bytes. New memory for the whole program would cost more time than the search. */
const step = 32_768

function searchProgram(descriptor: number, size: number): string | undefined {
  // The parts overlap, because the text may begin at the end of one.
  const part = Buffer.allocUnsafe(step + 32)
  for (let at = 0; at < Math.min(size, sizeLimit); at += step) {
    const version = findVersion(part.subarray(0, readSync(descriptor, part, 0, part.length, at)))
    if (version !== undefined) return version
  }
  return undefined
}

/** Finds `Keepalived v2.2.7 (01/16,2022)` in a part of the program. */
function findVersion(program: Buffer): string | undefined {
  for (let at = program.indexOf(title); at >= 0 && at < step; at = program.indexOf(title, at + 1)) {
    const start = at + title.length
    const [version] = /^\d{1,3}\.\d{1,3}\.\d{1,3}/.exec(program.toString('latin1', start, start + 12)) ?? []
    if (version !== undefined) return version
  }
  return undefined
}
