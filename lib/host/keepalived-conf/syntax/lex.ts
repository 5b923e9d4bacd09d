/** Removes comments from the lines of keepalived.conf and splits the lines into words and braces, as keepalived does. */

import { fix } from '#findings/action.ts'
import type { Diagnostic } from '../diagnostic.ts'
import type { Word } from '../tree.ts'
import type { Changes } from '../version.ts'
import { isBlank, markOf, replaceIn, sliceLine, type TextLine, trimEnd } from './text-line.ts'

/** A line without its comment and without the blanks around its content. */
export interface Decommented {
  readonly line: TextLine
  /** True if a `"` is not closed. */
  readonly unterminated: boolean
}

/** Characters that matter for comments. */
const special = /[!#"\\]/g

/**
 * Removes the comment from a line, as keepalived's decomment() does. `!` and `#` begin a comment anywhere, even
 * inside a word, but not between double quotes or after a backslash. A backslash at the end of the line stays
 * its last character, in older versions even after a comment.
 */
export function decomment(line: TextLine, changes: Changes): Decommented {
  const { start, end, escapes, continued, unterminated } = scan(line.text, changes.has('endsLinesAtComments'))
  let kept = sliceLine(line, start, end)
  for (const at of escapes.toReversed()) kept = replaceIn(kept, at - start, at - start + 1, '')
  if (continued !== undefined) kept = replaceIn(kept, kept.text.length, kept.text.length, '\\')
  return { line: kept, unterminated }
}

/**
 * Returns the offset at which the comment of a line begins, and that of the first backslash before it that escapes a `#` or
 * `!`. Offsets count from 0.
 */
export function findComment(text: string): {
  readonly comment: number
  readonly backslash: number | undefined
} {
  const { comment = text.length, escapes } = scan(text, true)
  return { comment, backslash: escapes[0] }
}

/** Finds the content of a line, its escapes, its comment, and a backslash at its end. */
function scan(text: string, endsAtComment: boolean) {
  let quoted = false
  let comment: number | undefined
  let continued: number | undefined
  let start = 0
  while (isBlank(text[start])) start++
  const escapes: number[] = []
  special.lastIndex = start
  for (let found = special.exec(text); found !== null; found = special.exec(text)) {
    const at = found.index
    const character = text[at]
    if (character === '"') {
      if (comment === undefined) quoted = !quoted
    } else if (character === '\\') {
      const next = text[at + 1]
      if (next === undefined) continued = at
      else if (!quoted && (next === '#' || next === '!') && comment === undefined) escapes.push(at)
      special.lastIndex = at + 2
    } else if (!quoted) comment ??= at
    if (comment !== undefined && endsAtComment) break
  }
  let end = Math.min(comment ?? text.length, continued ?? text.length)
  while (end > start && isBlank(text[end - 1])) end--
  return { start, end, escapes, comment, unterminated: quoted, continued }
}

/** True for white space that separates words: isspace() in the C locale. */
function isSpace(text: string, at: number): boolean {
  const code = text.charCodeAt(at)
  return code === 32 || (code >= 9 && code <= 13)
}

/**
 * Splits a line into words at white space and double quotes: `"a b"c` is two words. Text between quotes is one
 * word, even if it is empty. If a quote is not closed, the words end there.
 */
export function splitWords(line: TextLine): { words: readonly Word[]; unmatched: boolean } {
  const { text } = line
  const words: Word[] = []
  let at = 0
  while (at < text.length) {
    if (isSpace(text, at)) {
      at++
      continue
    }
    if (text[at] === '"') {
      const end = text.indexOf('"', at + 1)
      if (end < 0) return { words, unmatched: true }
      words.push({ text: text.slice(at + 1, end), mark: markOf(line, at, end + 1) })
      at = end + 1
      continue
    }
    let end = at + 1
    while (end < text.length && text[end] !== '"' && !isSpace(text, end)) end++
    words.push({ text: text.slice(at, end), mark: markOf(line, at, end) })
    at = end
  }
  return { words, unmatched: false }
}

/**
 * Reports an odd number of double quotes. The message does not quote the line, which may contain a password.
 */
export function unmatchedQuote(line: TextLine): Diagnostic {
  return {
    rule: 'unmatched-quote',
    text: 'a double quote is missing on this line: keepalived ignores everything after the last one',
    mark: markOf(line),
    hint: [fix('Close the quote on the same line')],
  }
}

/**
 * Returns the offset of the first brace outside double quotes, or -1. It ignores everything after a quote that
 * is not closed.
 */
function findBrace(text: string): number {
  for (let at = 0; at < text.length; at++) {
    const character = text[at]
    if (character === '{' || character === '}') return at
    if (character !== '"') continue
    at = text.indexOf('"', at + 1)
    if (at < 0) return -1
  }
  return -1
}

/** Splits a line at its first brace, as keepalived reads each brace as a separate line. */
export function splitAtBrace(line: TextLine): { line: TextLine; rest: TextLine | undefined } {
  const brace = findBrace(line.text)
  if (brace < 0) return { line: trimEnd(line), rest: undefined }
  let cut = brace
  if (brace === 0) {
    cut = 1
    while (isBlank(line.text[cut])) cut++
  }
  const rest = cut < line.text.length ? trimEnd(sliceLine(line, cut)) : undefined
  return { line: trimEnd(sliceLine(line, 0, cut)), rest: rest?.text === '' ? undefined : rest }
}

export interface WordLine {
  readonly text: TextLine
  readonly words: readonly Word[]
  readonly unmatched: boolean
}

/**
 * Returns the lines as keepalived's children read them. They read the parent's output, and remove comments a
 * second time.
 */
export function reread(lines: readonly WordLine[], changes: Changes): WordLine[] {
  return lines.map(line =>
    /[!#\\]/.test(line.text.text) ? toWords(decomment(line.text, changes).line) : line,
  )
}

export function toWords(text: TextLine): WordLine {
  return { text, ...splitWords(text) }
}
