/**
 * Follows the rate of the real clients of each service from run to run, and notices when they vanish (a silence).
 * A fault in front of the balancer leaves no error anywhere, and test requests may take another path than the clients.
 * Rates are per second. The steady rate is the lowest recent one. Remote clients are those from other networks.
 */

import { maxRunIntervalSeconds, remoteClients, type TimeBucket, type Traffic } from '@lvs/balancers/traffic'
import { namesOf } from '@lvs/host/data'
import { uniq } from 'es-toolkit/array'
import { sumBy } from 'es-toolkit/math'
import type { ClientRate, Occurrence, SavedSilence } from '#wire/occurrences.ts'
import type { Snapshot } from '#wire/snapshot.ts'
import type { ClusterParts, DirectorTree, Service } from '../parts.ts'
import { findTrafficThresholds, listActiveTrees, listTreeTraffic, mergeServiceTraffic } from '../traffic.ts'
import { type ClientReading, measureRemoteClients, readClients } from './client-readings.ts'
import {
  findDrop,
  findRecentDrop,
  measureRate,
  measureReach,
  minMissing,
  type TimeSeries,
} from './silence.ts'
import { findOwner, suspectChange, suspectFailover, type VipOwner } from './silence-suspects.ts'

/** The clients of a service have vanished, or have not been seen since an outage. */
export interface ClientSilence extends SavedSilence {
  readonly service: Service
  /** Milliseconds since the epoch. */
  readonly since: number
  /** True if no source of this run shows whether the clients are back. */
  readonly isUnseen?: boolean
  /** True if this run has found it. */
  readonly isNew?: true
}

export interface ClientRates {
  /** What the next run needs. */
  readonly rates: readonly ClientRate[]
  readonly silences: readonly ClientSilence[]
}

/** What this run and the last one know about the clients of one service. */
interface ServiceRun extends VipOwner {
  readonly service: Service
  readonly now: number
  /** What a log or a counter shows in this run. Its `own` is the number of test requests that one minute may contain. */
  readonly reading: ClientReading | undefined
  /** The saved rate, however old it is. */
  readonly saved: ClientRate | undefined
  /** The same as `saved`, but only if it is recent enough for a comparison. */
  readonly last: ClientRate | undefined
  /** Returns the seconds within which so many remote clients have got a response. */
  readonly measureRemote: (count: number) => number
}

/** The steady rate is the lowest one of the last two periods of this length. So a burst does not count as usual. */
const periodMs: number = 300_000
/** A shorter reading says too little to change the steady rate. */
const minReadingSeconds: number = 30
/** How long a silence without a suspect stays open while the service still has a steady rate of other clients. */
const maxPartialMs: number = 3_600_000
/** A longer time without a reading is a pause. With the default intervals, an UNKNOWN needs longer to notify. */
const minPauseMs: number = 90_000

/** True if a silence began with a failover or a change (its `suspect`), or follows an outage. Only real clients end it then. */
export function isExplained({ suspect, outageEnd }: SavedSilence): boolean {
  return (suspect ?? outageEnd) !== undefined
}

export function identifySilence({ key }: Service): string {
  return `silence ${key}`
}

/** Returns the rates that earlier runs have saved, by the keys of their services. Only --confirm-repair removes an old one. */
export function loadClientRates({ occurrences, ended }: Snapshot): Map<string, ClientRate> {
  const { rates = [], confirmed = 0 } = occurrences ?? {}
  const kept: ClientRate[] = rates.filter(rate => isRecent(rate, ended) || rate.time > confirmed)
  return new Map(kept.map(rate => [rate.service, rate]))
}

function isRecent({ time }: ClientRate, now: number): boolean {
  return Math.abs(now - time) < maxRunIntervalSeconds * 1000
}

/** True if a rate is high enough to notice within a minute that its clients are gone. */
export function isSteady(perSecond: number = 0): boolean {
  return 60 * perSecond >= minMissing
}

