import { type Gap, type State, worst } from '@lvs/plugin'
import { joinWords } from '@lvs/plugin/text'
import { listAssumptions, listUnseen, type Prediction, stateOf } from '#predict/prediction.ts'
import { makeGap } from '#predict/sentences.ts'
import type { WhatIfResult } from '#run/what-if.ts'
import type { TextStyle } from '../../status/output/text.ts'

export interface WhatIfStyle extends TextStyle {
  /** True if the prediction covers every single failure, which is shown as a table. */
  readonly isTable: boolean
}

export const verdicts: Readonly<Record<State, string>> = {
  OK: 'safe',
  WARNING: 'degraded',
  CRITICAL: 'not safe',
  UNKNOWN: 'cannot tell',
}

export function findVerdict(predictions: readonly Prediction[]): State {
  return worst(predictions.map(stateOf))
}

/** Returns what the predictions do not cover or take on trust; undefined if there is nothing. */
export function describeLimit({
  cluster: { isFilesOnly, services },
  predictions,
}: WhatIfResult): string | undefined {
  if (services.length === 0) return 'covers only the VIPs: no service is known'
  if (isFilesOnly) return 'covers only the VIPs and the files: no host was asked'
  const claims: string[] = listAssumptions(predictions).map(({ claim }) => claim)
  return claims.length === 0 ? undefined : `assumes that ${joinWords(claims, 2)}`
}

/** Lists all that the predictions have not seen, their assumptions first. */
export function listAllGaps(predictions: readonly Prediction[]): Gap[] {
  const assumed: Gap[] = listAssumptions(predictions).map(({ claim, detail, test }) =>
    makeGap(`whether ${claim}`, `the prediction assumes that ${detail}`, test),
  )
  return [...assumed, ...listUnseen(predictions)]
}
