/**
 * Reports about data sources, such as logs and statistics. An agent reports each source that it reads in every run.
 * Otherwise a log that it cannot read would look like a quiet night.
 */

import { groupAlike } from '@lvs/host/data'
import { type Action, inspect } from '@lvs/host/findings'
import type { Failure } from '@lvs/host/probes'
import { shorten } from '@lvs/plugin/text'

/** Whether a host could read one source. An idle source is readable. */
export interface SourceReport {
  /** An id that later runs look for, so it never changes: `the statistics of HAProxy`. */
  readonly name: string
  readonly isReadable: boolean
  /** Why it is not readable, or why a readable source lacks the last seconds. */
  readonly reason?: string | undefined
  /** The remedy, to run on its host. */
  readonly actions?: readonly Action[] | undefined
  /** True if the problem may hide failed requests, so an OK result must name it. */
  readonly hidesRequests?: true | undefined
  /** True if the source is readable, but lacks some websites. */
  readonly isPartial?: true | undefined
  /** True if only a run with many requests can see this failure. */
  readonly needsRequests?: true | undefined
}

/** Records the report about one source, such as a log. */
export type NoteSource = (report: SourceReport) => void

/** The maximum number of sources of traffic that one agent reports. */
export const maxSources: number = 100

/** Builds the report for a source. `problem` is undefined if the source is readable. */
export function reportSource(name: string, problem?: Failure): SourceReport {
  if (problem === undefined) return { name, isReadable: true }
  const actions: readonly Action[] = problem.hint ?? [
    inspect('See what the agent needs', 'lvs-checks docs traffic'),
  ]
  return { name, isReadable: false, reason: shorten(problem.text, 500), actions }
}

/** Selects the reports that fit into a response. Those with a problem come first. */
export function limitSources(all: readonly SourceReport[]): SourceReport[] | undefined {
  const { bad = [], good = [] } = Object.groupBy(all, ({ reason }) => (reason === undefined ? 'good' : 'bad'))
  const byName = groupAlike([...bad, ...good], ({ name }) => name)
  return all.length === 0 ? undefined : byName.map(([first]) => first).slice(0, maxSources)
}
