/** Handles how people type the values of a site file: units, unquoted texts, and characters pasted from elsewhere. */

import { fix } from '@lvs/host/findings'
import {
  findLookalikes,
  hasTypographicQuotes,
  type Lookalike,
  listPastedLines,
  toAscii,
  undecodable,
  writeFix,
} from '@lvs/plugin/text'
import { type Document, visit } from 'yaml'
import type { SiteMistake } from './site-shape.ts'

/** An unquoted value that YAML reads as a number or as a truth value. Only its place shows whether it is a text. */
export class Unquoted {
  readonly text: string
  readonly value: unknown

  constructor(text: string, value: unknown) {
    this.text = text
    this.value = value
  }
}

/** Returns a value as it was typed, or undefined for a list, for settings, and for no value. */
export function typedText(value: unknown): string | undefined {
  if (value instanceof Unquoted) return value.text
  return typeof value === 'string' ? value : undefined
}

/** Matches `30s`, `1.5 min`, `1h30m`. `M` is missing, because it may mean a month. */
export const timeWithUnits =
  /^(?:\d{1,9}(?:\.\d{1,9})? ?(?:ms|s|secs?|seconds?|m|mins?|minutes?|h|hours?|d|days?) ?){1,4}$/

const units: Readonly<Record<string, number>> = { s: 1_000, m: 60_000, h: 3_600_000, d: 86_400_000 }

export function readSeconds(text: string): number | undefined {
  if (!timeWithUnits.test(text)) return undefined
  const parts = text.matchAll(/([\d.]+) ?(ms|[a-z])/g)
  const total = parts.reduce((sum, [, amount, unit = '']) => sum + Number(amount) * (units[unit] ?? 1), 0)
  return Math.round(total) / 1_000
}

/** Matches `5%` and `0.5 %`. */
export const percentWithUnit: RegExp = /^\d{1,9}(?:\.\d{1,9})? ?%$/

const quotedOrSpaces = /"[^"\n]*"|'[^'\n]*'|\p{Zs}+/gu

/** Replaces no-break spaces that indent or separate. Those within a text may be meant: a page can contain them. */
export function replaceOddSpaces(yaml: string): string {
  if (toAscii(yaml, 'space') === yaml) return yaml
  return yaml.replace(quotedOrSpaces, (found: string, at: number) => {
    const [before, after] = [yaml[at - 1] ?? '\n', yaml[at + found.length] ?? '\n']
    const separates: boolean = '\n:,-[{'.includes(before) || '\n#]}'.includes(after)
    return separates && !/^["']/.test(found) ? ' '.repeat(found.length) : found
  })
}

export type PlacedMistake = SiteMistake & { readonly at: number }

/** The values that are valid YAML, but probably not what their author meant. */
export function findMistyped(document: Document): PlacedMistake[] {
  const found: PlacedMistake[] = document.warnings
    .filter(({ code }) => code === 'TAG_RESOLVE_FAILED')
    .map(({ pos: [at] }) => ({
      at,
      problem: 'YAML drops a word that begins with !',
      hint: [fix('Write the value in quotes')],
    }))
  visit(document, {
    Scalar(place, { source = '', type, range }) {
      const mistake: SiteMistake | undefined = explainCharacters(
        source,
        type === 'PLAIN',
        typeof place === 'number',
      )
      if (mistake !== undefined) found.push({ ...mistake, at: range?.[0] ?? 0 })
    },
  })
  return found
}

function explainCharacters(text: string, isUnquoted: boolean, isItem: boolean): SiteMistake | undefined {
  if (text.includes(undecodable))
    return { problem: 'this text is not UTF-8', hint: [fix('Save the file as UTF-8')] }
  if (isUnquoted && hasTypographicQuotes(text))
    return {
      problem: 'this text has typographic quotes',
      hint: [fix('Replace them with ". If they belong to the text, write " around it')],
    }
  // YAML reads `[a，b]` as one item.
  const pasted: Lookalike | undefined = findLookalikes(text).find(
    ({ character, ascii, isInText }) =>
      character === '\u200b' || (isUnquoted && isItem && ascii === ',' && !isInText),
  )
  return pasted && explainPasted(pasted)
}

function explainPasted(pasted: Lookalike, needsSpace?: boolean): SiteMistake {
  return {
    problem: `this line contains ${pasted.name}`,
    hint: [fix(`${writeFix(pasted)}${needsSpace ? ' and a space' : ''}`)],
  }
}

/** Finds the first lookalike character of each line. It only counts if the line has a mistake, because it may belong to a text. */
export function findPasted(yaml: string, lineStarts: readonly number[]): PlacedMistake[] {
  return listPastedLines(yaml).map(pasted => ({
    // The colon of a key needs a space after it.
    ...explainPasted(
      pasted,
      pasted.ascii === ':' && /(?:^|[ {,])[a-z-]+:\S$/.test(pasted.corrected.slice(0, pasted.index + 2)),
    ),
    at: (lineStarts[pasted.line - 1] ?? 0) + pasted.index,
  }))
}

/** Preserves how unquoted values were typed. YAML would turn the name `01` into 1, and the text `1.10` into 1.1. */
export function keepSpelling(document: Document): void {
  visit(document, {
    Scalar(place, node) {
      const { value, source } = node
      if (source === undefined || value === null || typeof value === 'string' || typeof value === 'symbol')
        return
      node.value = place === 'key' ? source : new Unquoted(source, value)
    },
  })
}
