/**
 * Redacts the text of other programs before it is printed, sent or stored.
 * Any part of it may be a password, so only the parts that known.ts lists pass.
 * The caller names the command that shows the whole message on its host.
 */

import { hidePath, shorten } from '@lvs/plugin/text'
import { httpReasons, phrases, plainWords, shapes, splitList } from './known.ts'
import { removeLogin } from './url-login.ts'

/** The placeholder for redacted parts. */
export const withheld: string = '…'

const maxLength = { read: 1_000, shown: 160 }
/** Matches the text between two known parts that may be shown too. So may `pairs` of brackets or quotes around a part. */
const separator: RegExp = /^[ :;,.-]{0,4}$|^ (?:in|for|to|from|at) $/
const pairs: readonly string[] = ['()', '[]', "''", '""']

let vocabulary: ReadonlySet<string> | undefined

/**
 * Redacts a text to the known kinds of errors, its addresses, and its positions in configuration files:
 * `cannot connect … 192.0.2.33:5432: Connection refused`. A second call changes nothing.
 * `isOwnWord` is for a program that begins each message with its own words: they pass up to the first unknown one.
 * `declared` has the websites and directories that the configuration of the program names.
 */
export function redactText(
  text: string,
  isOwnWord?: (word: string) => boolean,
  declared?: ReadonlySet<string>,
): string {
  const line: string = text.slice(0, maxLength.read).trim().replace(/\s+/g, ' ')
  if (line === '') return ''
  let [shown, at, isBeginning] = ['', 0, true]
  const addBetween = (end: number): void => {
    const between: string = line.slice(at, end)
    const own: string = isBeginning && isOwnWord ? takeWords(between, isOwnWord) : ''
    const isWhole: boolean = separator.test(between.slice(own.length))
    shown += isWhole ? between : `${own.trimEnd()} ${withheld} `
    isBeginning &&= isWhole
  }
  for (const { piece, index } of listPieces(line, declared)) {
    if (index < at) continue
    const around: number =
      index > at && pairs.includes(`${line[index - 1]}${line[index + piece.length]}`) ? 1 : 0
    if (shown.length + piece.length > maxLength.shown) break
    addBetween(index - around)
    at = index + piece.length + around
    shown += line.slice(index - around, at)
  }
  addBetween(line.length)
  return shorten(shown.replace(/^[ :;,.-]*(?:\u2026 | )|[ :;,.-]+$/g, ''), 2 * maxLength.shown) || withheld
}

/**
 * Lists the parts of a line that may be shown. They may overlap.
 * Declared names count only beside a known part, because a name alone explains no error.
 */
