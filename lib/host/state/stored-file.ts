import { stateDirectoryGap } from '@lvs/plugin/runner'
import { formatSize } from '@lvs/plugin/text'
import { fix } from '#findings/action.ts'
import { type GapRecorder, noteGap } from '#probes/gaps.ts'
import { type Failure, failure, type Outcome, valueIfOk } from '#probes/outcome.ts'
import { toFormat2 } from './migrate/json.ts'
import type { StateArea, StateDirectory, StoredText } from './state-directory.ts'
import type { Shape, StateFileDeclaration } from './stored-files.ts'

/**
 * The probes that `openStored` needs.
 * Each failure becomes a gap ("not checked" in the result), so no caller can drop one.
 */
export interface StateFileProbes extends GapRecorder {
  readonly store: StateDirectory
}

/** A Parser throws an error for invalid content, as a schema of zod does. */
export interface Parser<Value> {
  parse(content: unknown): Value
}

/**
 * Opens a file in the state directory. All code loads and saves its state through this function.
 * The schema of `kind` is `text`, a `Shape` of JSON, or `wire` for JSON that `parser` validates. `key` replaces `*` in its name.
 */
export function openStored(
  kind: StateFileDeclaration<'text'>,
  key: string,
  probes: StateFileProbes,
): StoredFile<string>
export function openStored<Value>(
  kind: StateFileDeclaration<Shape & object>,
  key: string,
  probes: StateFileProbes,
): StoredFile<Value>
export function openStored<Value>(
  kind: StateFileDeclaration<'wire'>,
  key: string,
  probes: StateFileProbes,
  parser: Parser<Value>,
): StoredFile<Value>
export function openStored(
  kind: StateFileDeclaration,
  key: string,
  probes: StateFileProbes,
  parser?: Parser<unknown>,
): StoredFile<unknown> {
  return new StoredFile(kind, key, probes, parser)
}

/** Returns the name of the stored file of this kind for one key. */
export function nameFile(kind: StateFileDeclaration, key: string): string {
  return kind.name.replace('*', () => key)
}

/** One file in the state directory, which a run loads and saves. */
export class StoredFile<Value> {
  /** After load(): when the file was saved, in milliseconds since the epoch. */
  savedAt: number | undefined
  /** After save(): the path of the file. */
  path: string | undefined
  /** The last failure. A missing file is not one, and neither is a state directory that the user has switched off. */
  failure: Failure | undefined
  /** True if the loaded file belongs to the monitoring system, and this process runs as another user. */
  #isForeign: boolean = false
  /** True if a later release has written the file. undefined until it is read. */
  #isLater: boolean | undefined
  readonly #declared: StateFileDeclaration
  readonly #name: string
  readonly #probes: StateFileProbes
  readonly #parser: Parser<Value> | undefined

  constructor(kind: StateFileDeclaration, key: string, probes: StateFileProbes, parser?: Parser<Value>) {
    this.#declared = kind
    this.#name = nameFile(kind, key)
    this.#probes = probes
    this.#parser = parser
  }

