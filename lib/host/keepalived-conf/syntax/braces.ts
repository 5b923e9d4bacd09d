/**
 * Diagnoses missing and stray braces in keepalived.conf.
 * keepalived only counts braces, so this file uses indentation and keywords to find the block that lacks one.
 */

import { count, quote } from '@lvs/plugin/text'
import type { LineMark } from '#data/mark.ts'
import { getOwn } from '#data/own-property.ts'
import { type Action, fix, inspect } from '#findings/action.ts'
import type { Diagnostic } from '../diagnostic.ts'
import type { KeywordBlocks, Keywords, RootKeywords } from '../keyword.ts'
import { textOf } from '../tree.ts'
import { type SyntaxMistake, titleOf, titleOfStatement } from './cause.ts'
import { splitWords } from './lex.ts'
import { collectUnknownKeywords, extraBrace } from './misplaced-keywords.ts'
import type { ProcessParseResult } from './read-as-process.ts'
import { columnOf, markOf, type TextLine } from './text-line.ts'

export function findUnopenedBlocks({ braces }: ProcessParseResult): SyntaxMistake[] {
  return braces.flatMap(({ at, kind, mark, header }) => {
    if (kind !== 'missing-open' || header === undefined) return []
    const title = titleOfStatement(header)
    const diagnostic: Diagnostic = {
      rule: 'missing-open-brace',
      text: `${title} has no opening brace: keepalived reads its lines as if they were outside of it`,
      hint: [fix(`Write: ${title} {`)],
      mark: header.words[0].mark,
    }
    return [{ at: at - 1, diagnostic, related: [{ mark, text: 'the opening brace is missing before this' }] }]
  })
}

/** Reports an unexpected brace that is the consequence of another mistake. */
export function describeOddBrace(kind: 'unexpected' | 'extra', mark: LineMark): Diagnostic {
  if (kind === 'extra') return { ...extraBrace, mark }
  const text = 'unexpected opening brace: keepalived ignores it'
  return { rule: 'unexpected-brace', text, mark }
}

/**
 * Reports an opening brace after a line that does not begin a block. Often two statements are on one line by
 * mistake.
 */
