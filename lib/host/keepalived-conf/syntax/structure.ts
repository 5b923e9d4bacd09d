import { fix } from '#findings/action.ts'
import type { Diagnostic } from '../diagnostic.ts'
import { indexKeywords, type KeywordBlocks, type RootKeywords } from '../keyword.ts'
import { identifyDiagnostic, keepFirst, mergeDiagnostics } from '../merge.ts'
import { type Statement, textOf } from '../tree.ts'
import { describeOddBrace, describeStrayBrace, findUnclosedBlocks, findUnopenedBlocks } from './braces.ts'
import { addNote, toDiagnostic } from './cause.ts'
import {
  collectUnknownKeywords,
  describeRedundantLine,
  describeUnknownBlock,
  describeUnknownKeyword,
  isDisplaced,
} from './misplaced-keywords.ts'
import type { ProcessParseResult, UnknownKeywordLine } from './read-as-process.ts'
import type { TextLine } from './text-line.ts'

/**
 * Reports problems of braces and keywords, each once. keepalived logs a line for every consequence of a missing
 * brace, and each of its processes repeats it. Here the cause is one diagnostic, with its consequences
 * attached. `readings` has the result of each process, and `at` is the index of a line.
 */
export function explainStructure(
  lines: readonly TextLine[],
  readings: readonly ProcessParseResult[],
  root: RootKeywords,
): Diagnostic[] {
  const strangers = collectUnknownKeywords(readings)
  const opened = new Set(strangers.filter(unknown => unknown.opens).map(unknown => unknown.at + 1))
  const odd = readings.flatMap(reading => reading.braces)
  // Only mistakes need the index, and it takes long to build.
  const places = indexKeywords(strangers.length + odd.length > 0 ? root : {})
  const stray = odd.filter(({ kind, at }) => kind === 'unexpected' && !opened.has(at))
  const braces = [
    ...readings.flatMap(findUnopenedBlocks),
    ...findUnclosedBlocks(lines, readings, root),
    ...stray.map(({ at, mark }) => describeStrayBrace(at, mark, lines[at - 1], places)),
  ]
  // If a known block is in the wrong place after an earlier mistake, that mistake has displaced it. So the
  // block is not a cause.
  const unknownBlocks = strangers.filter(unknown => unknown.opens && !isDisplaced(unknown, places))
  const first = Math.min(...[...braces, ...unknownBlocks].map(each => each.at))
  const isCause = (line: UnknownKeywordLine) => line.opens && !(line.at > first && isDisplaced(line, places))
  const found = [
    ...braces,
    ...strangers.filter(isCause).map(unknown => describeUnknownBlock(unknown, places)),
  ]
  found.sort((a, b) => a.at - b.at)
  const causes = keepFirst(found, ({ diagnostic }) => identifyDiagnostic(diagnostic))
  const loose: Diagnostic[] = []
  const attach = (at: number, diagnostic: Diagnostic) => {
    const cause = causes.findLast(cause => cause.at <= at)
    if (cause === undefined) loose.push(diagnostic)
    else addNote(cause, diagnostic)
  }
  for (const unknown of strangers) {
    if (isCause(unknown)) continue
    const diagnostic: Diagnostic =
      causes.length === 0 && isRedundant(unknown, places, readings)
        ? describeRedundantLine(unknown)
        : describeUnknownKeyword(unknown, places)
    if (isDisplaced(unknown, places)) attach(unknown.at, diagnostic)
    else loose.push(diagnostic)
  }
  for (const { kind, mark, at } of odd) {
    if (kind === 'extra' || (kind === 'unexpected' && opened.has(at)))
      attach(at, describeOddBrace(kind, mark))
  }
  // If nothing else is wrong, an extra closing brace has displaced no line.
  const isIntact: boolean =
    causes.length === 0 &&
    readings.every(({ remarks }) => remarks.length === 0) &&
    loose.every(({ rule }) => rule !== 'unknown-keyword')
  const others = mergeDiagnostics(loose)
  return [...causes.map(toDiagnostic), ...(isIntact ? others.map(downgradeExtraBrace) : others)]
}

/**
 * Downgrades an extra closing brace to `no-effect`. A brace that ends a block too early displaces the following lines.
 * If no line is displaced, the brace is only superfluous.
 */
function downgradeExtraBrace(diagnostic: Diagnostic): Diagnostic {
  if (diagnostic.rule !== 'extra-brace') return diagnostic
  const text = 'this closing brace ends no block: keepalived ignores it'
  return { rule: 'no-effect', text, mark: diagnostic.mark, hint: [fix('Remove it')] }
}

/**
 * True if a line is in the wrong block, but each block that it may be meant for has the same line. These are the blocks
 * that know its keyword, within the nearest enclosing block that has any.
 */
function isRedundant(
  unknown: UnknownKeywordLine,
  places: KeywordBlocks,
  readings: readonly ProcessParseResult[],
): boolean {
  const homes: readonly string[] = places.get(unknown.word.text) ?? []
  if (homes.length === 0) return false
  const listHomes = (statements: readonly Statement[]): Statement[] =>
    statements.flatMap(statement =>
      homes.includes(statement.keyword) ? [statement] : listHomes(statement.block?.statements ?? []),
    )
  const scopes = [
    ...unknown.path.toReversed().map(each => [each]),
    readings.flatMap(reading => reading.statements),
  ]
  const meant: Statement[] | undefined = scopes
    .values()
    .map(listHomes)
    .find(({ length }) => length > 0)
  const line: string = textOf(unknown.words)
  const hasLine = ({ block }: Statement): boolean =>
    block?.statements.some(({ words }) => textOf(words) === line) === true
  return meant?.every(hasLine) === true
}
