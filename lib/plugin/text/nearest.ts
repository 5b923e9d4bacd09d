import { blameLookalike } from './lookalike.ts'
import { listSome } from './text.ts'

/**
 * Returns the candidate that a mistyped word probably means, or undefined if none is similar.
 * `typos` is the maximum number of wrong letters. A third of the word is never exceeded.
 */
export function nearest(word: string, candidates: readonly string[], typos = Infinity): string | undefined {
  const start = word.slice(0, 60)
  const limit = Math.max(1, Math.min(typos, Math.floor(start.length / 3)))
  let best: string | undefined
  let bestDistance = limit + 1
  for (const candidate of candidates) {
    const distance = editDistance(start, candidate, bestDistance)
    if (distance < bestDistance) [best, bestDistance] = [candidate, distance]
  }
  return best
}

/**
 * Names the one or two candidates that a wrong word may mean, or else a few of them.
 * `elsewhere` says where to find them, if they are many and none is similar.
 */
export function advise(word: string, names: readonly string[], elsewhere?: string): string {
  const pasted: string | undefined = blameLookalike(word)
  if (pasted !== undefined) return `it ${pasted}`
  const candidates = [...new Set(names)]
  const near = nearest(word, candidates)
  const meant = near === undefined ? related(word, candidates).slice(0, 2) : [near]
  if (meant.length > 0) return `did you mean ${meant.join(' or ')}?`
  return candidates.length > 6 && elsewhere !== undefined ? elsewhere : `use one of ${listSome(candidates)}`
}

/** The candidates that share the most parts with a word: `vrid` is in `pair-vrid`, `cert` begins `certificate-expires`. */
function related(word: string, candidates: readonly string[]): string[] {
  const parts = partsOf(word.slice(0, 60)).filter(part => part.length > 2)
  const isIn = (part: string, others: readonly string[]) =>
    others.some(other => other.startsWith(part)) || (part.length > 4 && nearest(part, others) !== undefined)
  const sharing = Map.groupBy(candidates, candidate => {
    const others = partsOf(candidate)
    return parts.filter(part => isIn(part, others)).length
  })
  const max = Math.max(...sharing.keys())
  return max > 0 ? (sharing.get(max) ?? []) : []
}

function partsOf(word: string): string[] {
  return word.toLowerCase().split(/[^a-z0-9]+/)
}

/** The number of letters to insert, remove, change or swap (optimal string alignment). The counting may stop at the limit. */
function editDistance(a: string, b: string, limit: number): number {
  if (Math.abs(a.length - b.length) >= limit) return limit
  let beforeLast: number[] = []
  let last = Array.from({ length: b.length + 1 }, (_, column) => column)
  for (let row = 1; row <= a.length; row++) {
    const current = [row]
    for (let column = 1; column <= b.length; column++) {
      const same = a[row - 1] === b[column - 1]
      let cost = Math.min(
        at(last, column) + 1,
        at(current, column - 1) + 1,
        at(last, column - 1) + (same ? 0 : 1),
      )
      const swapped = a[row - 1] === b[column - 2] && a[row - 2] === b[column - 1]
      if (swapped) cost = Math.min(cost, at(beforeLast, column - 2) + 1)
      current.push(cost)
    }
    if (Math.min(...current) >= limit) return limit
    ;[beforeLast, last] = [last, current]
  }
  return at(last, b.length)
}

function at(row: readonly number[], column: number): number {
  return row[column] ?? Infinity
}