function listPieces(line: string, declared: ReadonlySet<string> | undefined): Piece[] {
  const pieces: Piece[] = findKnown(line)
  if (declared === undefined || pieces.length === 0) return pieces
  for (const { 0: word, index } of line.matchAll(/(?<![^ "'([<])[\w./-]+/g)) {
    const piece: string | undefined = findDeclared(word, declared)
    if (piece !== undefined) pieces.push({ piece, index })
  }
  return pieces.sort((one, other) => one.index - other.index || other.piece.length - one.piece.length)
}

/** Returns the word if it is declared, or else the deepest declared directory that contains it. */
export function findDeclared(word: string, declared: ReadonlySet<string> | undefined): string | undefined {
  for (let end = word.length; end > 0; end = word.lastIndexOf('/', end - 1))
    if (declared?.has(word.slice(0, end))) return word.slice(0, end)
  return undefined
}

function takeWords(text: string, isOwnWord: (word: string) => boolean): string {
  const first = text
    .matchAll(/[^ ]+/g)
    .find(([word]) => !separator.test(word) && !isOwnWord(word.replace(/[:;,.]$/, '')))
  return text.slice(0, first?.index)
}

export function isPlainWord(word: string): boolean {
  vocabulary ??= new Set(plainWords.trim().split(/\s+/))
  return vocabulary.has(word.toLowerCase())
}

/** Redacts a message of a tool that the check has run, such as ssh or nft, and puts it in quotes. */
export function redactToolMessage(text: string): string {
  return `'${redactText(text, isPlainWord)}'`
}

/** Redacts a command line to its program. A first word with `=` sets a variable, so it is redacted too. */
export function redactCommandLine(command: string): string {
  const [program = '', ...rest] = command.trim().split(/\s+/)
  if (!/^[\p{L}\p{N}_./+-]+$/u.test(program)) return withheld
  return rest.length === 0 ? program : `${program} ${withheld}`
}

/** Redacts a URL to its host, and the plain part of its path. The login and the query never pass. */
export function redactForeignUrl(url: string): string {
  const bare: string | undefined = removeLogin(url)
  if (bare === undefined) return withheld
  const [, origin = '', rest = ''] = /^((?:[a-z]{1,10}:)?\/\/[\w.:[\]-]*(?=[/?#]|$))?(.*)/s.exec(bare) ?? []
  const path: string = hidePath(rest)
  if (path === rest || path.endsWith(withheld)) return origin + path
  return `${origin}${path}${rest[path.length] === '?' ? '?' : ''}${withheld}`
}

/** Redacts an HTTP status such as `503 Service Unavailable`. A server may write anything after the number. */
export function redactHttpStatus(status: string): string {
  const [, code = '', reason = ''] = /^(\d*) ?(.*)/s.exec(status) ?? []
  return `OK${httpReasons}`.includes(reason)
    ? status
    : `${code} ${redactText(reason)}`.replace(/ \u2026$/, '')
}

/** A part of a line that may be shown, and its position. */
interface Piece {
  readonly piece: string
  readonly index: number
}

let anyShape: RegExp | undefined
let allPhrases: readonly string[] | undefined
/** The known phrases by their first letter, in lower case, and the longest first. */
const phrasesByLetter = new Map<string, readonly string[]>()

/**
 * Finds the parts of a line that known.ts lists, from left to right and without overlaps.
 * A shape wins against a phrase at the same position.
 * One expression for them all would take as long to compile as Node.js needs to start.
 */
function findKnown(line: string): Piece[] {
  const pieces: Piece[] = []
  let shape: Piece | undefined = findShape(line, 0)
  for (let index = 0; index < line.length; ) {
    if (shape !== undefined && shape.index < index) shape = findShape(line, index)
    const piece: string | undefined = shape?.index === index ? shape.piece : readPhrase(line, index)
    if (piece !== undefined) pieces.push({ piece, index })
    index += piece?.length ?? 1
  }
  return pieces
}

function findShape(line: string, from: number): Piece | undefined {
  anyShape ??= new RegExp(`(?<!\\w)(?:${shapes.map(({ source }) => source).join('|')})(?!\\w)`, 'g')
  anyShape.lastIndex = from
  const found: RegExpExecArray | null = anyShape.exec(line)
  return found === null ? undefined : { piece: found[0], index: found.index }
}

function readPhrase(line: string, index: number): string | undefined {
  if (isInWord(line, index - 1) || !isInWord(line, index)) return undefined
  const cut = ({ length }: string): string => line.slice(index, index + length)
  const phrase: string | undefined = phrasesByLetter
    .getOrInsertComputed(line.charAt(index).toLowerCase(), listPhrases)
    .find(each => !isInWord(line, index + each.length) && cut(each).toLowerCase() === each)
  return phrase && cut(phrase)
}

function listPhrases(letter: string): string[] {
  allPhrases ??= splitList(`${phrases}${httpReasons}`.toLowerCase())
  return allPhrases.filter(phrase => phrase[0] === letter).sort((one, other) => other.length - one.length)
}

function isInWord(line: string, index: number): boolean {
  return /\w/.test(line.charAt(index))
}
