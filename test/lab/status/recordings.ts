import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { constants, zstdCompressSync, zstdDecompressSync } from 'node:zlib'
import type { Look } from '../../../lib/cluster/wire/look.ts'
import { readSavedLook, writeSavedLook } from '../../../lib/cluster/wire/saved-look.ts'
import { buildFolder } from '../machine/build.ts'

/** Each line has the name of a scene, a space, and its saved look. */
const file = new URL('../../fixtures/status/lab.txt.zst', import.meta.url)
/** Compressing takes long, so new recordings wait here until all scenes are played. */
const waiting = join(buildFolder, 'recordings')

const texts = readTexts()
const opened = new Map<string, Look>()

function readTexts(): Map<string, string> {
  const lines = zstdDecompressSync(readFileSync(file)).toString().split('\n')
  return new Map(lines.map(line => [line.slice(0, line.indexOf(' ')), line.slice(line.indexOf(' ') + 1)]))
}

export function listRecorded(): string[] {
  return [...texts.keys()]
}

/** The look that `lvs-checks status` has saved in a scene of the lab. */
export function recorded(name: string): Look {
  const text = texts.get(name)
  if (text === undefined) throw new Error(`no recording: npm run lab -- status --write ${name}`)
  return opened.getOrInsertComputed(name, () => openLook(text))
}

export function openLook(text: string): Look {
  const read = readSavedLook(text)
  if (!read.ok) throw new Error(`cannot open a saved look: ${read.text}`)
  return read.value.look
}

export function addRecording(name: string, look: Look): void {
  mkdirSync(waiting, { recursive: true })
  writeFileSync(join(waiting, `${name}.json`), writeSavedLook({ look }))
}

/** Moves the new recordings into the fixture, those of an interrupted run too. */
export function packRecordings(): void {
  if (!existsSync(waiting)) return
  for (const each of readdirSync(waiting))
    texts.set(basename(each, '.json'), readFileSync(join(waiting, each), 'utf8').trimEnd())
  opened.clear()
  const lines = [...texts].map(each => each.join(' ')).toSorted()
  // The scenes are much alike, so the window spans all of them.
  const params = { [constants.ZSTD_c_compressionLevel]: 19, [constants.ZSTD_c_windowLog]: 25 }
  writeFileSync(file, zstdCompressSync(lines.join('\n'), { params }))
  rmSync(waiting, { recursive: true })
}
