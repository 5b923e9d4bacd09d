/** Records gaps: things that a check could not check. */

import type { Gap } from '@lvs/plugin'
import { fix } from '#findings/action.ts'
import { type Failure, failure } from './outcome.ts'
import type { Probes } from './probes.ts'

/** What was not checked. Only gaps that code treats differently need a kind. */
type GapTopic = string | Pick<Gap, 'kind' | 'subject'>

/** The probe that records what a check could not check. */
export type GapRecorder = Pick<Probes, 'noteGap'>

/**
 * Records that a source could not be read or understood, and returns the failure.
 * The result of the check shows the gap, even if the caller continues without this source (ADR 0019).
 */
export function noteGap(topic: GapTopic, problem: Failure, probes: GapRecorder): Failure {
  const { kind, subject } = typeof topic === 'string' ? { kind: undefined, subject: topic } : topic
  probes.noteGap?.({ ...(kind && { kind }), subject, reason: problem.text, actions: problem.hint ?? [] })
  return problem
}

/** Records a gap for something that the check must watch for a few seconds, when no time is left for a second snapshot. */
export function noteTimeoutGap(topic: GapTopic, probes: GapRecorder): void {
  noteGap(topic, failure('timeout', 'no time was left to check again', [fix('Use a larger -t')]), probes)
}
