/** How long an occurrence counts, and how it is identified. The quick scripts need that, so this file loads no schema. */

import { maxPastSeconds } from '@lvs/balancers/traffic'
import type { Occurrence, OccurrenceData } from './occurrences.ts'
import type { Replica } from './replication.ts'
import type { Snapshot } from './snapshot.ts'
import { clusterFiles } from './stored-files.ts'

const minuteMs: number = 60_000

/**
 * True if an occurrence still counts. `first` and `last` are the times of the runs that have seen it, and `after` is that of the
 * run after its end: undefined while it lasts. `minKeptMs` only extends the kinds of the default case.
 */
export function isCurrent(
  { kind, first, last, after }: Occurrence,
  now: number,
  minKeptMs: number = 0,
): boolean {
  const { lifetime, maxAhead } = clusterFiles.occurrences
  // An open alarm never expires, also not if the clock has moved.
  if (kind === 'alarm' && after === undefined) return true
  if (first > now + maxAhead || now - last > lifetime) return false
  switch (kind) {
    case 'outage':
    case 'planned':
    case 'alarm':
      // The hosts keep their history of requests for `maxPastSeconds`.
      return last <= now + maxAhead && now - last < maxPastSeconds * 1000
    case 'replica':
      // After a longer pause between two runs, the replica may have recovered and failed again.
      return after === undefined && now - last < 15 * minuteMs
    case 'problem':
      return after === undefined
    case 'source':
      return true
    default:
      return now - (after ?? now) < Math.max(60 * minuteMs, minKeptMs)
  }
}

/** Returns the seconds from a time to the end of a snapshot. */
export function measureSince(time: number, { ended }: Snapshot): number {
  return Math.max(0, Math.ceil((ended - time) / 1000))
}

/** True for the states of a replica whose duration the monitoring host tracks as an occurrence. */
export function isWaitingReplica({ state }: Replica): boolean {
  return state === 'interrupted' || state === 'starting'
}

export function identifyOccurrence({
  kind,
  subject,
  pool,
  isOfPage,
  host,
  observer,
}: OccurrenceData): string {
  return `${kind} ${subject} ${pool} ${isOfPage} ${host} ${observer}`
}

export function identifyReplica({ service, name, state }: Replica): string {
  return `${service} ${name} ${state}`
}
