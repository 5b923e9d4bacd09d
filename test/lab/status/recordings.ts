import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import type { Look } from '../../../lib/cluster/wire/look.ts'
import { writeSavedLook } from '../../../lib/cluster/wire/saved-look.ts'
import { buildFolder } from '../machine/build.ts'
import { openLook, readTexts, writeTexts } from './look-files.ts'

const file = new URL('../../fixtures/status/lab.txt.zst', import.meta.url)
/** Compressing takes long, so new recordings wait here until all scenes are played. */
const waiting = join(buildFolder, 'recordings')

const texts = readTexts(file)
const opened = new Map<string, Look>()

export function listRecorded(): string[] {
  return [...texts.keys()]
}

/** The look that `lvs-checks status` has saved in a scene of the lab. */
export function recorded(name: string): Look {
  const text = texts.get(name)
  if (text === undefined) throw new Error(`no recording: npm run lab -- status --write ${name}`)
  return opened.getOrInsertComputed(name, () => openLook(text))
}

export function addRecording(name: string, look: Look): void {
  mkdirSync(waiting, { recursive: true })
  writeFileSync(join(waiting, `${name}.json`), writeSavedLook({ look }))
}

/** Moves the new recordings into the fixture, those of an interrupted run too. */
export function packRecordings(): void {
  if (!existsSync(waiting)) return
  for (const each of readdirSync(waiting))
    texts.set(basename(each, '.json'), readFileSync(join(waiting, each), 'utf8'))
  opened.clear()
  writeTexts(file, texts)
  rmSync(waiting, { recursive: true })
}
