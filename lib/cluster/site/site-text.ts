import { type Document, visit } from 'yaml'
import { fix } from '../../core/action.ts'
import { hasTypographicQuotes, oddSpaces, undecodable } from '../../core/saved-text.ts'
import type { Mistake } from './site-shape.ts'
import { Unquoted } from './site-typing.ts'

const quotedOrSpaces = new RegExp(`"[^"\\n]*"|'[^'\\n]*'|[ ${oddSpaces}]+`, 'g')

/** Replaces no-break spaces that indent or separate. Those within a text may be meant: a page can contain them. */
export function replaceOddSpaces(yaml: string): string {
  if (!new RegExp(`[${oddSpaces}]`).test(yaml)) return yaml
  return yaml.replace(quotedOrSpaces, (found: string, at: number) => {
    const [before, after] = [yaml[at - 1] ?? '\n', yaml[at + found.length] ?? '\n']
    const separates: boolean = '\n:,-[{'.includes(before) || '\n#]}'.includes(after)
    return separates && !/^["']/.test(found) ? ' '.repeat(found.length) : found
  })
}

/** A mistake with its position in the text. */
export type Placed = Mistake & { readonly at: number }

/** The values that are valid YAML, but probably not what their author meant. */
export function findMistyped(document: Document): Placed[] {
  const found: Placed[] = document.warnings
    .filter(({ code }) => code === 'TAG_RESOLVE_FAILED')
    .map(({ pos: [at] }) => ({
      at,
      problem: 'YAML drops a word that begins with !',
      hint: [fix('Write the value in quotes')],
    }))
  visit(document, {
    Scalar(_, { source = '', type, range }) {
      const mistake: Mistake | undefined = explainCharacters(source, type === 'PLAIN')
      if (mistake !== undefined) found.push({ ...mistake, at: range?.[0] ?? 0 })
    },
  })
  return found
}

function explainCharacters(text: string, isUnquoted: boolean): Mistake | undefined {
  if (text.includes(undecodable))
    return { problem: 'this text is not UTF-8', hint: [fix('Save the file as UTF-8')] }
  if (isUnquoted && hasTypographicQuotes(text))
    return {
      problem: 'this text has typographic quotes',
      hint: [fix('Replace them with ". If they belong to the text, write " around it')],
    }
  return undefined
}

/** YAML would turn the name `01` into 1, and the text `1.10` into 1.1. */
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
