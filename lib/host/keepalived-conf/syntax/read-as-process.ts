/**
 * Parses the expanded lines of keepalived.conf into statements and blocks, as one of keepalived's processes does.
 * Each process skips the blocks of the others, so each has its own result.
 */

import { quote } from '@lvs/plugin/text'
import type { LineMark } from '#data/mark.ts'
import { getOwn } from '#data/own-property.ts'
import { fix, inspect } from '#findings/action.ts'
import type { Diagnostic } from '../diagnostic.ts'
import { looksLikeKeyword } from '../file/known-words.ts'
import type { Keyword, Keywords, RootKeywords } from '../keyword.ts'
import { adviseForeign } from '../keywords/foreign.ts'
import type { ParserRule } from '../rules.ts'
import type { Block, KeepalivedProcessRole, Statement, Word } from '../tree.ts'
import { changes, isNewer, newestVersion, noteSince } from '../version.ts'
import { unmatchedQuote, type WordLine } from './lex.ts'
import { markOf, type TextLine } from './text-line.ts'

/** A diagnostic with the index of its line. */
export interface LineDiagnostic {
  readonly at: number
  readonly diagnostic: Diagnostic
}

/** A line whose first word is not a keyword of the enclosing block. */
export interface UnknownKeywordLine {
  readonly at: number
  readonly word: Word
  /** All words of its line. */
  readonly words: readonly Word[]
  readonly keywords: Keywords
  /** The enclosing blocks, outermost first. */
  readonly path: readonly Statement[]
  /** True if a brace follows. keepalived reads the lines after it as part of the enclosing block. */
  readonly opens: boolean
  /** The version of keepalived that does not know the word. */
  readonly version: string
}

/** The configuration as one of keepalived's processes reads it. */
export interface ProcessParseResult {
  readonly process: KeepalivedProcessRole
  readonly statements: readonly Statement[]
  /** The problems other than unknown keywords and odd braces. */
  readonly remarks: readonly LineDiagnostic[]
  readonly strangers: readonly UnknownKeywordLine[]
  /** Unexpected braces, and blocks without an opening brace. */
  readonly braces: readonly {
    readonly at: number
    readonly kind: 'unexpected' | 'extra' | 'missing-open'
    readonly mark: LineMark
    readonly header: Statement | undefined
  }[]
  /** Lines that the process recognised as the beginning of a block. */
  readonly heads: ReadonlySet<number>
  /** Lines skipped because keepalived refuses the block they are in. */
  readonly refused: ReadonlySet<number>
  /** Blocks still open at the end. */
  readonly unclosed: number
}

/** Maximum length of each list of problems, as a broken file can cause any number of them. */
const remarkLimit = 500

type Mutable<T> = { -readonly [Name in keyof T]: T[Name] }

interface BlockParserState {
  readonly lines: readonly WordLine[]
  readonly process: KeepalivedProcessRole
  readonly version: string
  readonly remarks: LineDiagnostic[]
  readonly strangers: UnknownKeywordLine[]
  readonly braces: ProcessParseResult['braces'][number][]
  readonly heads: Set<number>
  readonly refused: Set<number>
  /** Names that may occur only once, for the `refuse` functions of the keywords. */
  readonly seen: Set<string>
  /** Index of the line read last. */
  at: number
  depth: number
  /** Number of open braces in the block to skip; -1 before its first brace, and 0 if nothing is skipped. */
  skip: number
  /** True if the process skips this block because keepalived refuses it. */
  refusing: boolean
}

interface Line extends WordLine {
  readonly words: Statement['words']
}

/** Reads the lines as process_stream() of keepalived's lib/parser.c does, for one process. */
export function readAsProcess(
  process: KeepalivedProcessRole,
  lines: readonly WordLine[],
  keywords: RootKeywords,
  version: string,
): ProcessParseResult {
  const state: BlockParserState = {
    lines,
    process,
    version,
    remarks: [],
    strangers: [],
    braces: [],
    heads: new Set(),
    refused: new Set(),
    seen: new Set(),
    at: -1,
    depth: 0,
    skip: 0,
    refusing: false,
  }
  const statements: Statement[] = []
  readStatements(state, keywords, [], statements)
  const { remarks, strangers, braces, heads, refused, depth } = state
  return { process, statements, remarks, strangers, braces, heads, refused, unclosed: depth }
}

