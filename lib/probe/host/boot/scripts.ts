import { type Line, listLines, listReferences, type Reference } from '../../../parsers/host/boot/script.ts'
import type { Runner } from '../../../parsers/host/boot/script-flaw.ts'
import { findFlaw } from '../script-flaw.ts'
import type { BootFiles } from './files.ts'
import type { Obstacle, Source } from './source.ts'

/** Where administrators keep their own programs. */
export const localFolders: readonly string[] = ['/usr/local/sbin', '/usr/local/bin']
/** Settings and own scripts are here. The other folders have the programs of packages, or lose their files at a reboot. */
const ownPlace = /^\/(?:etc|opt|srv|root|home|data|usr\/local)\//
const lostPlace = /^\/(?:proc|sys|dev|run|var\/run|tmp)\//
const deepest = 4

/** Follows scripts into the scripts that they call, and into the files that they read. */
export class Scripts {
  readonly sources: Source[] = []
  readonly #files: BootFiles
  readonly #calls = new Set<string>()
  readonly #paths = new Set<string>()

  constructor(files: BootFiles) {
    this.#files = files
  }

  has(path: string): boolean {
    return this.#paths.has(path)
  }

  /** @param caller it may pass an address as an argument */
  async addScript(
    path: string,
    runner: Runner,
    obstacle?: Obstacle,
    caller?: Line,
    depth = 0,
  ): Promise<void> {
    const key: string = JSON.stringify([path, runner, obstacle, caller?.text])
    if (this.#calls.has(key) || lostPlace.test(path)) return
    this.#calls.add(key)
    this.#paths.add(path)
    const { probes } = this.#files
    const text = await this.#files.read(path, obstacle === undefined ? 'scripts' : undefined)
    const about = text === undefined ? undefined : await probes.describeFile(path)
    if (text === undefined || !about?.ok) return
    const flaw = await findFlaw(text, about.value.mode, runner, probes)
    // Enabling a script that cannot run would not help, so its flaw comes first.
    const own: Obstacle | undefined =
      flaw === undefined ? obstacle : { ...flaw, name: path, ...(obstacle && { isUnused: true }) }
    await this.addLines(
      { kind: 'script', lines: listLines(text, path), obstacle: own },
      'caller',
      depth,
      caller,
    )
  }

  async addLines(source: Source, runner: Runner, depth = 0, caller?: Line): Promise<void> {
    const lines: Line[] = [...source.lines]
    const read = new Set<string>()
    for (const reference of depth < deepest ? source.lines.flatMap(listReferences) : []) {
      const { use, line } = reference
      for (const path of await this.#resolve(reference)) {
        if (use !== 'argument') {
          await this.addScript(path, use === 'shell' ? use : runner, source.obstacle, line, depth + 1)
          continue
        }
        if (read.has(path) || !ownPlace.test(path)) continue
        read.add(path)
        const text: string = (await this.#files.read(path)) ?? ''
        const isProgram: boolean = text.startsWith('#!') && !/(?:^|[;&] ?)(?:\.|source) /.test(line.text)
        if (isProgram) await this.addScript(path, 'shell', source.obstacle, line, depth + 1)
        else for (const each of listLines(text, path)) lines.push(each)
      }
    }
    this.sources.push({ ...source, lines: caller === undefined ? lines : [...lines, caller] })
  }

  async #resolve({ name }: Reference): Promise<string[]> {
    if (name.startsWith('/')) return name.includes('$') ? [] : this.#files.expand(name)
    for (const folder of localFolders)
      if ((await this.#files.list(folder)).includes(name)) return [`${folder}/${name}`]
    return []
  }
}