  /** Returns undefined if the file is missing, unreadable, damaged or untrusted. */
  async load(): Promise<Value | undefined> {
    const read: Outcome<StoredText> = await this.#read()
    if (!read.ok) return this.#note(read)
    this.#isForeign = read.value.isForeign === true
    if (this.#isForeign && this.#declared.readers !== 'monitoring') return undefined
    const value: Value | undefined = this.#parse(read.value.text)
    if (value === undefined) await this.discard()
    else this.savedAt = read.value.time
    return value
  }

  /** Saves the value. Returns whether a later run will find it. */
  async save(value: Value): Promise<boolean> {
    const { schema, format } = this.#declared
    const read = this.#isLater === undefined && schema !== 'text' ? await this.#read() : undefined
    if (this.#isLater) {
      if (read?.ok === false) this.#note(read)
      return false
    }
    const text: string =
      schema === 'text' ? `${value}` : JSON.stringify(format ? { format, ...value } : value)
    const written: Outcome<string> =
      Buffer.byteLength(text) > this.#maxBytes
        ? failure(
            'malformed',
            `the stored file ${this.#name} would exceed the limit of ${formatSize(this.#maxBytes)}`,
          )
        : await this.#probes.store.write(this.#name, text, this.#area)
    this.path = valueIfOk(written)
    if (written.ok) return true
    // `missing` means that the state directory is switched off. That only counts for a file that declares its own `gap`.
    const { gap } = this.#declared
    if (written.kind === 'missing' && gap !== undefined) noteGap(gap, written, this.#probes)
    else this.#note(written)
    return false
  }

  async remove(): Promise<void> {
    this.#note(await this.#probes.store.remove(this.#name, this.#area))
  }

  /** Reports the file as damaged, and removes it, so that the gap ends with this run. */
  async discard(): Promise<void> {
    this.#note(failure('malformed', `the stored file ${this.#name} was damaged`))
    // remove() only reaches the file of this user, which may be intact.
    if (!this.#isForeign) await this.remove()
  }

  /** True if an entry with this time is still valid. */
  isFresh(time: number, now: number): boolean {
    const { lifetime = Infinity, maxAhead = 0 } = this.#declared
    return time <= now + maxAhead && now - time <= lifetime
  }

  get #maxBytes(): number {
    return this.#declared.maxBytes ?? 1_000_000
  }

  get #area(): StateArea {
    if (this.#declared.isOutsideStore) return 'outside'
    return this.#declared.readers === 'owner' ? 'private' : 'common'
  }

  async #read(): Promise<Outcome<StoredText>> {
    const read = await this.#probes.store.read(this.#name, this.#maxBytes, this.#area)
    const format: number = Number(read.ok && /^\{\s*"format":\s*(\d{1,9})/.exec(read.value.text)?.[1])
    this.#isLater = format > (this.#declared.format ?? 1)
    if (!this.#isLater) return read
    return failure('malformed', `a later version has saved the file ${this.#name}, in format ${format}`, [
      fix('Upgrade nagios-plugins-lvs on this host, or remove that file from the state directory'),
    ])
  }

  #parse(text: string): Value | undefined {
    const { schema, format } = this.#declared
    if (schema === 'text') return text as Value
    try {
      const content: unknown = format ? toFormat2(JSON.parse(text)) : JSON.parse(text)
      if (schema === 'wire') return this.#parser?.parse(content)
      return hasShape(content, schema) ? (content as Value) : undefined
    } catch {
      return undefined
    }
  }

  #note(problem: Failure | undefined): undefined {
    if (problem === undefined || problem.kind === 'missing') return
    this.failure = noteGap(this.#declared.gap ?? stateDirectoryGap, problem, this.#probes)
  }
}

/** Validates JSON without zod, which is slow to load. `[shape]` is a list, a longer array a tuple, and `key?` is optional. */
export function hasShape(value: unknown, shape: Shape): boolean {
  if (shape === 'string') return typeof value === 'string'
  if (shape === 'number') return Number.isFinite(value)
  if (shape === 'amount') return Number.isFinite(value) && Number(value) >= 0
  if (shape instanceof RegExp) return typeof value === 'string' && shape.test(value)
  if (Array.isArray(shape)) {
    if (!Array.isArray(value) || (shape.length > 1 && value.length !== shape.length)) return false
    return value.every((each, at) => hasShape(each, shape[at] ?? shape[0]))
  }
  if (typeof value !== 'object' || value === null) return false
  return Object.entries(shape).every(([key, inner]) => {
    const member: unknown = Reflect.get(value, key.replace('?', ''))
    return (member === undefined && key.endsWith('?')) || hasShape(member, inner)
  })
}

/** Returns a state directory that changes nothing. A write fails as if the directory were switched off. */
export function makeReadOnly(store: Pick<StateDirectory, 'read' | 'list'>): StateDirectory {
  return {
    ...store,
    write: async () => failure('missing', 'this command saves nothing'),
    remove: async () => undefined,
  }
}
