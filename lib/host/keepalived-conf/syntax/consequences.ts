/** Folds the diagnostics that follow from a missing closing brace into the diagnostic of that brace. */

import type { LineMark } from '#data/mark.ts'
import type { Diagnostic } from '../diagnostic.ts'
import type { ParsedSyntax } from '../parse.ts'
import type { Note } from '../report.ts'
import type { ParserRule } from '../rules.ts'
import { mapFiles, type SourceFile, type Sources } from '../sources.ts'

/** The lines that a missing brace moves into another block. */
interface DisplacedRegion {
  readonly cause: Diagnostic
  readonly file: string
  readonly first: number
  readonly last: number
}

/**
 * Rules that report something missing: a block with a certain name, or a part of a block. A missing brace may
 * have swallowed it.
 */
const missingRules: ReadonlySet<ParserRule> = new Set([
  'dropped-checker',
  'script-unused',
  'sync-daemon-instance',
  'sync-group-single',
  'sync-member-unknown',
  'track-unknown',
  'unknown-group',
])

const ignoredLines: readonly ParserRule[] = ['unknown-keyword', 'no-effect', 'foreign-comment']

/**
 * Attaches the consequences of a missing brace to its diagnostic. keepalived does read the displaced lines in
 * the wrong block, so the consequences are real. But the user has only one mistake to fix.
 * @param all the diagnostics of the parser and of the model
 * @param repaired those that disappear with the brace
 */
export function foldConsequences(
  parsed: ParsedSyntax,
  all: readonly Diagnostic[],
  repaired: ReadonlySet<Diagnostic>,
): readonly Diagnostic[] {
  const regions = parsed.diagnostics.flatMap(cause => toRegion(cause, parsed))
  const ofParser = new Set(parsed.diagnostics)
  if (regions.length === 0) return all
  const folded = new Map<Diagnostic, Note[]>(regions.map(({ cause }) => [cause, []]))
  const kept = all.filter(diagnostic => {
    const { mark, text, rule } = diagnostic
    // explainStructure() has already attached the consequences of braces and unknown blocks.
    const isFinal = ofParser.has(diagnostic) && !ignoredLines.includes(rule)
    if (mark === undefined || (isFinal && !repaired.has(diagnostic))) return true
    const isAnywhere = missingRules.has(rule) || repaired.has(diagnostic)
    const region = isAnywhere ? regions[0] : regions.find(region => isIn(mark, region))
    if (region === undefined) return true
    folded.get(region.cause)?.push({ mark, text })
    return false
  })
  return kept.map(cause => {
    const notes = folded.get(cause) ?? []
    return notes.length === 0 ? cause : { ...cause, related: [...(cause.related ?? []), ...notes] }
  })
}

function isIn({ file, line }: LineMark, region: DisplacedRegion): boolean {
  return file === region.file && line >= region.first && line <= region.last
}

/** Returns the lines of the top-level blocks around the place where the brace is missing. */
function toRegion(cause: Diagnostic, { trees }: ParsedSyntax): DisplacedRegion[] {
  // Only the diagnostic of a missing brace has `from`: the line before which the brace belongs.
  const { from } = cause
  if (from === undefined) return []
  const { file } = from
  let [first, last] = [from.line, 0]
  for (const { words, block } of Object.values(trees).flatMap(tree => tree.statements)) {
    const begin = words[0].mark
    const end = block?.close?.line ?? Infinity
    if (begin.file !== file || begin.line > from.line || end < from.line) continue
    first = Math.min(first, begin.line)
    last = Math.max(last, end)
  }
  return [{ cause, file, first, last: last === 0 ? Infinity : last }]
}

/**
 * Finds the diagnostics that disappear if the user adds the missing braces where their hints say.
 * @param diagnose returns all diagnostics of a configuration
 */
export function findRepaired(
  sources: Sources,
  diagnostics: readonly Diagnostic[],
  diagnose: (sources: Sources) => readonly Diagnostic[],
): ReadonlySet<Diagnostic> {
  const places = diagnostics.flatMap(({ from }) => from ?? [])
  // With several missing braces, the place of each one is less certain.
  const [place] = places
  if (place === undefined || places.length > 1) return new Set()
  const addBrace = (file: SourceFile) =>
    file.path === place.file
      ? {
          ...file,
          text: file.text
            .split('\n')
            .toSpliced(place.line - 1, 0, '}')
            .join('\n'),
        }
      : file
  const remaining = diagnose(mapFiles(sources, addBrace))
  if (remaining.some(isMissingBrace)) return new Set()
  const keyOf = ({ rule, mark }: Diagnostic, addedLines: number) => {
    const isMoved = mark?.file === place.file && mark.line >= place.line
    return `${rule} ${mark?.file}:${isMoved ? mark.line + addedLines : mark?.line}`
  }
  const keys = new Set(remaining.map(diagnostic => keyOf(diagnostic, 0)))
  return new Set(
    diagnostics.filter(diagnostic => !isMissingBrace(diagnostic) && !keys.has(keyOf(diagnostic, 1))),
  )
}

function isMissingBrace({ rule }: Diagnostic): boolean {
  return rule === 'missing-brace'
}
