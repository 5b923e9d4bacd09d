/** Finds the version of keepalived by searching its binary, without running it. */

import { readSync, type Stats } from 'node:fs'
import { withFile } from '#files/file.ts'
import { unknownVersion } from '#keepalived-conf/version.ts'
import { success } from '#probes/outcome.ts'

/**
 * Identifies the keepalived that reads a configuration file: by its version, or by the possible paths of its binary, the
 * best one first.
 */
export type KeepalivedVersionSource = string | readonly string[]

/** Where packages and `make install` put keepalived. */
export const installedPrograms: readonly string[] = ['/usr/local/sbin/keepalived', '/usr/sbin/keepalived']

/** Only this many bytes are searched. keepalived has less than 1 MB, with debugging symbols less than 5 MB. */
const sizeLimit = 16 * 1024 * 1024

export interface ProgramVersion {
  /** Such as `2.2.7`, or `unknownVersion`. */
  readonly version: string
  /** One of the programs exists, but none shows its version. */
  readonly isVersionUnreadable?: true
}

/**
 * Returns the version of the first of these binaries that shows one.
 * A binary contains the text that `keepalived --version` prints. Reading it takes a millisecond, running it ten.
 */
export function readVersion(programs: readonly string[]): ProgramVersion {
  let exists = false
  for (const path of programs) {
    const found = withFile(path, (descriptor, about) => success(searchOnce(descriptor, about)))
    if (found.ok && found.value !== undefined) return { version: found.value }
    exists ||= found.ok || found.kind !== 'missing'
  }
  return exists ? { version: unknownVersion, isVersionUnreadable: true } : { version: unknownVersion }
}

/** The cached last search. The checks of an agent look up the same binary, each by another path. */
let last: { readonly identity: string; readonly version: string | undefined } | undefined

function searchOnce(descriptor: number, { dev, ino, size, ctimeMs }: Stats): string | undefined {
  const identity: string = `${dev} ${ino} ${size} ${ctimeMs}`
  if (last?.identity !== identity) last = { identity, version: searchProgram(descriptor, size) }
  return last.version
}

const title = 'Keepalived v'
/** The bytes that are read at a time. Allocating memory for the whole binary would cost more time than the search. */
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