/** True if a service had clients that would soon show a repair. `regular` is when a run has last seen several remote clients. */
export function hasRegularClients({ steady, regular = 0, time }: ClientRate): boolean {
  return isSteady(steady) || time - regular < periodMs
}

/**
 * Returns the new rate and the silence of each service, except those whose traffic thresholds the site file turns off.
 * For each service, it reads the clients, continues or ends the saved silence, searches for a new one, and updates the rate.
 * A saved silence that is explained (by a suspect or an outage) is never replaced by a new one.
 */
export function followClientRates(snapshot: Snapshot, parts: ClusterParts): ClientRates {
  const { ended: now, trafficSettings, planned = [], occurrences } = snapshot
  const savedRates: Map<string, ClientRate> = loadClientRates(snapshot)
  const trees: readonly DirectorTree[] = listActiveTrees(parts)
  const savedSilences = new Map(
    occurrences?.list
      .filter(({ silence }) => silence)
      .map(savedSilence => [savedSilence.subject, savedSilence]),
  )
  const listTraffic = indexTraffic(parts)
  const watched: Service[] = parts.services.filter(
    ({ key }) => !parts.isOneHost && findTrafficThresholds(trafficSettings, [key]),
  )
  const all = watched.map(service => {
    const saved: ClientRate | undefined = savedRates.get(service.key)
    const last: ClientRate | undefined = saved && isRecent(saved, now) ? saved : undefined
    const run: ServiceRun = {
      service,
      now,
      saved,
      last,
      reading: readClients(service, trees, last, snapshot),
      measureRemote: count => measureRemoteClients(service, trees, count),
      ...findOwner(service, last, parts, now),
    }
    const savedSilence: Occurrence | undefined = savedSilences.get(identifySilence(service))
    const open: ClientSilence | undefined = savedSilence && continueSilence(savedSilence, run)
    // A website or pool in a downtime (`planned`) may have had most of the clients. So no rate is saved, and no silence begins.
    const names: string[] = [...service.websites.flatMap(({ names }) => names), ...namesOf(service.pools)]
    if (planned.some(name => names.includes(name))) return { silence: open }
    const silence: ClientSilence | undefined =
      savedSilence?.silence && isExplained(savedSilence.silence)
        ? open
        : chooseSilence(findSilence(run, listTraffic(service), snapshot, parts), open, run)
    const rate: ClientRate | undefined = continueRate(run, silence)
    return { silence, rate: rate && { ...rate, regular: continueRegular(run, silence) } }
  })
  return {
    rates: all.flatMap(({ rate }) => rate ?? []),
    silences: all.flatMap(({ silence }) => silence ?? []),
  }
}

/**
 * Chooses the silence of a service that has no explained one. A drop with a suspect alarms, so it comes first.
 * A new drop replaces an `open` one, because the clients that remain after a batch job may vanish too.
 */
function chooseSilence(
  drop: ClientSilence | undefined,
  open: ClientSilence | undefined,
  run: ServiceRun,
): ClientSilence | undefined {
  return drop?.suspect ? drop : (findAbsence(run) ?? drop ?? open)
}

/** Indexes the traffic of all directors. It omits a log that belongs to a failing service too, because that explains its silence. */
function indexTraffic({ trees, services }: ClusterParts): (service: Service) => Traffic[] {
  const failing = new Set(services.flatMap(({ key, answers }) => (answers.or(true) ? [] : key)))
  const all = mergeServiceTraffic(trees.flatMap(listTreeTraffic))
    .filter(each => !each.services.some(key => failing.has(key)))
    .flatMap(each => uniq(each.services).map(key => ({ key, traffic: each.traffic })))
  const byKey = Map.groupBy(all, ({ key }) => key)
  return ({ key }) => byKey.get(key)?.map(({ traffic }) => traffic) ?? []
}

/** Returns the saved steady rate, if it has measured the same thing: the same unit, and a source `shared` by as many services. */
function findSteadyRate({ last, reading }: ServiceRun): number | undefined {
  return last && last.unit === reading?.unit && last.shared === reading.shared ? last.steady : undefined
}

