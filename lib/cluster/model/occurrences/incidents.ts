/**
 * Identifies problems across runs, and decides from their saved times whether a notification may wait. An occurrence has the
 * times of the run `before` it, of its `first` and `last` run, and of the run `after` it. `grace` is the seconds that a lost
 * server may be away without a notification. `hasNoStore`: nothing can be saved, so nothing may wait.
 */

import { checksum } from '@lvs/host/data'
import { sumBy } from 'es-toolkit/math'
import { hasTrait } from '#rules/rule-index.ts'
import type { Occurrence, OccurrenceData } from '#wire/occurrences.ts'
import { doClientsNotice, type Problem } from '../problem.ts'

interface OccurrenceHistory {
  readonly occurrences: readonly Occurrence[]
  readonly hasNoStore?: true | undefined
  readonly grace: number
  readonly ended: number
}

/**
 * The length of the window in which the outages of a server add up, in grace periods.
 * A server that fails repeatedly uses up its grace period within it.
 */
export const gracePeriods: number = 3

/** True for a problem that is only the trace of a past event in a log. `values.lasts` is set if it still applies. */
export function isTrace({ rule, values }: Problem): boolean {
  return hasTrait(rule, 'past event') && values.lasts === undefined
}

/**
 * Returns the real servers or backends that a problem shows to be out of service.
 * The fault belongs to them, whichever check notices it first.
 * `member` means that the balancer has removed a server, and `program` that its service does not respond.
 * The trait `absence` marks what is normal while a host shuts down or starts.
 */
export function listLostServers({ rule, host, place, shows, servers, values }: Problem): string[] {
  // `weightless` counts the real servers with weight 0.
  const isDrained: boolean = rule === 'weight-differs' && Number(values.weightless) > 0
  if (servers !== undefined && (isDrained || shows === 'member' || shows === 'program')) return [...servers]
  return place === 'real server' && hasTrait(rule, 'absence') ? [host] : []
}

/**
 * Returns the replicas that a problem shows to be paused.
 * They are lost for a failover, so they have the grace period of a lost server.
 */
export function listPausedReplicas({ host, servers, values }: Problem): string[] {
  if (!values.isPaused) return []
  return servers?.size ? [...servers] : [host]
}

/** Returns what to record for a problem: its lost servers, the absence of its director, or a fault of a director or a service. */
export function listIncidents(problem: Problem): OccurrenceData[] {
  const { rule, host, place, state } = problem
  const lost: string[] = [...listLostServers(problem), ...listPausedReplicas(problem)]
  if (lost.length > 0) return lost.map(subject => ({ kind: 'lost server', subject }))
  if (isTrace(problem) || state === 'UNKNOWN') return []
  if (place === 'director' && hasTrait(rule, 'absence')) return [{ kind: 'absence', subject: host }]
  return place === 'director' || place === 'service' ? [{ kind: 'fault', subject: `${host} ${rule}` }] : []
}

/**
 * Returns the key of a problem: its family, and a checksum of its subjects.
 * The family is `impact` for all problems that affect clients, and otherwise the rule.
 */
export function identifyProblem(problem: Problem): string {
  const { rule, host, about } = problem
  const subjects: string = `${rule} ${host} ${Object.values(about).flat().filter(Boolean).sort().slice(0, 20)}`
  return `${doClientsNotice(problem) ? 'impact' : rule} ${checksum(subjects).toString(16)}`
}

/** Returns the key of a failing page. It includes the HTTP status, because another status is another failure. */
export function identifyPage(problem: Problem): string {
  return `${identifyProblem(problem)} ${problem.values.status}`
}

export function findFamily({ subject }: OccurrenceData): string | undefined {
  return subject.split(' ', 1)[0]
}

/** True if a lost server is still within its grace period. False if it is unknown since when the server is lost. */
export function isInGrace(
  server: string,
  { occurrences, hasNoStore, grace, ended }: OccurrenceHistory,
): boolean {
  if (hasNoStore) return false
  const oldest: number = ended - gracePeriods * grace * 1000
  const own: Occurrence[] = occurrences.filter(
    ({ kind, subject }) => kind === 'lost server' && subject === server,
  )
  // An outage has ended at some time between its last run and the next one, so it counts up to the middle.
  const lostMs: number = sumBy(own, ({ first, last, after = last }) =>
    Math.max(0, (last + after) / 2 - Math.max(first, oldest)),
  )
  return own.some(({ after }) => after === undefined) && lostMs < grace * 1000
}

/** The tolerance for comparing times. A snapshot takes some time, and keepalived needs a moment after a repair. */
const slackMs: number = 30_000

/** True if an incident or a downtime explains an event in the log of a director. */
export function isExplained(
  host: string,
  secondsAgo: number,
  { occurrences, hasNoStore, ended }: OccurrenceHistory,
): boolean {
  if (hasNoStore) return false
  const time: number = ended - secondsAgo * 1000
  const isBetween = (from: number, until: number): boolean =>
    time >= from - slackMs && time <= until + slackMs
  return occurrences.some(({ kind, subject, first, before = first, last, after }) => {
    // A problem that only one run has seen has triggered no notification.
    const isNotified: boolean = (kind === 'fault' || kind === 'absence') && first !== last
    if (!isNotified && kind !== 'downtime') return false
    // A downtime or an absence of this director explains all its events meanwhile.
    // Anything else only explains the events at its start and its end.
    if (subject === host) return isBetween(before, after ?? last)
    return isBetween(before, first) || (after !== undefined && isBetween(last, after))
  })
}
