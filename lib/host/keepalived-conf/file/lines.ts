/** Looks up the lines of keepalived.conf that diagnostics point to, and shows them without their secrets. */

import { uniq } from 'es-toolkit/array'
import { decodeBytes } from '#data/bytes.ts'
import type { LineMark } from '#data/mark.ts'
import { renderSnippet } from '#data/snippet.ts'
import { type ConfigFiles, listFiles } from '../sources.ts'
import { expand } from '../syntax/expand.ts'
import { columnOf } from '../syntax/text-line.ts'
import { findSecretInUnknownLine, findSecretLines } from './secret-lines.ts'
import { hidden, maskSecrets, type TextRange } from './secrets.ts'

/** A line of a file, as bytes. */
export interface Line {
  readonly text: string
  readonly secret: TextRange | undefined
  /** The parts of the line that may be secret, as written and as keepalived reads them. */
  readonly secrets: readonly string[]
  /** All its other parts. */
  readonly others: readonly string[]
  /** For a line with an unknown keyword: the part that may be secret, and the rest. No definition makes it public. */
  readonly foreign: readonly string[]
}

/** Finds the lines that marks point to, and knows the secrets that must not be shown. */
export interface Lines {
  find(mark: LineMark): Line | undefined
  /** The passwords and keys that keepalived uses, longest first. */
  readonly secrets: readonly string[]
}

type Files = Pick<ConfigFiles, 'sources' | 'configId' | 'version'>

/** Maximum number of secrets to mask. No pair of directors has more. */
const secretLimit = 300
/**
 * Maximum number of expansions of one line to examine.
 * A sequence may repeat a line very often, but only the first mistakes are shown.
 */
const repetitionLimit = 1_000

/**
 * Creates the lookup of lines. It works lazily, because most configurations have no mistakes.
 * `unknownMarks` are the positions of the words that keepalived does not know.
 */
export function createLines(
  configs: readonly Files[],
  secrets: readonly string[],
  unknownMarks: readonly LineMark[],
): Lines {
  const unknown = new Map(
    unknownMarks.map(unknownMark => [`${unknownMark.line} ${unknownMark.file}`, unknownMark]),
  )
  const all = configs.flatMap(({ sources }) => listFiles(sources))
  const texts = new Map(all.map(({ path, text }) => [path, text]))
  const readFile = memoize(path => {
    const lines = texts.get(path)?.split('\n') ?? []
    return { lines, secretIn: findSecretLines(lines) }
  })
  const readExpanded = memoize(() => {
    const lines = configs.flatMap(
      ({ sources, configId, version }) => expand(sources, configId, version).lines,
    )
    const places = Map.groupBy(lines.entries(), ([, { file, line }]) => `${line} ${file}`)
    return { places, secretIn: findSecretLines(lines.map(({ text }) => text)) }
  })
  const find = memoize((place): Line | undefined => {
    const file = readFile(place.slice(place.indexOf(' ') + 1))
    const at = Number.parseInt(place, 10) - 1
    const text = file.lines[at]
    if (text === undefined) return undefined
    const written = file.secretIn(at)
    const unknownMark = unknown.get(place)
    const foreign = unknownMark && findSecretInUnknownLine(text, unknownMark)
    let secret = foreign && foreign.start < (written?.start ?? text.length) ? foreign : written
    const parts = [split(text, secret).map(decodeBytes)]
    // Definitions and includes can move any text to the position of a secret.
    const { places, secretIn } = readExpanded('')
    for (const [index, line] of places.get(place)?.slice(0, repetitionLimit) ?? []) {
      // A statement that begins inside the secret, as after a brace, is secret as a whole. Not so the line that ~LST repeats.
      const isInside = secret !== undefined && columnOf(line, 0) > secret.start && !text.includes('~LST')
      const range = isInside ? { start: 0, end: line.text.length } : secretIn(index)
      parts.push(split(line.text, range))
      const start = range === undefined || isInside ? text.length : columnOf(line, range.start) - 1
      if (start < (secret?.start ?? text.length)) secret = { start, end: text.length }
    }
    // A word only counts as public if it is outside of the secret after the definitions are replaced.
    const others = parts.length > 1 ? parts.slice(1) : parts
    return {
      text,
      secret,
      secrets: parts.map(([own = '']) => own),
      others: others.map(([, rest = '']) => rest),
      foreign: foreign ? split(text, foreign).map(decodeBytes) : [],
    }
  })
  const known = uniq(secrets)
    .filter(({ length }) => length >= 4)
    .slice(0, secretLimit)
  return {
    find: ({ file, line }) => find(`${line} ${file}`),
    secrets: known.toSorted((a, b) => b.length - a.length),
  }
}

function memoize<T>(make: (key: string) => T): (key: string) => T {
  const known = new Map<string, T>()
  return key => known.getOrInsertComputed(key, make)
}

/** Maximum number of bytes of a line to examine. keepalived reads a longer line in several parts, and these count too. */
const maxLength = 4096

/** Splits a line into its secret and the rest. */
function split(text: string, secret: TextRange | undefined): string[] {
  if (secret === undefined) return ['', text.slice(0, maxLength)]
  const own: string = text.slice(secret.start, secret.end)
  // In `auth_passSECRET`, a sentence quotes the keyword and the secret as one word.
  const glued: string =
    text
      .slice(0, secret.start)
      .split(/[^\w\x80-\uffff]/)
      .at(-1) ?? ''
  const parts = [glued === '' ? own : `${glued}${own.split(' ', 1)} ${own}`, maskSecrets(text, secret)]
  return parts.map(part => part.slice(0, maxLength))
}

/** Returns the line of a mark without its secrets, and a line with carets below the mark. */
export function showLine(mark: LineMark, lines: Lines): readonly string[] {
  const found = lines.find(mark)
  if (found === undefined) return []
  const text = found.text.endsWith('\r') ? found.text.slice(0, -1) : found.text
  // A comment may contain anything. It is only shown if the mistake is in it, and if it contains no known password.
  const comment = text.slice(0, found.secret?.start).search(/[#!]/) + 1
  const isHidden =
    comment > 0 &&
    comment < text.length &&
    (mark.column + mark.length <= comment ||
      lines.secrets.some(secret => decodeBytes(text.slice(comment, maxLength)).includes(secret)))
  const secret = isHidden ? { start: comment, end: text.length } : found.secret
  if (secret === undefined) return renderSnippet(text, mark)
  const move = (place: number, inside: number) => {
    if (place <= secret.start) return place
    return secret.start + (place < secret.end ? inside : hidden.length + place - secret.end)
  }
  const start = move(mark.column - 1, 0)
  const length = move(mark.column - 1 + mark.length, hidden.length) - start
  return renderSnippet(maskSecrets(text, secret), { column: start + 1, length })
}
