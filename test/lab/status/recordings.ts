import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { constants, zstdCompressSync, zstdDecompressSync } from 'node:zlib'
import type { Look } from '../../../lib/cluster/wire/look.ts'
import { buildFolder } from '../machine/build.ts'
import { type Recording, replay } from './replay.ts'

/** Each line has the name of a scene, a space, and its recording as JSON. */
const file = new URL('../../fixtures/status/lab.txt.zst', import.meta.url)
/** Compressing takes long, so new recordings wait here until all scenes are played. */
const waiting = join(buildFolder, 'recordings')

const texts = readTexts()
const replayed = new Map<string, Look>()

function readTexts(): Map<string, string> {
  const lines = zstdDecompressSync(readFileSync(file)).toString().split('\n')
  return new Map(lines.map(line => [line.slice(0, line.indexOf(' ')), line.slice(line.indexOf(' ') + 1)]))
}

export function listRecorded(): string[] {
  return [...texts.keys()]
}

/** What today's checks report about the facts that the lab has recorded in a scene. */
export function recorded(name: string): Look {
  const text = texts.get(name)
  if (text === undefined) throw new Error(`no recording: npm run lab -- status --write ${name}`)
  return replayed.getOrInsertComputed(name, () => replay(addStrict(name, JSON.parse(text))))
}

/** The fault pair-priority needs --strict, which its recordings lack. The option does not change what a check gathers. */
function addStrict(name: string, recording: Recording): Recording {
  const isStrict = recording.reports.some(each => 'words' in each && each.words.includes('--strict'))
  if (!name.startsWith('pair-priority') || isStrict) return recording
  const reports = recording.reports.map(each =>
    'words' in each && each.peer !== undefined ? { ...each, words: [...each.words, '--strict'] } : each,
  )
  return { ...recording, reports }
}

export function addRecording(name: string, recording: Recording): void {
  mkdirSync(waiting, { recursive: true })
  writeFileSync(join(waiting, `${name}.json`), JSON.stringify(recording))
}

/** Moves the new recordings into the fixture, those of an interrupted run too. */
export function packRecordings(): void {
  if (!existsSync(waiting)) return
  for (const each of readdirSync(waiting))
    texts.set(basename(each, '.json'), readFileSync(join(waiting, each), 'utf8'))
  replayed.clear()
  const lines = [...texts].map(each => each.join(' ')).toSorted()
  // The scenes are much alike, so the window spans all of them.
  const params = { [constants.ZSTD_c_compressionLevel]: 19, [constants.ZSTD_c_windowLog]: 25 }
  writeFileSync(file, zstdCompressSync(lines.join('\n'), { params }))
  rmSync(waiting, { recursive: true })
}
