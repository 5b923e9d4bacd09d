/**
 * Limits the memory that the expansion of keepalived.conf may use.
 * Sequences, definitions and includes multiply: a few bytes can stand for gigabytes.
 */

import { listFiles, type Sources } from '../sources.ts'
import type { TextLine } from './text-line.ts'

/** What the budget roughly allows, in generated lines and in real servers. The message about a used-up budget names them. */
export const configLimits = { generated: 30_000, realServers: 40_000 } as const

/**
 * Returns the budget for expanding these files, roughly in bytes of memory.
 * That is 50 MB plus 100 times their size, and at most 200 MB.
 * It is enough for `configLimits` if a generated line has five words and 30 characters.
 */
export function budgetFor(sources: Sources): number {
  const sizes = new Map(listFiles(sources).map(({ identity, text }) => [identity, text.length]))
  return Math.min(
    200e6,
    sizes.values().reduce((sum, size) => sum + 100 * size, 50e6),
  )
}

/** Returns the cost of scanning or copying a text. */
export function costOfReading(text: string): number {
  return 40 + text.length
}

/** Returns the cost of storing a line as a statement, with its words and their marks. */
export function costOfKeeping({ text, columns }: TextLine): number {
  const gaps = text.match(/\s+|"/g)?.length ?? 0
  // A long list of columns leaves shorter copies behind while it grows.
  const ofColumns = typeof columns === 'number' ? 0 : Math.max(12 * text.length, 22 * text.length - 320)
  return 400 + 150 * gaps + ofColumns
}
