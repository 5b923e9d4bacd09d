/**
 * Reports words that keepalived does not know in their block, and suggests a fix: another block, another spelling or a newer
 * version.
 */

import { nearest, quote } from '@lvs/plugin/text'
import { type Action, fix, inspect } from '#findings/action.ts'
import type { Diagnostic } from '../diagnostic.ts'
import { guessKeyword } from '../file/known-words.ts'
import type { KeywordBlocks } from '../keyword.ts'
import { adviseForeign, adviseOlder, isIgnorableKeyword } from '../keywords/foreign.ts'
import { keepFirst } from '../merge.ts'
import { changes, isNewer, newestVersion } from '../version.ts'
import { type SyntaxMistake, titleOfStatement } from './cause.ts'
import { beginsComment, describeForeignComment } from './foreign-comment.ts'
import type { ProcessParseResult, UnknownKeywordLine } from './read-as-process.ts'

/** Returns the unknown keywords that any of keepalived's processes finds, one for each line, in the order of the lines. */
export function collectUnknownKeywords(readings: readonly ProcessParseResult[]): UnknownKeywordLine[] {
  const all = readings.flatMap(reading => reading.strangers)
  return keepFirst(all, ({ at }) => at).sort((a, b) => a.at - b.at)
}

/**
 * True for a keyword of another block, a value of a list, or a brace. An earlier mistake has moved such a line
 * here.
 */
export function isDisplaced(unknown: UnknownKeywordLine, places: KeywordBlocks): boolean {
  const { word } = unknown
  if (findSince(unknown) !== undefined) return false
  return word.text === '}' || places.has(word.text) || isValue(word.text)
}

/** Returns the first version of keepalived that knows the word in this place. */
function findSince({ word: { text }, keywords, version }: UnknownKeywordLine): string | undefined {
  return Object.hasOwn(keywords, text) ? keywords[text]?.since : findLaterSyntax(text, version)
}

function findLaterSyntax(word: string, version: string): string | undefined {
  const change = /^include[rmwba]$/.test(word)
    ? 'readsStrictIncludes'
    : word.startsWith('~LST') && 'readsLists'
  return change && isNewer(changes[change].since, version) ? changes[change].since : undefined
}

/** True for an address or a number, as in lists of values. */
function isValue(text: string): boolean {
  return /^(?=.*[\d:])[\dA-Fa-f.:/-]+$/.test(text)
}

export const extraBrace = {
  rule: 'extra-brace',
  text: 'unexpected closing brace: it ends no block',
  hint: [fix('Remove it, or add the { that is missing above')],
} as const

/** True if the line looks like a setting with a translated keyword. A translated web page turns `priority 100` into `优先级 100`. */
function isTranslated({ word, words: [, value] }: UnknownKeywordLine): boolean {
  return /^[^ -~]/.test(word.text) && /^[ -~]+$/.test(value?.text ?? '')
}

export function describeUnknownKeyword(unknown: UnknownKeywordLine, places: KeywordBlocks): Diagnostic {
  const { word, path } = unknown
  if (word.text === '}') return { ...extraBrace, mark: word.mark }
  if (beginsComment(word.text) && !isTranslated(unknown)) return describeForeignComment(word)
  return {
    rule: isIgnorableKeyword(word.text) ? 'no-effect' : 'unknown-keyword',
    text: `unknown keyword ${quote(word.text)} ${describePlace(path)}${describeSince(unknown)}: keepalived ignores this line`,
    mark: word.mark,
    hint: [suggest(unknown, places)],
    values: { keyword: word.text },
  }
}

export function describeRedundantLine({ word, path }: UnknownKeywordLine): Diagnostic {
  return {
    rule: 'no-effect',
    text: `${word.text} has no effect ${describePlace(path)}, but the block where it belongs has the same line`,
    mark: word.mark,
    hint: [fix('Remove this line')],
    values: { keyword: word.text },
  }
}

/**
 * Reports an unknown keyword with a block after it. keepalived ignores the keyword, and reads the block as part
 * of the enclosing block.
 */
export function describeUnknownBlock(unknown: UnknownKeywordLine, places: KeywordBlocks): SyntaxMistake {
  const { word, path, at } = unknown
  const outer = path.at(-1)
  const effect =
    outer === undefined
      ? 'keepalived reads its lines as keywords of the top level'
      : `its lines fall into ${titleOfStatement(outer)}, which ends at its closing brace`
  const text = `unknown block ${quote(word.text)} ${describePlace(path)}${describeSince(unknown)}: ${effect}`
  const facts = { mark: word.mark, hint: [suggest(unknown, places)], values: { keyword: word.text } }
  return { at, diagnostic: { rule: 'unknown-block', text, ...facts }, related: [] }
}

function describeSince(unknown: UnknownKeywordLine): string {
  const since = findSince(unknown)
  if (since === undefined || isNewer(since, newestVersion)) return ''
  return ` (new in keepalived ${since}, this is ${unknown.version})`
}

function describePlace(path: UnknownKeywordLine['path']): string {
  const block = path.at(-1)
  return block === undefined ? 'at the top level' : `in ${titleOfStatement(block)}`
}

function listPlaces(blocks: readonly string[]): string {
  return blocks.map(block => (block === '' ? 'at the top level' : `in ${block}`)).join(' or ')
}

/** Returns the most specific hint. `places` maps each keyword to the blocks that may contain it. */
function suggest(unknown: UnknownKeywordLine, places: KeywordBlocks): Action {
  const { word, keywords, version } = unknown
  const here = Object.keys(keywords).filter(name => !isNewer(keywords[name]?.since, version))
  const since = findSince(unknown)
  if (isNewer(since, newestVersion)) return fix(`keepalived ${newestVersion} does not know it yet: remove it`)
  if (since !== undefined) return fix(`It needs keepalived ${since}: upgrade, or ${adviseOlder(word.text)}`)
  // keepalived resolves `@id` and `$NAME=` in a file. So this word has come out of a definition, where it has no effect.
  if (/^(?:@|\$\w+=)/.test(word.text)) return fix('Write it into the file itself, not into a definition')
  const [name = ''] = word.text.split(/[:=]/, 1)
  if (name !== word.text && here.includes(name)) return fix(`Write a space after ${name}, without : or =`)
  const foreign = adviseForeign(word.text)
  if (foreign !== undefined) return fix(foreign)
  const other = here.find(name => name.toLowerCase() === word.text.toLowerCase())
  if (other !== undefined) return fix(`Write ${other}: case matters`)
  const home = places.get(word.text)
  if (home !== undefined) return fix(`It belongs ${listPlaces(home)}`)
  const near = nearest(word.text, here) ?? nearest(guessKeyword(name) ?? '', here, 0)
  if (near !== undefined) return fix(`Did you mean ${near}?`)
  const far = nearest(word.text, [...places.keys()])
  if (far === undefined) {
    // All keywords are English.
    return /[^\x00-\x7f]/.test(word.text)
      ? fix('If this is a comment, begin it with #')
      : inspect('Look it up', 'man keepalived.conf')
  }
  return fix(`Did you mean ${far}? It belongs ${listPlaces(places.get(far) ?? [])}`)
}
