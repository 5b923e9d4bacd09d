import { stripVTControlCharacters } from 'node:util'
import { count } from '../../../core/text.ts'
import type { Style } from './verdict.ts'

/** Lines with aligned columns. A column that only has its heading is omitted, and so is a table without rows. */
export function alignColumns(heading: readonly string[], rows: readonly (readonly string[])[]): string[] {
  if (rows.length === 0) return []
  const measure = (cell = '') => stripVTControlCharacters(cell).length
  const used = [...heading.keys()].filter(at => rows.some(row => row[at]))
  const all = [heading, ...rows]
  const widths = used.map(at => all.reduce((most, row) => Math.max(most, measure(row[at])), 0))
  return all.map(row =>
    used
      .map((at, column) => (row[at] ?? '') + ' '.repeat((widths[column] ?? 0) - measure(row[at])))
      .join('   ')
      .trimEnd(),
  )
}

/** The first items, and a line about the rest. */
export function cutList<Item>(
  items: readonly Item[],
  most: number,
  noun: string,
  { isVerbose }: Style,
): { readonly shown: readonly Item[]; readonly rest: readonly string[] } {
  if (isVerbose || items.length <= most + 1) return { shown: items, rest: [] }
  return { shown: items.slice(0, most), rest: [`${count(items.length - most, `more ${noun}`)}: use -v`] }
}
