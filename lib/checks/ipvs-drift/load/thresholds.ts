import { alerts, type Range } from '@lvs/plugin'
import type { DriftOptions } from '../options.ts'

/** The prefix of a pair of threshold options, such as `up` for --up-warning and --up-critical. */
export type LoadThresholdKind = 'up' | 'connections' | 'server-connections'

export interface LoadThresholds {
  readonly warning: Range | undefined
  readonly critical: Range | undefined
}

/** Returns a pair of thresholds, or undefined if neither option is given. */
export function loadThresholdsOf(kind: LoadThresholdKind, options: DriftOptions): LoadThresholds | undefined {
  const [warning, critical] = [options[`${kind}-warning`], options[`${kind}-critical`]]
  return (warning ?? critical) === undefined ? undefined : { warning, critical }
}

export function listConnectionRanges(options: DriftOptions): Range[] {
  return (['connections', 'server-connections'] as const)
    .flatMap(kind => [options[`${kind}-warning`], options[`${kind}-critical`]])
    .filter(range => range !== undefined)
}

/** True if a server without any connection would alarm. */
export function hasLowerLimit(options: DriftOptions): boolean {
  return listConnectionRanges(options).some(range => alerts(range, 0))
}

/** Removes the lower thresholds, for a server that should get no clients. */
export function removeLowerLimits({ warning, critical }: LoadThresholds): LoadThresholds {
  const keepUpper = (range: Range | undefined): Range | undefined => {
    if (range === undefined || !alerts(range, 0)) return range
    return range.inside || range.end === Infinity ? undefined : { ...range, start: 0 }
  }
  return { warning: keepUpper(warning), critical: keepUpper(critical) }
}
