import { type State, worst } from '@lvs/plugin'
import type { Cluster } from '#model/cluster.ts'
import { type Prediction, stateOf } from '#predict/prediction.ts'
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

/** Returns why a prediction does not cover the whole path of the clients; undefined if it does. */
export function describeLimit({ isFilesOnly, services }: Cluster): string | undefined {
  if (services.length === 0) return 'covers only the VIPs: no service is known'
  return isFilesOnly ? 'covers only the VIPs and the files: no host was asked' : undefined
}