/**
 * Returns a silence that has begun since the last run.
 * Without a saved rate, it uses the last minute of `ofAllDirectors`: after a failover, only the former one has seen the clients.
 */
function findSilence(
  run: ServiceRun,
  ofAllDirectors: readonly Traffic[],
  snapshot: Snapshot,
  parts: ClusterParts,
): ClientSilence | undefined {
  const { service, now, reading, last, takeover = 0 } = run
  if (reading === undefined) return undefined
  const steady: number | undefined = findSteadyRate(run)
  const drop =
    steady === undefined
      ? findRecentDrop(ofAllDirectors, reading.own)
      : findDrop(reading.series, () => steady, (now - takeover) / 1000)
  if (drop === undefined) return undefined
  const { seconds, ...rates } = drop
  const since: number = Math.round(now - seconds * 1000)
  // The silence has begun between `from` and `since`. If it fills the whole reading, that may be right after the last run.
  const from: number = last && seconds >= measureReach(reading.series) ? Math.min(since, last.time) : since
  const suspect = suspectChange(run, from, since, snapshot, parts) ?? suspectFailover(run, from, since)
  // A drop that comes from `ofAllDirectors` has the unit of that source, and a log counts requests.
  const unit = steady === undefined && ofAllDirectors[0]?.source === 'log' ? 'request' : reading.unit
  return { ...rates, unit, service, since, suspect, isNew: true }
}

/**
 * Returns a silence if no run has measured for a while, and the regular clients from before that pause are missing.
 * It does not compare rates, which may have changed for many reasons.
 */
function findAbsence(run: ServiceRun): ClientSilence | undefined {
  const { service, now, reading, saved } = run
  if (!reading || !saved || !hasRegularClients(saved) || Math.abs(now - saved.time) < minPauseMs)
    return undefined
  const { time, steady: usual = 0, unit } = saved
  // After a clock was set back, the requests of the last minute count.
  const since: number = Math.min(time, now - minPauseMs)
  const absence: ClientSilence = { service, since, usual, remaining: 0, unit, isNew: true }
  return hasReturned(absence, run) ? undefined : { ...absence, isAfterPause: true }
}

/**
 * Returns a saved silence, unless real clients or --confirm-repair (which sets `after`) have ended it.
 * One without a suspect or an outage also ends by itself. A later event does not become its suspect.
 */
function continueSilence({ silence, first, after }: Occurrence, run: ServiceRun): ClientSilence | undefined {
  const { service, now, reading } = run
  if (silence === undefined || after !== undefined) return undefined
  // The clock may have been set back.
  const outageEnd: number | undefined = silence.outageEnd && Math.min(silence.outageEnd, now)
  const open: ClientSilence = {
    ...silence,
    service,
    since: Math.min(first, now),
    outageEnd,
    isUnseen: !reading,
  }
  if (hasReturned(open, run)) return undefined
  const { suspect, isAfterPause } = silence
  // Without a suspect or an outage, it ends after `maxPartialMs` if other clients remain at a steady rate.
  // If none do, it ends once no source shows the service, unless it was found after a pause.
  const isOver: boolean = findSteadyRate(run) ? now - first > maxPartialMs : !reading && !isAfterPause
  if (outageEnd === undefined) return suspect || !isOver ? open : undefined
  // The repair of an outage is often a failover, at some time before the next run, which is assumed to be a minute later.
  return { ...open, suspect: suspectFailover(run, first, outageEnd + 60_000) ?? suspect }
}

/**
 * True if real clients get responses again. The usual rate is not needed, because the repair may come at night. It is enough if:
 * - some remote clients (`ofRepair`) have got a response since the silence began, or since the outage ended, or
 * - the responses since the silence began clearly exceed the test requests (`own`) and the rate that had remained, or
 * - the newest bucket has half of the usual rate, and test requests cannot explain the last minute.
 */
