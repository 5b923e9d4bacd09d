/**
 * Loads the occurrences of earlier runs: when each problem, alarm and traffic source was first and last seen.
 * An occurrence has ended if it has `after`, the time of the first run without it.
 */

import { checksum } from '@lvs/host/data'
import { findOwnId, type StateFileProbes, type StoredFile } from '@lvs/host/state'
import * as z from 'zod'
import { type ClusterOptions, isService } from '#load/options/options.ts'
import type { StatusOptions } from '#load/options/status-options.ts'
import { joinOccurrenceFiles } from '#migrate/occurrences.ts'
import { hasTakenOver } from '#wire/handover.ts'
import { unpackHandover } from '#wire/handover-content.ts'
import { identifyOccurrence } from '#wire/occurrence-times.ts'
import { type Occurrence, type Occurrences, occurrencesSchema } from '#wire/occurrences.ts'
import type { Snapshot } from '#wire/snapshot.ts'
import { clusterFiles } from '#wire/stored-files.ts'
import { type ClusterKey, openOfCluster } from './cluster-keys.ts'

type Layout = Snapshot['layout']

export function openOccurrences(
  layout: Layout,
  key: ClusterKey,
  probes: StateFileProbes,
): StoredFile<Occurrences> {
  return openOfCluster<Occurrences>(
    clusterFiles.occurrences,
    [key, listMembers(layout, key)],
    probes,
    occurrencesSchema,
  )
}

export type OccurrenceOptions = ClusterOptions &
  Partial<Pick<StatusOptions, 'forget-sources' | 'confirm-repair'>>

export type LoadedOccurrences = Pick<Snapshot, 'occurrences' | 'hasNoStore' | 'observer'>

/**
 * Loads the occurrences, and applies --forget-sources and --confirm-repair.
 * `hasNoStore`: their file cannot be used. `confirmed`: the time of the last --confirm-repair.
 */
export async function loadOccurrences(
  layout: Layout,
  options: OccurrenceOptions,
  probes: StateFileProbes,
  now: number,
): Promise<LoadedOccurrences> {
  const observer: string = identifyObserver(options)
  const file: StoredFile<Occurrences> = openOccurrences(layout, options, probes)
  const saved: Occurrences | undefined = await file.load()
  if (file.failure !== undefined) return { observer, occurrences: { list: [] }, hasNoStore: true }
  const { list, ...rest } = saved ?? (await loadMigrated(layout, options, probes))
  const kept: Occurrence[] = (options['forget-sources'] ? forgetSources(list) : list).map(each =>
    followClock(each, now),
  )
  // After a clock was set back, an old confirmation must not cover the coming faults.
  const confirmed: number | undefined = rest.confirmed && Math.min(rest.confirmed, now)
  const change = options['confirm-repair']
    ? { list: kept.map(endAlarm), confirmed: now }
    : { list: kept, confirmed }
  return { observer, occurrences: { ...rest, ...change } }
}

/**
 * Removes the known traffic sources, for --forget-sources.
 * It also removes their alarms, because nothing could end an alarm whose source is gone.
 */
function forgetSources(list: readonly Occurrence[]): Occurrence[] {
  // A source with `after` is no longer readable. Its `alarms` are the services whose failures it has last shown.
  const servicesOfLostSources = new Set(
    list.flatMap(({ after, alarms = [] }) => (after === undefined ? [] : alarms)),
  )
  return list.filter(
    ({ kind, alarm }) => kind !== 'source' && !alarm?.services.some(key => servicesOfLostSources.has(key)),
  )
}

/**
 * Moves an open alarm to the present if the clock was set back by more than `maxAhead`.
 * As an entry from the future, the alarm would end without a repair.
 */
function followClock(occurrence: Occurrence, now: number): Occurrence {
  const { alarm, first, last, after } = occurrence
  const ahead: number = last - now
  if (alarm === undefined || after !== undefined || ahead <= clusterFiles.occurrences.maxAhead)
    return occurrence
  return {
    ...occurrence,
    first: first - ahead,
    last: now,
    alarm: { ...alarm, lastImpact: alarm.lastImpact - ahead },
  }
}

/** Ends an alarm, for --confirm-repair. Failures after its last run open a new one. */
function endAlarm(occurrence: Occurrence): Occurrence {
  return occurrence.kind === 'alarm'
    ? { ...occurrence, after: occurrence.after ?? occurrence.last }
    : occurrence
}

/** Returns an id for who runs this check. It includes the user and the login, because they decide what an agent may read. */
function identifyObserver(options: ClusterOptions): string {
  const login: string = JSON.stringify([findOwnId(), options.ssh, options['ssh-option']])
  return `${isService(options) ? 'service' : 'person'} ${checksum(login).toString(16)}`
}

/** Returns the addresses of the directors as a part of the key. Without a site file, only they distinguish two clusters. */
function listMembers({ directors }: Layout, { site }: ClusterKey): (string | undefined)[] {
  return site === undefined ? directors.map(director => director.addresses[0]).sort() : []
}

/** Without its file, the occurrences may still be in the files of an earlier release. */
async function loadMigrated(layout: Layout, key: ClusterKey, probes: StateFileProbes): Promise<Occurrences> {
  const joined: unknown = await joinOccurrenceFiles((name, isByVip) =>
    openOfCluster(
      { name, schema: 'wire', readers: 'monitoring' },
      [key, isByVip ? layout.vips.toSorted()[0] : listMembers(layout, key)],
      probes,
      z.unknown(),
    ).load(),
  )
  return occurrencesSchema.safeParse(joined).data ?? { list: [] }
}

/**
 * Merges the occurrences that another monitoring node has handed over with a service. Those of this node may be old or missing.
 * `about` names the service, and `handover` is a line of its last output. `hasTakenOver`: this node has written that line itself.
 * `terms` saves when this node has taken each service over, by which it recognizes its own lines.
 */
export function takeOver(
  earlier: LoadedOccurrences,
  options: ClusterOptions,
  now: number,
): LoadedOccurrences {
  const { occurrences: own = { list: [] }, observer } = earlier
  const { about, handover } = options
  if (about === undefined || hasTakenOver(own, options)) return earlier
  // `observer` identifies the user who has queried a source. The user of the other node may have another id.
  const handed: Occurrence[] = unpackHandover(handover?.packed).occurrences.map(occurrence =>
    occurrence.observer === undefined ? occurrence : { ...occurrence, observer },
  )
  const replaced = new Set(handed.map(identifyOccurrence))
  // A `silence` is an alarm about vanished clients. If the other node has ended one, it hands no entry over.
  const isEnded = ({ silence }: Occurrence): boolean => !!silence && about === 'clients' && !!handover?.packed
  const kept: Occurrence[] = own.list.filter(
    each => !replaced.has(identifyOccurrence(each)) && !isEnded(each),
  )
  const list: Occurrence[] = [...handed, ...kept]
  return { ...earlier, occurrences: { ...own, list, terms: { ...own.terms, [about]: now } } }
}
