/** A compressed file of saved looks. Each line has a name, a space, and the text of a look. */

import { readFileSync, writeFileSync } from 'node:fs'
import { constants, zstdCompressSync, zstdDecompressSync } from 'node:zlib'
import { readSavedSnapshot } from '../../../lib/cluster/wire/saved-snapshot.ts'
import type { Snapshot } from '../../../lib/cluster/wire/snapshot.ts'

export function readTexts(file: URL): Map<string, string> {
  const lines = zstdDecompressSync(readFileSync(file)).toString().split('\n')
  return new Map(lines.map(line => [line.slice(0, line.indexOf(' ')), line.slice(line.indexOf(' ') + 1)]))
}

export function writeTexts(file: URL, texts: Iterable<readonly [name: string, text: string]>): void {
  const lines = [...texts].map(each => each.join(' ').trimEnd()).toSorted()
  // The scenes are much alike, so the window spans all of them.
  const params = { [constants.ZSTD_c_compressionLevel]: 19, [constants.ZSTD_c_windowLog]: 25 }
  writeFileSync(file, zstdCompressSync(lines.join('\n'), { params }))
}

export function openSnapshot(text: string): Snapshot {
  const read = readSavedSnapshot(text)
  if (!read.ok) throw new Error(`cannot open a saved snapshot: ${read.text}`)
  return read.value.snapshot
}