/** Returns the next line that has words, and counts the braces on the way. */
function readNext(state: BlockParserState): Line | undefined {
  for (;;) {
    const line = state.lines[++state.at]
    if (line === undefined) return undefined
    const { text, words, unmatched } = line
    if (text.text === '{') state.depth++
    else if (text.text === '}' && state.depth-- < 1) {
      state.depth = 0
      pushWithLimit(state.braces, { at: state.at, kind: 'extra', mark: markOf(text), header: undefined })
    }
    if (unmatched) pushWithLimit(state.remarks, { at: state.at, diagnostic: unmatchedQuote(text) })
    if (words[0] !== undefined) return line as Line
  }
}

function pushWithLimit<T>(list: T[], item: T): void {
  if (list.length < remarkLimit) list.push(item)
}

/** How a block ended: at its closing brace, at the end of the configuration, or skipped. */
interface End {
  readonly close?: LineMark
  readonly skipped: boolean
}

function readStatements(
  state: BlockParserState,
  keywords: Keywords,
  path: readonly Statement[],
  into: Statement[],
): End {
  let needsBrace = path.length > 0
  for (let line = readNext(state); line !== undefined; line = readNext(state)) {
    const [first] = line.words
    if (state.skip !== 0) {
      const skipped = skipLine(state, line)
      if (skipped === 'line') {
        needsBrace = false
        continue
      }
      if (skipped === 'block') {
        if (path.length > 0) return { close: first.mark, skipped: true }
        continue
      }
    }
    if (needsBrace) {
      needsBrace = false
      if (first.text === '{') continue
      pushWithLimit(state.braces, {
        at: state.at,
        kind: 'missing-open',
        mark: first.mark,
        header: path.at(-1),
      })
    } else if (first.text === '{') {
      pushWithLimit(state.braces, { at: state.at, kind: 'unexpected', mark: first.mark, header: path.at(-1) })
      continue
    }
    if (first.text === '}' && path.length > 0) return { close: first.mark, skipped: false }
    readStatement(state, keywords, path, into, line)
  }
  return { skipped: false }
}

/**
 * Skips a line. Returns `line`, `block` if the skipped block ends with this line, or `none` if no block
 * follows.
 */
function skipLine(state: BlockParserState, line: Line): 'line' | 'block' | 'none' {
  const [first] = line.words
  if (state.skip < 0) {
    state.skip = first.text === '{' ? 1 : 0
    return state.skip === 1 ? 'line' : 'none'
  }
  if (state.refusing) state.refused.add(state.at)
  for (const { text } of line.words) {
    if (text === '{') state.skip++
    else if (text === '}' && --state.skip === 0) return 'block'
  }
  return 'line'
}

/** Skips the block that follows this line, if there is one. The enclosing block continues after it. */
function skipOwnBlock(state: BlockParserState): void {
  if (!opensBlock(state)) return
  const { depth } = state
  while (readNext(state) !== undefined && state.depth > depth);
}

function opensBlock({ lines, at }: BlockParserState): boolean {
  return lines[at + 1]?.text.text === '{'
}

function readStatement(
  state: BlockParserState,
  keywords: Keywords,
  path: readonly Statement[],
  into: Statement[],
  { words, text, unmatched }: Line,
): void {
  const [word] = words
  const keyword = getOwn(keywords, word.text)
  if (keyword === undefined && state.remarks.length < remarkLimit && mayBeLaterKeyword(word, state.version)) {
    pushWithLimit(state.remarks, { at: state.at, diagnostic: describeLaterKeyword(word, state.version) })
    skipOwnBlock(state)
    return
  }
  if (keyword === undefined || isNewer(keyword.since, state.version)) {
    pushWithLimit(state.strangers, {
      at: state.at,
      word,
      words,
      keywords,
      path,
      version: state.version,
      opens: opensBlock(state),
    })
    return
  }
  if ('processes' in keyword && !isFor(keyword, state.process)) {
    state.skip = -1
    state.refusing = false
    return
  }
  const statement: Mutable<Statement> = { keyword: word.text, words, raw: text.text }
  into.push(statement)
  const at = state.at
  checkWordCount(state, keyword, words, unmatched)
  const refusal = keyword.refuse?.(words, state.seen, path)
  if (refusal !== undefined) {
    pushWithLimit(state.remarks, { at, diagnostic: refusal })
    state.skip = -1
    state.refusing = true
  }
  if (keyword.shape === 'block') {
    if (opensBlock(state)) state.heads.add(at)
    const statements: Statement[] = []
    const end = readStatements(state, keyword.children ?? {}, [...path, statement], statements)
    const kind = end.skipped ? 'skipped' : 'statements'
    statement.block = { kind, statements, close: end.close }
  } else if (keyword.shape === 'values' && refusal === undefined)
    statement.block = readValues(state, keyword, text)
}

