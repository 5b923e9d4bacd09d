/**
 * Follows the rate of the real clients of each service from run to run, and notices when they vanish.
 * A fault in front of the balancer leaves no error anywhere, and test requests may take another path than the clients.
 */

import { maxRunIntervalSeconds, type TimeBucket, type Traffic } from '@lvs/checks/balancers'
import { namesOf, sumOf, unique } from '@lvs/checks/core'
import type { ClientRate, Occurrence, SavedSilence } from '#wire/occurrences.ts'
import type { Snapshot } from '#wire/snapshot.ts'
import type { ClusterParts, Service } from '../parts.ts'
import { findTrafficThresholds, listActiveTrees, listTreeTraffic, mergeServiceTraffic } from '../traffic.ts'
import { type ClientReading, readClients } from './client-readings.ts'
import { findDrop, findRecentDrop, measureRate, measureReach } from './silence.ts'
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
  readonly reading: ClientReading | undefined
  readonly last: ClientRate | undefined
}

/** The steady rate is the lowest one of the last two periods of this length. So a burst does not count as usual. */
const periodMs: number = 300_000
/** A shorter reading says too little to change the steady rate. */
const minReadingSeconds: number = 30
/** How long a silence without a suspect is mentioned: if steady clients remain, and if none do. */
const maxSilenceMs = { partial: 3_600_000, total: 86_400_000 }

/** True if an event or an outage explains a silence, so that only real clients end it. */
export function isExplained({ suspect, outageEnd }: SavedSilence): boolean {
  return (suspect ?? outageEnd) !== undefined
}

export function identifySilence({ key }: Service): string {
  return `silence ${key}`
}

/** Returns the rates that the last runs have saved, by the keys of their services. */
export function loadClientRates({ occurrences, ended }: Snapshot): Map<string, ClientRate> {
  const recent = occurrences?.rates?.filter(
    ({ time }) => Math.abs(ended - time) < maxRunIntervalSeconds * 1000,
  )
  return new Map(recent?.map(rate => [rate.service, rate]))
}

export function followClientRates(snapshot: Snapshot, parts: ClusterParts): ClientRates {
  const { ended: now, trafficSettings, planned = [], occurrences } = snapshot
  const saved: Map<string, ClientRate> = loadClientRates(snapshot)
  const alarms = new Map(
    occurrences?.list.filter(({ silence }) => silence).map(alarm => [alarm.subject, alarm]),
  )
  const ofAll = indexTraffic(parts)
  const watched: Service[] = parts.services.filter(
    ({ key }) => !parts.isOneHost && findTrafficThresholds(trafficSettings, [key]),
  )
  const all = watched.map(service => {
    const last: ClientRate | undefined = saved.get(service.key)
    const reading: ClientReading | undefined = readClients(service, listActiveTrees(parts), last, snapshot)
    const run: ServiceRun = { service, now, reading, last, ...findOwner(service, last, parts, now) }
    const alarm: Occurrence | undefined = alarms.get(identifySilence(service))
    const open: ClientSilence | undefined = alarm && continueSilence(alarm, run)
    // A website in a downtime may have had most of the clients.
    const names: string[] = [...service.websites.flatMap(({ names }) => names), ...namesOf(service.pools)]
    if (planned.some(name => names.includes(name))) return { silence: open }
    // The clients that remain after a batch job may vanish too.
    const wasAlarm: boolean = alarm?.silence !== undefined && isExplained(alarm.silence)
    const silence = wasAlarm ? open : (findSilence(run, ofAll(service), snapshot, parts) ?? open)
    return { silence, rate: continueRate(run, silence) }
  })
  return {
    rates: all.flatMap(({ rate }) => rate ?? []),
    silences: all.flatMap(({ silence }) => silence ?? []),
  }
}

/** Indexes the traffic of all directors. It omits a log that belongs to a failing service too, because that explains its silence. */
function indexTraffic({ trees, services }: ClusterParts): (service: Service) => Traffic[] {
  const failing = new Set(services.flatMap(({ key, answers }) => (answers.or(true) ? [] : key)))
  const all = mergeServiceTraffic(trees.flatMap(listTreeTraffic))
    .filter(each => !each.services.some(key => failing.has(key)))
    .flatMap(each => unique(each.services).map(key => ({ key, traffic: each.traffic })))
  const byKey = Map.groupBy(all, ({ key }) => key)
  return ({ key }) => byKey.get(key)?.map(({ traffic }) => traffic) ?? []
}

