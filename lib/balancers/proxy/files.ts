import { limits } from '@lvs/host/data'
import { matches, readTextFile } from '@lvs/host/files'
import {
  checkPathTrust,
  type Failure,
  failure,
  type Probes,
  restrictProbes,
  success,
  type UntrustedSourceFailure,
  valueIfOk,
} from '@lvs/host/probes'
import { explainLookalike, formatCount, formatSize, listPastedLines } from '@lvs/plugin/text'

const loadsScript = /^[ \t]*(?:lua-load|\w{1,40}_by_lua|perl_|js_(?:import|include))/m

/** The minimum number of bytes that a file counts for. Even an empty file costs time, so its includes must end. */
const minBytes: number = 40

/** Reads the files of one proxy within the limits, and keeps the first failure. */
export class ProxyFiles {
  /** The files and directories whose change needs a reload. The time of a directory shows that a file was added or removed. */
  readonly paths = new Set<string>()
  /** The files that a pattern has found in a directory. */
  readonly listed = new Set<string>()
  problem: Failure | undefined
  /** The lines with a lookalike character, such as a curly quote: `FILE:LINE contains …`. They may explain invalid files. */
  readonly pasted: string[] = []
  /** Set from the first file that a user other than root may change. The privileged helper then reads only public files. */
  distrust: UntrustedSourceFailure | undefined
  /** True if a file loads Lua, Perl or JavaScript. */
  runsCode: boolean = false
  readonly #own: Probes
  readonly #texts = new Map<string, string>()
  #left: number = limits.proxyConfig

  constructor(probes: Probes, distrust?: Failure) {
    this.#own = probes
    this.distrust = distrust
  }

  get #probes(): Probes {
    return restrictProbes(this.#own, this.distrust)
  }

  /** Reads a file. It counts once for the limit of files, but each time for that of bytes. */
  async read(path: string): Promise<string> {
    this.#addPath(path)
    const known: string | undefined = this.#texts.get(path)
    const text =
      this.problem ??
      (known === undefined ? await readTextFile(path, limits.proxyConfig, this.#probes) : success(known))
    if (text.ok && known === undefined) {
      this.#texts.set(path, text.value)
      for (const { line, character } of listPastedLines(text.value))
        this.pasted.push(`${path}:${line} ${explainLookalike(character)}`)
      this.distrust ??= await checkPathTrust(path, this.#own)
    }
    this.runsCode ||= text.ok && loadsScript.test(text.value)
    if (text.ok) this.#spend(Math.max(minBytes, text.value.length))
    else this.problem = text
    return text.ok ? text.value : ''
  }

  /** Reads a list of names, which the proxy may also change while it runs. Returns undefined if it is unreadable, or too long. */
  async readList(path: string): Promise<string | undefined> {
    const text = await readTextFile(path, Math.max(0, this.#left), this.#probes)
    this.#left -= text.ok ? text.value.length : 0
    return valueIfOk(text)
  }

  /** Lists the files of a directory that match a pattern. Returns undefined if it is not a directory. */
  async list(directory: string, pattern: string): Promise<string[] | undefined> {
    const names = await this.#probes.listDirectory(directory || '/', 10_000)
    if (!names.ok) {
      if (names.kind === 'denied') this.problem ??= names
      return undefined
    }
    this.distrust ??= await checkPathTrust(directory || '/', this.#own)
    this.#addPath(directory || '/')
    // A pattern in a snippet may list a folder again and again.
    this.#spend(minBytes * (1 + names.value.length))
    const found: string[] = names.value
      .toSorted()
      .flatMap(name => (!name.startsWith('.') && matches(pattern, name) ? `${directory}/${name}` : []))
    for (const path of found) this.listed.add(path)
    return found
  }

  /** The files that an absolute path names. Each of its parts may have wildcards. */
  async expand(path: string): Promise<string[]> {
    const parts: string[] = path.split('/').slice(1)
    let found: string[] = ['']
    let isPattern: boolean = false
    for (const part of parts) {
      isPattern ||= /[*?[]/.test(part)
      const next: string[] = []
      for (const directory of found)
        if (this.problem === undefined)
          next.push(...(isPattern ? ((await this.list(directory, part)) ?? []) : [`${directory}/${part}`]))
      found = next
    }
    return found
  }

  #spend(bytes: number): void {
    this.#left -= bytes
    if (this.#left < 0)
      this.problem ??= failure('malformed', `its files exceed the limit of ${formatSize(limits.proxyConfig)}`)
  }

  #addPath(path: string): void {
    if (this.paths.add(path).size > limits.proxyFiles)
      this.problem ??= failure(
        'malformed',
        `it has more than the limit of ${formatCount(limits.proxyFiles)} files`,
      )
  }
}
