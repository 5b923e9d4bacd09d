import { fix } from '#core/action.ts'
import { type Failure, failure } from './outcome.ts'
import type { Probes } from './probes.ts'

export type Noting = Pick<Probes, 'noteGap'>

/**
 * Notes that a reader has not read or understood its source. The result of the check shows that, even if the caller
 * continues without this source (ADR 0019).
 * @param subject what was not checked: `traffic control`
 */
export function noteGap(subject: string, problem: Failure, probes: Noting): Failure {
  probes.noteGap?.({ subject, reason: problem.text, actions: problem.hint ?? [] })
  return problem
}

/** The same for something that the check must watch for a few seconds. */
export function noteHaste(subject: string, probes: Noting): void {
  noteGap(subject, failure('timeout', 'no time was left for a second look', [fix('Use a larger -t')]), probes)
}
