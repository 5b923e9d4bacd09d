import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import type { Snapshot } from '../../../lib/cluster/wire/look.ts'
import { writeSavedLook } from '../../../lib/cluster/wire/saved-look.ts'
import { buildFolder } from '../machine/build.ts'
import { openLook, readTexts, writeTexts } from './look-files.ts'

/** The looks that `lvs-checks status` has saved in the scenes of one command of the lab. */
class Recordings {
  private readonly command: string
  private readonly file: URL
  /** Compressing takes long, so new recordings wait here until all scenes are played. */
  private readonly waiting: string
  private loaded: Map<string, string> | undefined
  private readonly opened = new Map<string, Snapshot>()

  constructor(command: string, name: string) {
    this.command = command
    this.file = new URL(`../../fixtures/status/${name}.txt.zst`, import.meta.url)
    this.waiting = join(buildFolder, 'recordings', name)
  }

  /** Many tests import this file, but open no recording. */
  private get texts(): Map<string, string> {
    this.loaded ??= existsSync(this.file) ? readTexts(this.file) : new Map()
    return this.loaded
  }

  list(): string[] {
    return [...this.texts.keys()]
  }

  open(name: string): Snapshot {
    const text = this.texts.get(name)
    if (text === undefined) throw new Error(`no recording: npm run lab -- ${this.command} --write ${name}`)
    return this.opened.getOrInsertComputed(name, () => openLook(text))
  }

  add(name: string, look: Snapshot): void {
    mkdirSync(this.waiting, { recursive: true })
    writeFileSync(join(this.waiting, `${name}.json`), writeSavedLook({ look }))
  }

  /** Moves the new recordings into the fixture, those of an interrupted run too. */
  pack(): void {
    if (!existsSync(this.waiting)) return
    for (const each of readdirSync(this.waiting))
      this.texts.set(basename(each, '.json'), readFileSync(join(this.waiting, each), 'utf8'))
    this.opened.clear()
    writeTexts(this.file, this.texts)
    rmSync(this.waiting, { recursive: true })
  }
}

export const labRecordings: Recordings = new Recordings('status', 'lab')
export const pairRecordings: Recordings = new Recordings('pairs', 'pairs')

export function listRecorded(): string[] {
  return labRecordings.list()
}

/** The look of a scene of the lab with IPVS. */
export function recorded(name: string): Snapshot {
  return labRecordings.open(name)
}