/** Returns the saved rate, if it has measured the same thing. A shared log has less traffic after a VIP has moved away. */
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
  // If no bucket has the usual traffic, it has ended at some time after the last run.
  const from: number = last && seconds >= measureReach(reading.series) ? Math.min(since, last.time) : since
  const suspect = suspectChange(run, from, since, snapshot, parts) ?? suspectFailover(run, from, since)
  const unit = steady === undefined && ofAllDirectors[0]?.source === 'log' ? 'request' : reading.unit
  return { ...rates, unit, service, since, suspect, isNew: true }
}

/** Returns a saved silence, unless real clients or --confirm-repair have ended it. A later event is no suspect. */
function continueSilence({ silence, first, after }: Occurrence, run: ServiceRun): ClientSilence | undefined {
  const { service, now, reading } = run
  if (silence === undefined || after !== undefined) return undefined
  const open: ClientSilence = { ...silence, service, since: Math.min(first, now), isUnseen: !reading }
  if (reading && hasReturned(open, reading, now)) return undefined
  const { outageEnd, suspect } = silence
  const maxMs: number = maxSilenceMs[findSteadyRate(run) ? 'partial' : 'total']
  if (outageEnd === undefined) return suspect || (reading && now - first < maxMs) ? open : undefined
  // The repair of an outage is often a failover, at some time before the next run.
  return { ...open, suspect: suspectFailover(run, first, outageEnd + 60_000) ?? suspect }
}

/**
 * True if real clients get responses again. It needs not the usual rate, because the repair may come at night.
 * It only needs clearly more than the test requests, and than what has remained during the silence.
 */
function hasReturned(
  { since, usual, remaining }: ClientSilence,
  { series, own, unit }: ClientReading,
  now: number,
): boolean {
  const countAnswered = ({ requests, failed }: TimeBucket): number => requests - failed
  const seconds: number = Math.min(measureReach(series), (now - since) / 1000)
  // An older bucket may contain the clients from before the silence.
  const after: TimeBucket[] = series.flatMap(({ buckets }) =>
    buckets.filter(bucket => bucket.age + bucket.seconds <= seconds + 0.5),
  )
  const newest: number = sumOf(series, ({ buckets: [first] }) =>
    first ? countAnswered(first) / Math.max(1, first.seconds) : 0,
  )
  // During an alarm, the retries and the admin open more connections than the two runs of `own`.
  const noise: number = Math.max(unit === 'connection' ? 3 * own : own, 3 * remaining * seconds)
  return sumOf(after, countAnswered) > noise || (newest >= usual / 2 && measureRate(series, own) > 0)
}

/** Returns the rate for the next run. */
function continueRate(run: ServiceRun, silence: ClientSilence | undefined): ClientRate | undefined {
  const { service, now, reading, last, host, takeover } = run
  if (reading === undefined) return last && { ...last, host, takeover }
  const { unit, shared, totals, series, own } = reading
  const reach: number = measureReach(series)
  const known: ClientRate | undefined = findSteadyRate(run) === undefined ? undefined : last
  const isTooShort: boolean = reach < minReadingSeconds || now - 1000 * reach < (takeover ?? 0)
  if (known && reach > 0 && isTooShort && !silence) return { ...known, host, takeover }
  const next: ClientRate = { service: service.key, unit, shared, totals, host, takeover, time: now }
  // After an alarm, the rate is learnt again.
  if (silence && isExplained(silence)) return next
  const rate: number = Math.min(
    measureRate(series, own),
    silence?.isNew ? silence.remaining : Number.MAX_VALUE,
  )
  if (reach === 0 || (isTooShort && rate === 0 && !silence))
    return { ...next, steady: known?.steady, period: known?.period }
  const { steady = rate, period = { since: now, lowest: rate } } = known ?? {}
  const lowest: number = Math.min(period.lowest, rate)
  return Math.abs(now - period.since) < periodMs
    ? { ...next, steady: Math.min(steady, rate), period: { ...period, lowest } }
    : { ...next, steady: lowest, period: { since: now, lowest: rate } }
}
