import { formatCount, formatSize, limits } from '../../core/limits.ts'
import { findDistrust, limitSight } from '../../probe/distrust.ts'
import { matches } from '../../probe/files/glob.ts'
import { readTextFile } from '../../probe/host/text-file.ts'
import { type Failure, failure } from '../../probe/outcome.ts'
import type { Probes } from '../../probe/probes.ts'

const code = /^[ \t]*(?:lua-load|\w{1,40}_by_lua|perl_|js_(?:import|include))/m

/** Reads the files of one proxy within the limits, and keeps the first failure. */
export class ProxyFiles {
  /** A change of one of them needs a reload. */
  readonly paths: string[] = []
  problem: Failure | undefined
  /** See RunningProxy. It applies to all files after the first one that another user may change. */
  distrust: Failure | undefined
  runsCode: boolean = false
  readonly #own: Probes
  #left: number = limits.proxyConfig

  constructor(probes: Probes, distrust?: Failure) {
    this.#own = probes
    this.distrust = distrust
  }

  get #probes(): Probes {
    return limitSight(this.#own, this.distrust)
  }

  async read(path: string): Promise<string> {
    if (this.paths.push(path) > limits.proxyFiles) this.#exceed()
    const text = this.problem ?? (await readTextFile(path, limits.proxyConfig, this.#probes))
    if (text.ok) this.distrust ??= await findDistrust(path, this.#own)
    this.runsCode ||= text.ok && code.test(text.value)
    this.#left -= text.ok ? text.value.length : 0
    if (!text.ok) this.problem = text
    else if (this.#left < 0)
      this.problem = failure('malformed', `its files exceed the limit of ${formatSize(limits.proxyConfig)}`)
    return text.ok ? text.value : ''
  }

  /** A list of names, which the proxy may also change while it runs. undefined if it is unreadable, or too long. */
  async readList(path: string): Promise<string | undefined> {
    const text = await readTextFile(path, Math.max(0, this.#left), this.#probes)
    this.#left -= text.ok ? text.value.length : 0
    return text.ok ? text.value : undefined
  }

  /** The files of a folder that match a pattern. undefined if it is not a folder. */
  async list(folder: string, pattern: string): Promise<string[] | undefined> {
    const names = await this.#probes.listFolder(folder || '/', 10_000)
    if (!names.ok) {
      if (names.kind === 'denied') this.problem ??= names
      return undefined
    }
    this.distrust ??= await findDistrust(folder || '/', this.#own)
    // Its time shows that a file was added or removed.
    if (this.paths.push(folder || '/') > limits.proxyFiles) this.#exceed()
    return names.value
      .toSorted()
      .flatMap(name => (!name.startsWith('.') && matches(pattern, name) ? `${folder}/${name}` : []))
  }

  /** The files that an absolute path names. Each of its parts may have wildcards. */
  async expand(path: string): Promise<string[]> {
    const parts: string[] = path.split('/').slice(1)
    let found: string[] = ['']
    let isPattern: boolean = false
    for (const part of parts) {
      isPattern ||= /[*?[]/.test(part)
      const next: string[] = []
      for (const folder of found)
        if (this.problem === undefined)
          next.push(...(isPattern ? ((await this.list(folder, part)) ?? []) : [`${folder}/${part}`]))
      found = next
    }
    return found
  }

  #exceed(): void {
    this.problem ??= failure(
      'malformed',
      `it has more than the limit of ${formatCount(limits.proxyFiles)} files`,
    )
  }
}
