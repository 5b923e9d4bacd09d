import { type Prediction, stateOf } from '../../../cluster/predict/prediction.ts'
import { type State, worst } from '../../../core/state.ts'

export interface Style {
  readonly colour: boolean
  readonly isVerbose: boolean
  /** The question is about every single failure. */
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
