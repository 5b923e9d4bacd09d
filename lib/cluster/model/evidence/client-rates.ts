/**
 * Follows the rate of the real clients of each service from run to run, and notices when they vanish.
 * A fault in front of the balancer leaves no error anywhere, and test requests may take another path than the clients.
 */

import { maxRunIntervalSeconds, type TimeBucket, type Traffic } from '@lvs/checks/balancers'
import { sumOf, unique } from '@lvs/checks/core'
import type { ClientRate, Occurrence, SavedSilence } from '#wire/occurrences.ts'
import type { Snapshot } from '#wire/snapshot.ts'
import { listEarlierOccurrences } from '../occurrences/outages.ts'
import type { ClusterParts, DirectorTree, Service } from '../parts.ts'
import { findTrafficThresholds, listActiveTrees, listTreeTraffic } from '../traffic.ts'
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

/** The steady rate falls at once, but needs about so many seconds to follow a rise. So a burst does not count as usual. */
const riseSeconds: number = 600
/** A shorter reading says too little to change the steady rate. */
const minReadingSeconds: number = 30
/** A silence without a suspect is forgotten after a day. */
const maxSilenceMs: number = 86_400_000

export function identifySilence({ key }: Service): string {
  return `silence ${key}`
}

/** Returns the rates that the last runs have saved, by the keys of their services. */
export function loadClientRates({ sightings, ended }: Snapshot): Map<string, ClientRate> {
  const recent = sightings?.rates?.filter(({ time }) => Math.abs(ended - time) < maxRunIntervalSeconds * 1000)
  return new Map(recent?.map(rate => [rate.service, rate]))
}

export function followClientRates(snapshot: Snapshot, parts: ClusterParts): ClientRates {
  const { ended: now, trafficSettings, planned } = snapshot
  const saved: Map<string, ClientRate> = loadClientRates(snapshot)
  const alarms = new Map(listEarlierOccurrences(snapshot, 'alarm').map(alarm => [alarm.subject, alarm]))
  const ofAll = indexTraffic(parts.trees)
  const isWatched = ({ key, websites, pools }: Service): boolean =>
    findTrafficThresholds(trafficSettings, [key]) !== undefined &&
    !planned?.some(
      name => websites.some(each => each.names.includes(name)) || pools.some(each => each.name === name),
    )
  const all = (parts.isOneHost ? [] : parts.services.filter(isWatched)).map(service => {
    const last: ClientRate | undefined = saved.get(service.key)
    const reading: ClientReading | undefined = readClients(service, listActiveTrees(parts), last, snapshot)
    const run: ServiceRun = { service, now, reading, last, ...findOwner(service, last, parts, now) }
    const alarm: Occurrence | undefined = alarms.get(identifySilence(service))
    const silence: ClientSilence | undefined = alarm
      ? continueSilence(alarm, run)
      : findSilence(run, ofAll(service), snapshot, parts)
    return { silence, rate: continueRate(run, alarm, silence) }
  })
  return {
    rates: all.flatMap(({ rate }) => rate ?? []),
    silences: all.flatMap(({ silence }) => silence ?? []),
  }
}

function indexTraffic(trees: readonly DirectorTree[]): (service: Service) => Traffic[] {
  const all = trees
    .flatMap(listTreeTraffic)
    .flatMap(({ services, traffic }) => services.map(key => ({ key, traffic })))
  const byKey = Map.groupBy(all, ({ key }) => key)
  // Each director has the same logs of the real servers.
  return ({ key }) => unique(byKey.get(key)?.map(({ traffic }) => traffic) ?? [])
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
  return { ...rates, unit, service, since, suspect }
}

/** Returns a saved silence, unless real clients or --confirm-repair have ended it. A later event is no suspect. */
function continueSilence({ silence, first, after }: Occurrence, run: ServiceRun): ClientSilence | undefined {
  const { service, now, reading } = run
  if (silence === undefined || after !== undefined) return undefined
  const open: ClientSilence = { ...silence, service, since: first, isUnseen: !reading }
  if (reading && hasReturned(open, reading, now)) return undefined
  const { outageEnd, suspect } = silence
  if (outageEnd === undefined) return suspect || (reading && now - first < maxSilenceMs) ? open : undefined
  // The repair of an outage is often a failover, at some time before the next run.
  return { ...open, suspect: suspectFailover(run, first, outageEnd + 60_000) ?? suspect }
}

/**
 * True if real clients get responses again. It needs not the usual rate, because the repair may come at night.
 * It only needs clearly more than the test requests, and than what has remained during the silence.
 */
function hasReturned(
  { since, usual, remaining }: ClientSilence,
  { series, own }: ClientReading,
  now: number,
): boolean {
  const countAnswered = ({ requests, failed }: TimeBucket): number => requests - failed
  const seconds: number = Math.min(measureReach(series), (now - since) / 1000)
  // An older bucket may contain the clients from before the silence.
  const after: TimeBucket[] = series.flatMap(({ stretches }) =>
    stretches.filter(bucket => bucket.age + bucket.seconds <= seconds + 0.5),
  )
  const newest: number = sumOf(series, ({ stretches: [first] }) =>
    first ? countAnswered(first) / Math.max(1, first.seconds) : 0,
  )
  // During an alarm, the retries and the admin send more test requests.
  const noise: number = Math.max(own, 30 * Math.min(1, usual), 3 * remaining * seconds)
  return sumOf(after, countAnswered) > noise || (newest >= usual / 2 && measureRate(series, own) > 0)
}

/** Returns the rate for the next run. `alarm` is the silence of the last run, and `silence` that of this one. */
function continueRate(
  run: ServiceRun,
  alarm: Occurrence | undefined,
  silence: ClientSilence | undefined,
): ClientRate | undefined {
  const { service, now, reading, last, host, takeover } = run
  if (reading === undefined) return last && { ...last, host, takeover }
  const { unit, shared, totals, series, own } = reading
  const reach: number = measureReach(series)
  const known: number | undefined = findSteadyRate(run)
  const isTooShort: boolean = reach < minReadingSeconds || now - 1000 * reach < (takeover ?? 0)
  if (last && known !== undefined && reach > 0 && isTooShort && !alarm && !silence)
    return { ...last, host, takeover }
  const rate: number = measureRate(series, own)
  const findSteady = (): number | undefined => {
    if (silence) return silence.usual
    // Traffic that pauses by itself is not steady.
    if (alarm)
      return alarm.after === undefined && (alarm.silence?.suspect ?? alarm.silence?.outageEnd) ? rate : 0
    if (reach === 0 || (isTooShort && rate === 0)) return known
    const weight: number = Math.max(0, now - (last?.time ?? now)) / 1000 / riseSeconds
    return Math.min(rate, known === undefined ? rate : known + (rate - known) * weight)
  }
  return { service: service.key, unit, shared, totals, host, takeover, time: now, steady: findSteady() }
}
