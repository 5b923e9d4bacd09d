/**
 * Fits the text of an alarm into a short first line and continuation lines.
 * It finds the places to cut by punctuation alone, without understanding the text.
 */

import { shorten } from '../text/text.ts'

/** The maximum length of the first line of an alarm. A phone shows this many characters of a notification. */
export const maxFirstLineLength: number = 160

/** A text that is split into a first line and a rest. */
export interface Folded {
  readonly line: string
  /** The sentences that the line lacks, or has only in part. */
  readonly rest: readonly string[]
}

/** The minimum length of a cut first line. A shorter clause is often only a subject. */
const minClauseLength: number = 45
const maxTextLength: number = 2_000

/**
 * Fits a text into one line of at most `capacity` characters. The rest continues the wording of that line, and repeats nothing.
 * `wordings` has the whole text first, then shorter ways to say the same.
 */
export function fold(wordings: readonly [string, ...string[]], capacity: number): Folded {
  const [whole] = wordings
  if (whole.length <= capacity) return { line: whole, rest: [] }
  const [first = '', ...rest] = splitSentences(whole)
  if (first.length <= capacity) {
    const join = (number: number): string => [first, ...rest.slice(0, number)].join('. ')
    const fitting: number = rest.findLastIndex((_, at) => join(at + 1).length <= capacity) + 1
    return { line: join(fitting), rest: rest.slice(fitting) }
  }
  const sentences: string[] = wordings.map(wording => splitSentences(wording)[0] ?? '')
  const fitting: number = sentences.findIndex(({ length }) => length <= capacity)
  const [chosen = '', ...later] = splitSentences(wordings.at(fitting) ?? '')
  const line: string = fitting < 0 ? cut(chosen, capacity) : chosen
  const start: string = line.replace(/\.{3}$/, '')
  return first.startsWith(start)
    ? { line, rest: [...continueSentence(first, start), ...rest] }
    : { line, rest: [...continueSentence(chosen, start), ...later] }
}

/** Returns the continuation line with the words of a sentence that `start` lacks. Brackets that `start` has skipped come last. */
function continueSentence(sentence: string, start: string): string[] {
  const skipped: string[] = []
  let remaining: string = sentence
  for (const bracket of sentence.match(brackets) ?? []) {
    if (remaining.startsWith(start)) break
    remaining = remaining.replace(bracket, '')
    skipped.push(bracket.slice(2, -1))
  }
  const end: string = remaining.slice(start.length).replace(/^ ?[,:;\u2026]? /, '')
  const lacking: string = skipped.length === 0 ? end : `${end} (${skipped.join(', ')})`.trimStart()
  return lacking === '' ? [] : [`... ${tidy(lacking)}`]
}

/** True if a line of `rest` continues the sentence of the first line. */
export function isContinuation(line: string = ''): boolean {
  return line.startsWith('... ')
}

/** True if a line of `rest` adds nothing but brackets. */
export function isAside(line: string): boolean {
  return removeBrackets(line) === '...'
}

/** Splits a text at each full stop outside of quotes and brackets. */
export function splitSentences(text: string): string[] {
  const bounded: string = shorten(text, maxTextLength)
  const ends: number[] = findBreaks(bounded, /\. /g)
  return [-2, ...ends].map((end, at) => bounded.slice(end + 2, ends[at]))
}

/**
 * Shortens a sentence by omitting its last clauses and what stands in brackets.
 * It does not cut before "but" or "expected", because the fault follows them.
 */
function cut(sentence: string, capacity: number): string {
  // Does not cut after a single word between two colons, as in `failed: error: …`. That word only announces what follows.
  const ends: number[] = findBreaks(sentence, /(?<!: \S{1,30})[:;] |, (?:and|although|because|so|which) /g)
  const plain: string = removeBrackets(sentence)
  const choices: string[] = [sentence.length, ...ends.toReversed()].flatMap(end => {
    const start: string = sentence.slice(0, end).trimEnd()
    return [start, start.replace(/ \([^()]*\)$/, ''), removeBrackets(start)]
  })
  const isUsable = ({ length }: string): boolean =>
    length <= capacity && length >= Math.min(minClauseLength, capacity / 2, plain.length)
  const start: string = plain.slice(0, capacity - 2)
  const [comma, blank] = [start.lastIndexOf(', '), start.lastIndexOf(' ')]
  // If no clause fits, cuts at a comma or a blank in the last quarter of the line, or else inside a word.
  const end: number = [comma, blank].find(each => each > capacity * 0.75) ?? capacity - 3
  const words: string = start.slice(0, end).replace(/[,:;]$| \u2026$/, '')
  return choices.find(isUsable) ?? `${words.toWellFormed()}...`
}

/** The positions of a pattern outside of quotes and brackets. */
function findBreaks(text: string, pattern: RegExp): number[] {
  const hide = (part: string): string => 'x'.repeat(part.length)
  const masked: string = text
    .replace(/(?<!\w)'(?:[^']|(?<=\w)'(?=\w))*'(?!\w)|"[^"]*"/g, hide)
    .replace(brackets, hide)
  return [...masked.matchAll(pattern)].map(({ index }) => index)
}

const brackets: RegExp = / \((?:[^()]|\([^()]*\))*\)/g

function removeBrackets(text: string): string {
  return text.replace(brackets, '')
}

/** Avoids brackets in a row: `it fails (timeout) (and 2 more)` becomes `it fails (timeout), and 2 more`. */
export function separateBrackets(text: string): string {
  return text.includes(') (') ? text.replace(/(?<=\)) \(((?:[^()]|\([^()]*\))*)\)/g, ', $1') : text
}

/** Ends a sentence with its place in a file: `did you mean check? See site.yaml:3:5` */
export function addPlace(sentence: string, place: string | undefined): string {
  return place === undefined ? sentence : `${sentence}${/[.?]$/.test(sentence) ? '' : '.'} See ${place}`
}

/** Rewrites a sentence so that it does not begin with a path, and has no brackets in a row. */
export function tidy(sentence: string): string {
  const place: string | undefined = findLeadingPlace(sentence)
  const text: string = place === undefined ? sentence : addPlace(sentence.slice(place.length + 2), place)
  const path: string | undefined = /^'?\/\S*/.exec(text)?.[0]
  const noun: string = /\.\w\w[^/]*$/.test(path?.slice(-300) ?? '') ? 'file' : 'path'
  return separateBrackets(path === undefined ? text : `the ${noun} ${text}`)
}

/** The `FILE:LINE:COLUMN` with which a sentence begins, if any. */
export function findLeadingPlace(sentence: string): string | undefined {
  return leadingPlace.exec(sentence.slice(0, maxTextLength))?.[0]
}

/** A place before a sentence, with or without a host: `web1:/etc/nginx/nginx.conf:5:1`. */
const leadingPlace: RegExp = /^(?:[\w.-]+:)?(?:\/[^:]*|[^\s:]+):\d+:\d+(?=: )/
