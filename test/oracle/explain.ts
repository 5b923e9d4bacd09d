import { isNewer } from '../../lib/host/keepalived-conf/version.ts'
import type { Discrepancy } from './compare.ts'
import { type Difference, differences } from './differences.ts'

/** True if the reason of a known difference is the reason of this one. */
export function explains(difference: Difference, { by, text, context }: Discrepancy): boolean {
  const { pattern, given } = difference
  return by === difference.by && pattern.test(text) && (given === undefined || given.test(context))
}

/** The discrepancies that no known difference explains, one a line. */
export function describeUnexplained(found: readonly Discrepancy[], version = '2.2.7'): string[] {
  const known = differences.filter(({ before }) => before === undefined || isNewer(before, version))
  return found
    .filter(each => !known.some(difference => explains(difference, each)))
    .map(({ caseName, by, text }) => `${caseName}: ${by} alone: ${text}`)
}