export function describeStrayBrace(
  at: number,
  mark: LineMark,
  before: TextLine | undefined,
  places: KeywordBlocks,
): SyntaxMistake {
  const last = /(?<![^ \t"])[^ \t"]+$/.exec(before?.text ?? '')?.[0]
  const hint =
    last !== undefined && before?.text !== last && places.has(last)
      ? `Start a new line with ${last} {`
      : 'Remove it and its closing brace, or write the keyword of the block before it'
  const isBrace = before === undefined || before.text === '{' || before.text === '}'
  const place = isBrace ? '' : ` after ${quote(before.text)}`
  const text = `unexpected opening brace${place}: its closing brace ends the enclosing block too early`
  return { at, diagnostic: { rule: 'unexpected-brace', text, mark, hint: [fix(hint)] }, related: [] }
}

/**
 * Reports blocks without a closing brace, but only if one of keepalived's processes is affected: it is still inside the
 * block at the end, loses another block, or finds keywords of another block. Bad indentation alone is not a mistake.
 */
export function findUnclosedBlocks(
  lines: readonly TextLine[],
  readings: readonly ProcessParseResult[],
  root: RootKeywords,
): SyntaxMistake[] {
  const unclosed = Math.max(0, ...readings.map(reading => reading.unclosed))
  const lost = findLostBlocks(lines, readings, root)
  const unknownBlocks = collectUnknownKeywords(readings).filter(line => line.opens)
  if (unclosed === 0 && lost.length === 0 && unknownBlocks.length === 0) return []
  const impact = [...lost, ...unknownBlocks.map(block => block.at)]
  const harmful = findUnclosed(lines, root).filter(
    ({ seen }) => unclosed > 0 || impact.some(at => at >= seen),
  )
  if (harmful.length === 0) return unclosed > 0 ? [describeOpenEnd(lines, unclosed)] : []
  return harmful.map((suspect, place) => {
    const end = harmful[place + 1]?.seen ?? lines.length
    return describeMissingBrace(
      suspect,
      lines,
      lost.filter(at => at >= suspect.seen && at < end),
    )
  })
}

function describeOpenEnd(lines: readonly TextLine[], unclosed: number): SyntaxMistake {
  const last = lines.at(-1)
  const diagnostic: Diagnostic = {
    rule: 'missing-brace',
    text: `${count(unclosed, 'closing brace is', 'closing braces are')} missing: the configuration ends inside a block`,
    ...(last === undefined ? {} : { mark: markOf(last) }),
    hint: [inspect('Find the block that has no end')],
  }
  return { at: lines.length, diagnostic, related: [] }
}

/** Finds top-level blocks that a process needs, but does not recognise as the beginning of a block. */
function findLostBlocks(
  lines: readonly TextLine[],
  readings: readonly ProcessParseResult[],
  root: RootKeywords,
): number[] {
  return lines.flatMap((line, at) => {
    if (lines[at + 1]?.text !== '{') return []
    const word = /^[^ \t"]+/.exec(line.text)?.[0] ?? ''
    const keyword = getOwn(root, word)
    if (keyword === undefined || keyword.shape === undefined) return []
    // `track_file {` without a name is a part of an instance, which other processes rightly skip.
    if (line.text === word && Object.values(root).some(({ children = {} }) => Object.hasOwn(children, word)))
      return []
    // `heads` are the lines that this process took for the beginning of a block, and `refused` those that it skipped on purpose.
    const missing = readings.some(
      ({ process, heads, refused }) =>
        keyword.processes.includes(process) && !heads.has(at) && !refused.has(at),
    )
    return missing ? [at] : []
  })
}

/**
 * Describes how a reload differs from a start if global_defs has no closing brace. At a start, keepalived's
 * children skip global_defs by counting braces, so they lose everything up to the end. On a reload, they read
 * it like any other block, and the next closing brace ends it. So keepalived may seem to work until its next
 * start.
 */
function describeReload(
  { title }: UnclosedBlock,
  swallowed: TextLine | undefined,
  lost: readonly number[],
): Action[] {
  if (!/^global_defs\b/.test(title) || swallowed === undefined || lost.length < 2) return []
  return [
    inspect(
      `A reload loses only ${titleOf(swallowed.text)}, but the next start of keepalived loses all of them`,
    ),
  ]
}

function describeMissingBrace(
  suspect: UnclosedBlock,
  lines: readonly TextLine[],
  lost: readonly number[],
): SyntaxMistake {
  const seen = lines[suspect.seen]
  const first = lost[0] ?? (seen === undefined || seen.text === '}' ? undefined : suspect.seen)
  const swallowed = first === undefined ? undefined : lines[first]
  const more = lost.length > 1 ? ` and ${count(lost.length - 1, 'more block')}` : ''
  const outcome = lost.length > 0 ? ', which keepalived never sees' : ''
  const effect =
    swallowed !== undefined
      ? `it swallows ${titleOf(swallowed.text)} on line ${swallowed.line}${more}${outcome}`
      : seen !== undefined
        ? `it takes the closing brace of the enclosing block on line ${seen.line}`
        : 'it extends to the end of the configuration'
  const text = `${titleOf(suspect.title)} on line ${suspect.mark.line} has no closing brace: ${effect}`
  const file = seen === undefined || seen.file === suspect.mark.file ? '' : ` of ${seen.file}`
  const place = seen === undefined ? 'Add } at its end' : `Add } before line ${seen.line}${file}`
  const hint = [fix(place), ...describeReload(suspect, swallowed, lost)]
  const related = lost.flatMap(at => {
    const line = lines[at]
    return line === undefined
      ? []
      : [{ mark: markOf(line), text: `keepalived never sees ${titleOf(line.text)}` }]
  })
  const from = seen === undefined ? {} : { from: markOf(seen) }
  const diagnostic: Diagnostic = { rule: 'missing-brace', text, mark: suspect.mark, hint, related, ...from }
  return { at: suspect.at, diagnostic, related: [] }
}

/**
 * A block whose closing brace seems to be missing, judged by indentation and by where keywords belong.
 * keepalived only counts braces, so it closes such a block with the brace of another one.
 */
interface UnclosedBlock {
  /** Index of the line that begins the block. */
  readonly at: number
  /**
   * Index of the line that shows that the brace is missing. At the end of the configuration: the number of
   * lines.
   */
  readonly seen: number
  /** The text before the opening brace, such as `virtual_server 192.0.2.10 80`. */
  readonly title: string
  readonly mark: LineMark
}

interface OpenBlock extends Omit<UnclosedBlock, 'seen'> {
  readonly indent: number
  /** The keywords that the block allows. Undefined for an unknown block, which may contain any word. */
  readonly keywords: Keywords | undefined
}

/** Limits that bound the work for broken files. keepalived nests its blocks only four deep. */
const depthLimit = 20
const suspectLimit = 50

/** Finds blocks whose closing brace seems to be missing, in the order in which the lines show it. */
function findUnclosed(lines: readonly TextLine[], root: Keywords): UnclosedBlock[] {
  const suspects: UnclosedBlock[] = []
  const stack: OpenBlock[] = []
  const addSuspects = (from: number, seen: number) => {
    for (const { at, title, mark } of stack.splice(from)) {
      if (suspects.length < suspectLimit) suspects.push({ at, seen, title, mark })
    }
  }
  for (const [at, line] of lines.entries()) {
    if (line.text === '}') close(lines, at, stack, addSuspects)
    else if (line.text !== '{' && lines[at + 1]?.text === '{') {
      const open = readHead(line, at)
      const [home, keywords] = findDepthOfBlock(stack, root, open.name)
      if (home !== undefined) addSuspects(home, at)
      stack.push({ ...open, keywords })
    } else if (line.text !== '{' && stack.length > 0) {
      const home = findDepthOfLine(stack, line)
      if (home !== undefined) addSuspects(home, at)
    }
  }
  addSuspects(0, lines.length)
  return suspects
}

function readHead(line: TextLine, at: number) {
  const { words } = splitWords(line)
  const title = textOf(words)
  return { at, title, mark: markOf(line), indent: columnOf(line, 0), name: words[0]?.text ?? '' }
}

/**
 * Finds where a block belongs by its keyword: how many open blocks enclose it, and which keywords it may
 * contain. Both are undefined for an unknown block, which stays where it is.
 */
function findDepthOfBlock(
  stack: readonly OpenBlock[],
  root: Keywords,
  name: string,
): [number | undefined, Keywords | undefined] {
  for (let depth = stack.length; depth >= Math.max(0, stack.length - depthLimit); depth--) {
    const keywords = depth === 0 ? root : stack[depth - 1]?.keywords
    const found = keywords && getOwn(keywords, name)
    if (found?.shape !== undefined) return [depth, found.shape === 'values' ? {} : found.children]
  }
  return [undefined, undefined]
}

/**
 * Returns how many open blocks enclose a line, judged by its keyword. undefined if no open block knows the
 * keyword, or if an unknown block is in between.
 */
function findDepthOfLine(stack: readonly OpenBlock[], line: TextLine): number | undefined {
  const name = /^[^ \t"]+/.exec(line.text)?.[0] ?? ''
  for (let depth = stack.length; depth > Math.max(0, stack.length - depthLimit); depth--) {
    const keywords = stack[depth - 1]?.keywords
    if (keywords === undefined) return undefined
    if (Object.hasOwn(keywords, name)) return depth
  }
  return undefined
}

/**
 * Handles a closing brace: it ends the innermost block. If the brace begins its line, it ends the outer block with the same
 * indentation, and the blocks inside that one count as unclosed.
 */
function close(
  lines: readonly TextLine[],
  at: number,
  stack: OpenBlock[],
  addSuspects: (from: number, seen: number) => void,
): void {
  const line = lines[at]
  const top = stack.at(-1)
  if (line === undefined || top === undefined) return
  const before = lines[at - 1]
  const alone = before === undefined || before.line !== line.line || before.file !== line.file
  const column = columnOf(line, 0)
  if (alone && top.indent > column && top.mark.line !== line.line) {
    const near = Math.max(0, stack.length - depthLimit)
    const matching = stack
      .slice(near)
      .findLastIndex(open => open.indent === column && open.mark.file === line.file)
    if (matching >= 0) addSuspects(near + matching + 1, at)
  }
  stack.pop()
}
