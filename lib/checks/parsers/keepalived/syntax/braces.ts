import { count, quote } from '@lvs/plugin/text'
import { type Action, fix, inspect } from '#core/action.ts'
import type { Mark } from '#core/mark.ts'
import { getOwn } from '#core/own-value.ts'
import type { Diagnostic } from '../diagnostic.ts'
import type { KeywordBlocks, RootKeywords } from '../keyword.ts'
import { type Mistake, titleOf, titleOfStatement } from './cause.ts'
import { collectStrangers, extraBrace } from './misplaced-keywords.ts'
import type { Reading } from './reading.ts'
import { markOf, type TextLine } from './text-line.ts'
import { findUnclosed, type Suspect } from './unclosed-blocks.ts'

export function findUnopenedBlocks({ braces }: Reading): Mistake[] {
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
export function describeOddBrace(kind: 'unexpected' | 'extra', mark: Mark): Diagnostic {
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
  mark: Mark,
  before: TextLine | undefined,
  places: KeywordBlocks,
): Mistake {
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
 * Reports blocks without a closing brace, but only if a process suffers from it. The process is still inside
 * the block at the end, loses another block, or finds keywords of another block. Bad indentation alone is not a
 * mistake.
 */
export function findUnclosedBlocks(
  lines: readonly TextLine[],
  readings: readonly Reading[],
  root: RootKeywords,
): Mistake[] {
  const unclosed = Math.max(0, ...readings.map(each => each.unclosed))
  const lost = findLost(lines, readings, root)
  const strangers = collectStrangers(readings).filter(each => each.opens)
  if (unclosed === 0 && lost.length === 0 && strangers.length === 0) return []
  const harm = [...lost, ...strangers.map(each => each.at)]
  const harmful = findUnclosed(lines, root).filter(({ seen }) => unclosed > 0 || harm.some(at => at >= seen))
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

function describeOpenEnd(lines: readonly TextLine[], unclosed: number): Mistake {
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
function findLost(lines: readonly TextLine[], readings: readonly Reading[], root: RootKeywords): number[] {
  return lines.flatMap((line, at) => {
    if (lines[at + 1]?.text !== '{') return []
    const word = /^[^ \t"]+/.exec(line.text)?.[0] ?? ''
    const keyword = getOwn(root, word)
    if (keyword === undefined || keyword.shape === undefined) return []
    // `track_file {` without a name is a part of an instance, which other processes rightly skip.
    if (line.text === word && Object.values(root).some(({ children = {} }) => Object.hasOwn(children, word)))
      return []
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
  { title }: Suspect,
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
  suspect: Suspect,
  lines: readonly TextLine[],
  lost: readonly number[],
): Mistake {
  const seen = lines[suspect.seen]
  const first = lost[0] ?? (seen === undefined || seen.text === '}' ? undefined : suspect.seen)
  const swallowed = first === undefined ? undefined : lines[first]
  const more = lost.length > 1 ? ` and ${count(lost.length - 1, 'more block')}` : ''
  const fate = lost.length > 0 ? ', which keepalived never sees' : ''
  const effect =
    swallowed !== undefined
      ? `it swallows ${titleOf(swallowed.text)} on line ${swallowed.line}${more}${fate}`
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