function isFor(keyword: Keyword & { readonly processes?: unknown }, process: KeepalivedProcessRole): boolean {
  return Array.isArray(keyword.processes) && keyword.processes.includes(process)
}

/** Reports a keyword without its value, and words before the brace of a list of values. */
function checkWordCount(
  state: BlockParserState,
  keyword: Keyword,
  words: Line['words'],
  unmatched: boolean,
): void {
  const { missing, shape, named, script } = keyword
  const [{ text, mark }, first, second] = words
  const report = (rule: ParserRule, sentence: string, hint: string) =>
    pushWithLimit(state.remarks, {
      at: state.at,
      diagnostic: { rule, text: sentence, mark, hint: [fix(hint)] },
    })
  if (first === undefined && missing === 'exits' && !(unmatched && script === true))
    report(
      'missing-parameter',
      `${text} has no value: keepalived exits on this line`,
      'Add it, or remove the line',
    )
  const extra = shape !== 'values' ? undefined : named ? second : first
  if (extra === undefined) return
  const rule = named ? 'missing-parameter' : 'value-before-brace'
  const effect = named ? 'exits on this line' : 'ignores it'
  report(
    rule,
    `unexpected word ${quote(extra.text)} before the brace of ${text}: keepalived ${effect}`,
    `Write: ${text} {`,
  )
}

/**
 * Reads all lines up to the next closing brace as values, as alloc_value_block() of keepalived's lib/parser.c
 * does.
 */
function readValues(state: BlockParserState, keyword: Keyword, header: TextLine): Block {
  const head = state.at
  const statements: Statement[] = []
  let first = true
  let isReported = false
  const skipsIncluded = isNewer(changes.includesAnywhere.since, state.version)
  for (let line = readNext(state); line !== undefined; line = readNext(state)) {
    const { words, text } = line
    if (first) {
      first = false
      if (words[0].text === '{' && words.length === 1) {
        state.heads.add(head)
        continue
      }
      pushWithLimit(state.remarks, {
        at: state.at,
        diagnostic: describeMissingBrace(header, keyword.named === true),
      })
    }
    if (skipsIncluded && text.file !== header.file && words.at(-1)?.text !== '}') {
      if (!isReported) pushWithLimit(state.remarks, { at: head, diagnostic: describeIncludeInList(header) })
      isReported = true
      continue
    }
    const close = words.at(-1)?.text === '}' ? words.at(-1)?.mark : undefined
    const kept = close === undefined ? words : words.slice(0, -1)
    const [value, ...others] = kept
    if (value !== undefined)
      statements.push({ keyword: value.text, words: [value, ...others], raw: text.text })
    if (close !== undefined) return { kind: 'values', statements, close }
  }
  return { kind: 'values', statements, close: undefined }
}

function describeIncludeInList(header: TextLine): Diagnostic {
  return {
    rule: 'include-skipped',
    text: `include does not work in ${header.text.split(/\s/, 1)[0]} ${noteSince('includesAnywhere')}: keepalived skips the file`,
    mark: markOf(header),
    hint: [fix('Write the lines of the file into this block')],
  }
}

function describeMissingBrace(header: TextLine, exits: boolean): Diagnostic {
  const effect = exits ? 'exits' : 'reads all lines up to the next } as its values'
  return {
    rule: exits ? 'missing-open-brace' : 'missing-value-brace',
    text: `${header.text.split(/\s/, 1)[0]} has no opening brace: keepalived ${effect}`,
    mark: markOf(header),
    hint: [fix('Write { after it')],
    ...(exits && { isFatal: true }),
  }
}

/**
 * True if the word may be a keyword of a keepalived that is newer than the keyword tables.
 * A known keyword and its typos are still mistakes.
 */
function mayBeLaterKeyword({ text }: Word, version: string): boolean {
  return (
    isNewer(version, newestVersion) &&
    /^(?:[a-z][a-z\d]*(?:_[a-z\d]+)*|[A-Z][A-Z\d]*(?:_[A-Z\d]+)*)$/.test(text) &&
    !looksLikeKeyword(text, 2) &&
    adviseForeign(text) === undefined
  )
}

/** Reports a word that a newer keepalived may know. The word may be a password, so the message does not quote it. */
function describeLaterKeyword({ mark }: Word, version: string): Diagnostic {
  return {
    rule: 'keyword-not-checked',
    text: `the check does not know this keyword, but keepalived ${version} may know it`,
    mark,
    hint: [inspect('To ask keepalived, add --keepalived-test')],
  }
}