function hasReturned(silence: ClientSilence, { reading, now, measureRemote }: ServiceRun): boolean {
  const { since, usual, remaining, suspect, outageEnd = since } = silence
  // A few remote clients prove nothing if some have never left, or if a change may spare them.
  const wasTotal: boolean = remaining === 0 && suspect?.change === undefined
  if (wasTotal && measureRemote(remoteClients.ofRepair) < (now - outageEnd) / 1000) return true
  if (reading === undefined) return false
  const { own, unit } = reading
  const series: readonly TimeSeries[] = reading.answered ?? reading.series
  const countAnswered = ({ requests, failed }: TimeBucket): number => requests - failed
  const seconds: number = Math.min(measureReach(series), (now - since) / 1000)
  // An older bucket may contain the clients from before the silence. Half a second allows for rounded times.
  const sinceSilence: TimeBucket[] = series.flatMap(({ buckets }) =>
    buckets.filter(bucket => bucket.age + bucket.seconds <= seconds + 0.5),
  )
  const newestRate: number = sumBy(series, ({ buckets: [first] }) =>
    first ? countAnswered(first) / Math.max(1, first.seconds) : 0,
  )
  // The responses that prove nothing. `own` allows for two runs, but retries and the admin open more connections in an alarm.
  const noise: number = Math.max(unit === 'connection' ? 3 * own : own, 3 * remaining * seconds)
  return (
    sumBy(sinceSilence, countAnswered) > noise || (newestRate >= usual / 2 && measureRate(series, own) > 0)
  )
}

/**
 * Returns when a run has last seen regular clients: `remoteClients.regular` remote ones within `remoteClients.seconds`.
 * Undefined if they have left since: during a silence, or if a reading shows no remote clients (Infinity).
 */
function continueRegular(
  { now, reading, saved, measureRemote }: ServiceRun,
  silence: ClientSilence | undefined,
): number | undefined {
  if (silence !== undefined) return undefined
  if (measureRemote(remoteClients.regular) <= remoteClients.seconds) return now
  return reading && measureRemote(remoteClients.ofRepair) === Infinity ? undefined : saved?.regular
}

/**
 * Returns the rate to save for the next run. `reach` is the seconds that the reading covers, and `takeover` is when the VIP came
 * to its owner. A reading that is too short, or that begins before the takeover, leaves the saved rate unchanged.
 */
function continueRate(run: ServiceRun, silence: ClientSilence | undefined): ClientRate | undefined {
  const { service, now, reading, saved, last, host, takeover } = run
  if (reading === undefined) return saved && { ...saved, host, takeover }
  const { unit, shared, totals, series, own } = reading
  const reach: number = measureReach(series)
  const comparable: ClientRate | undefined = findSteadyRate(run) === undefined ? undefined : last
  const isTooShort: boolean = reach < minReadingSeconds || now - 1000 * reach < (takeover ?? 0)
  if (comparable && reach > 0 && isTooShort && !silence) return { ...comparable, host, takeover }
  const next: ClientRate = { service: service.key, unit, shared, totals, host, takeover, time: now }
  // After an alarm, the rate is learnt again.
  if (silence && isExplained(silence)) return next
  // The last minute still contains the clients from before a new silence, so the remaining rate is the upper limit.
  const rate: number = Math.min(
    measureRate(series, own),
    silence?.isNew ? silence.remaining : Number.MAX_VALUE,
  )
  // An empty reading, or a short one without clients, says nothing about the steady rate. Only the time and the counters advance.
  if (reach === 0 || (isTooShort && rate === 0 && !silence))
    return { ...next, steady: comparable?.steady, period: comparable?.period }
  const { steady = rate, period = { since: now, lowest: rate } } = comparable ?? {}
  const lowest: number = Math.min(period.lowest, rate)
  // Within a period, the steady rate can only fall. At its end, it becomes the lowest rate of that period, and a new one begins.
  return Math.abs(now - period.since) < periodMs
    ? { ...next, steady: Math.min(steady, rate), period: { ...period, lowest } }
    : { ...next, steady: lowest, period: { since: now, lowest: rate } }
}
