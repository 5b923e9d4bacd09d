import { posix } from 'node:path'
import type { Deadline } from '@lvs/plugin'
import { formatSize, listPastedLines, type PastedLine } from '@lvs/plugin/text'
import { decodeBytes } from '#data/bytes.ts'
import type { FileFacts } from '#files/file-facts.ts'
import { matches } from '#files/glob.ts'
import { scriptLimit } from '#keepalived/scripts/find-defect.ts'
import { type Failure, failure, type Outcome, success, valueIfOk } from '#probes/outcome.ts'
import type { Probes } from '#probes/probes.ts'
import { checkPathTrust, restrictProbes } from '#probes/untrusted-source.ts'
import { listEntries, listLines, type SystemdEntry } from '../parse/lines.ts'

/** What a file is for. The caller only reports an unreadable file if its topic matters. `openings`: open firewall ports. */
export type Topic = 'units' | 'scripts' | 'cron' | 'network' | 'firewall' | 'openings' | 'marks' | 'sysctl'

/** A place that may restore something, but that this user could not read. */
export interface Unread {
  readonly topic: Topic
  readonly problem: Failure
}

const max = { files: 5_000, bytes: 30_000_000, names: 10_000 }
/** The estimated memory for the object that a parser makes of one line. It counts towards `max.bytes`. */
const bytesOfLine = 100

/** Reads the files of a boot within limits, and keeps a list of those that it could not read. */
export class BootFiles {
  readonly unread = new Map<string, Unread>()
  /** The lines with a character that only looks like ASCII, by their place. */
  readonly pasted = new Map<string, PastedLine>()
  readonly probes: Probes
  readonly deadline: Deadline
  readonly #folders = new Map<string, Outcome<readonly string[]>>()
  readonly #texts = new Map<string, Promise<Outcome<string | undefined>>>()
  readonly #facts = new Map<string, Promise<Outcome<FileFacts>>>()
  #bytes = 0
  #distrust: Failure | undefined

  constructor(probes: Probes, deadline: Deadline) {
    this.probes = probes
    this.deadline = deadline
  }

  /**
   * The probes for a path that a script names. The privileged helper can read every file.
   * So after it has read a file that an ordinary user may change (`#distrust`), it only reads world-readable ones.
   */
  get limitedProbes(): Probes {
    return restrictProbes(this.probes, this.#distrust)
  }

  /**
   * Reads a file as latin1. Returns undefined if that fails, or if the file is a binary.
   * A failure is only recorded with a `topic`.
   */
  async read(path: string, topic?: Topic): Promise<string | undefined> {
    if (this.#texts.size > max.files || this.#bytes > max.bytes || this.deadline.signal.aborted) {
      const text = this.deadline.signal.aborted
        ? 'the time was too short to read all files of the boot'
        : `the boot has too many files: the limit is ${max.files} files and ${formatSize(max.bytes)}`
      const problem = failure('timeout', text)
      this.unread.set('', { topic: 'units', problem })
      return undefined
    }
    const text = await this.#texts.getOrInsertComputed(path, () => readText(path, this.limitedProbes))
    if (text.ok && text.value !== undefined) this.#distrust ??= await checkPathTrust(path, this.probes)
    if (!text.ok) this.#note(path, topic, text)
    if (!text.ok || text.value === undefined) return undefined
    for (const line of listPastedLines(decodeBytes(text.value)))
      if (this.pasted.size < max.files) this.pasted.set(`${path}:${line.line}`, line)
    // A cached text counts again, because each caller parses it again.
    this.#bytes += text.value.length + bytesOfLine * text.value.split('\n').length
    return text.value
  }

  describe(path: string): Promise<Outcome<FileFacts>> {
    return this.#facts.getOrInsertComputed(path, () => this.probes.describeFile(path))
  }

  /** Runs a program, and returns its output if it succeeds. */
  async ask(program: string, ...argv: readonly string[]): Promise<string | undefined> {
    const answer = await this.probes.command(program, argv, this.deadline)
    return answer.ok && answer.value.exitCode === 0 && !answer.value.cut ? answer.value.stdout : undefined
  }

  /** Reads the settings in files of systemd. */
  async readEntries(paths: readonly string[], topic: Topic): Promise<SystemdEntry[]> {
    const texts = await Promise.all(paths.map(path => this.read(path, topic)))
    return paths.flatMap((path, at) => listEntries(listLines(texts[at] ?? '', path)))
  }

  /** Records that a list is longer than the check reads, so a fact that it does not find is unknown. */
  noteExcess(topic: Topic, limit: number, items: string): void {
    const problem = failure('malformed', `this host has more than the limit of ${limit} ${items}`)
    this.unread.set(items, { topic, problem })
  }

  async list(directory: string, topic?: Topic): Promise<readonly string[]> {
    const known = this.#folders.get(directory)
    const names = known ?? (await this.limitedProbes.listDirectory(directory, max.names))
    this.#folders.set(directory, names)
    if (!names.ok) this.#note(directory, topic, names)
    return valueIfOk(names) ?? []
  }

  /** Expands a pattern in the last part of a path. A path without a pattern is returned even if it does not exist. */
  async expand(pattern: string, topic?: Topic): Promise<string[]> {
    const { dir, base } = posix.parse(pattern)
    if (!/[*?[]/.test(base)) return [pattern]
    return (await this.list(dir, topic))
      .filter(name => matches(base, name))
      .map(name => posix.join(dir, name))
  }

  /**
   * Lists the files `*.conf` of directories such as sysctl.d, sorted by name.
   * A file hides those with its name in later directories.
   */
  async listMerged(directories: readonly string[], topic: Topic, end = 'conf'): Promise<string[]> {
    const paths = new Map<string, string>()
    for (const directory of directories)
      for (const path of await this.expand(`${directory}/*.${end}`, topic))
        paths.getOrInsert(posix.basename(path), path)
    return [...paths.keys()].toSorted().flatMap(name => paths.get(name) ?? [])
  }

  #note(path: string, topic: Topic | undefined, problem: Failure): void {
    if (topic !== undefined && problem.kind !== 'missing') this.unread.set(path, { topic, problem })
  }
}

async function readText(path: string, probes: Probes): Promise<Outcome<string | undefined>> {
  const start = await probes.readFileStart(path, 4)
  // A link to /dev/null hides a file on purpose.
  if (!start.ok) return start.kind === 'malformed' ? success(undefined) : start
  if (start.value.toString('latin1') === '\x7fELF') return success(undefined)
  const content = await probes.readFile(path, scriptLimit)
  if (!content.ok) return content
  return success(content.value.includes(0) ? undefined : content.value.toString('latin1'))
}
