/** Applies the keyword tables to the parsed lines of keepalived.conf, and reports deprecated, repeated and ignored settings. */

import { quote } from '@lvs/plugin/text'
import { getOwn } from '#data/own-property.ts'
import type { BlockDraft, Keyword, Keywords, Value } from './keyword.ts'
import { noteFirst, valueMark } from './report.ts'
import type { ParserRule } from './rules.ts'
import { type Statement, textOf, type Word } from './tree.ts'
import { inBlock, refuseLine } from './value.ts'

/** Reads the lines of a block in order. The row of each keyword stores its value in `draft`, which collects the settings. */
export function readLines<Draft extends BlockDraft>(
  statements: readonly Statement[],
  keywords: Keywords<Draft>,
  draft: Draft,
): void {
  for (const statement of statements) {
    const { keyword, block } = statement
    const row = getOwn(keywords, keyword)
    // If keepalived drops a block at a certain line, the lines before it still count.
    if (draft.dropped) return
    if (row?.value === undefined || (block?.kind === 'skipped' && block.statements.length === 0)) continue
    readLine(statement, row, row.value, draft, keywords)
  }
}

/** Runs at the closing brace of a block. Returns false if keepalived drops the result of the block. */
type Close<Inner, Outer> =
  | ((inner: Inner, outer: Outer, statement: Statement) => void)
  | ((inner: Inner, outer: Outer, statement: Statement) => boolean)

/**
 * Returns the columns of a keyword row for a block of keywords.
 * `open` creates the draft of the block from the draft of the enclosing block, or returns undefined to skip the block.
 */
export function block<Outer extends BlockDraft, Inner extends BlockDraft>(
  children: Keywords<Inner>,
  open: (outer: Outer, statement: Statement) => Inner | undefined,
  close?: Close<Inner, Outer>,
): Pick<Keyword<Outer>, 'shape' | 'children' | 'value'> {
  const take = (outer: Outer, statement: Statement) => {
    const inner = open(outer, statement)
    if (inner === undefined) return false
    readLines(statement.block?.statements ?? [], children, inner)
    return close?.(inner, outer, statement) !== false
  }
  return { shape: 'block', children, value: { take } }
}

function readLine<Draft extends BlockDraft>(
  statement: Statement,
  row: Keyword<Draft>,
  value: Value<Draft>,
  draft: Draft,
  keywords: Keywords<Draft>,
): void {
  const { keyword, words } = statement
  const { report, taken } = draft
  // `rules` has the rule ids that this part of the file uses. Without `silent`, extra words and replaced values pass.
  const { rules } = report
  if (row.deprecated !== undefined)
    report(rules.deprecated, words[0].mark, `${keyword} is deprecated${inBlock(draft)}`, row.deprecated)
  if (words.length === 1 && row.missing !== undefined && row.shape === undefined) {
    // If keepalived exits, the parser has already reported it.
    if (row.missing === 'ignored') refuseLine(draft, words[0].mark, `${keyword} has no value`)
    return
  }
  const key = row.as ?? keyword
  const before = taken.get(key)
  if (row.repeated === 'first' && before !== undefined) {
    const text = `${keyword} is set again: keepalived ignores this line${inBlock(draft)}`
    const first = noteFirst(valueMark(before))
    const rule = isSame(before, statement) ? 'no-effect' : rules.again
    report(rule, valueMark(statement), text, 'Remove one of the two lines', first)
    return
  }
  if (value.take(draft, statement, row) === false) return
  // A Map keeps the first position of a key, but `taken` must have the order of the lines that count.
  taken.delete(key)
  taken.set(key, statement)
  if (rules.silent === undefined) return
  // A block without `missing` needs no name, so keepalived ignores all words after its keyword.
  const isNameless = row.shape === 'block' && row.missing === undefined
  const isKeyword = ({ text }: Word) => [keywords, row.children ?? {}].some(each => Object.hasOwn(each, text))
  const count = isNameless ? 0 : (value.words ?? words.length)
  reportExtra(statement, count, draft, rules.silent.extra, isKeyword)
  if (before !== undefined && row.repeated === undefined && row.shape === undefined)
    reportReplaced(before, statement, draft, rules.silent.replaced)
}

/** True for two lines with the same words. A block may contain different lines. */
function isSame(one: Statement, other: Statement): boolean {
  return one.block === undefined && other.block === undefined && valuesOf(one) === valuesOf(other)
}

function valuesOf({ words }: Statement): string {
  return textOf(words.slice(1))
}

/**
 * Reports extra words after the value: keepalived ignores them without a message.
 * `rule` is used for words that were meant to change something.
 */
function reportExtra(
  { keyword, words }: Statement,
  count: number,
  draft: BlockDraft,
  rule: ParserRule,
  isKeyword: (word: Word) => boolean,
): void {
  if (words.length <= count + 1) return
  const extra = words.slice(count + 1)
  const [first] = extra
  // Such a word starts a block on the line of another keyword. The parser has already reported the effect of its brace.
  if (first === undefined || /^(?:[A-Z]+_(?:CHECK|GET)|real_server|url|host)$/.test(first.text)) return
  const isOff = count === 0 && /^(?:false|off|no|0)$/.test(first.text)
  const text = quote(textOf(extra))
  draft.report(
    isOff || extra.some(isKeyword) ? rule : 'unused-words',
    first.mark,
    `keepalived ignores ${text} after ${keyword}${isOff ? ' and switches it on' : ''}${inBlock(draft)}`,
    isOff ? 'Remove the line to switch it off' : 'Remove the words, or put them on a line of their own',
  )
}

/** Reports a setting that replaces an earlier value: keepalived uses the last one without a message. */
function reportReplaced(before: Statement, statement: Statement, draft: BlockDraft, rule: ParserRule): void {
  const [first, last] = [valuesOf(before), valuesOf(statement)]
  if (first === last) return
  const text = `${statement.keyword} is set twice: keepalived uses ${quote(last)}, not ${quote(first)}${inBlock(draft)}`
  const note = noteFirst(before.words[0].mark)
  draft.report(rule, statement.words[0].mark, text, 'Remove one of the two lines', note)
}
