import type { Peer } from './case.ts'
import { httpDifferences } from './http-differences.ts'
import { pingDifferences } from './ping-differences.ts'
import { tcpDifferences } from './tcp-differences.ts'

/** Cases in which our check has another exit code than a peer, on purpose. */
export interface Difference {
  /** Why our result is better for the user, or why our check refuses the call. */
  readonly why: string
  readonly cases: readonly Row[]
}

/** The id of a case, the exit codes of the peers that differ, and ours. */
export type Row = readonly [id: string, theirs: Readonly<Partial<Record<Peer, number>>>, ours: number]

/** All differences. The test fails if one of them does not exist any more. */
export const differences: readonly Difference[] = [...httpDifferences, ...tcpDifferences, ...pingDifferences]
