/**
 * Saves the snapshots before and after each change of a cluster's verdict, for `status --at` and `status --history`.
 * A period is a series of snapshots with the same verdict and without a gap.
 * Only its first and its last snapshot are kept, and the file names carry all data about the period.
 */

import { basename } from 'node:path'
import { crc32 } from 'node:zlib'
import { namesOf } from '@lvs/host/data'
import { failure, noteGap, type Probes } from '@lvs/host/probes'
import { openStored } from '@lvs/host/state'
import { worst } from '@lvs/plugin'
import { stateDirectoryGap } from '@lvs/plugin/runner'
import { uniq } from 'es-toolkit/array'
import { sumBy } from 'es-toolkit/math'
import { nameInCache } from '#collect/cluster-keys.ts'
import { belongsToEarlierIncident } from '#diagnose/earlier-incident.ts'
import type { DirectorsOptions } from '#load/options/directors-options.ts'
import { type Cluster, makeCluster, type TakenSnapshot } from '#model/cluster.ts'
import { hostsOf } from '#model/problem.ts'
import {
  type HistoryPeriod,
  hasFault,
  historyLimits,
  isOnSchedule,
  listPeriods,
  nameSnapshot,
  type PeriodHeader,
  type Recorder,
} from '#wire/history.ts'
import { clusterFiles, listKeys } from '#wire/stored-files.ts'

type HistoryOptions = Pick<DirectorsOptions, 'site' | 'config' | 'ssh-option'>

export interface RecordOptions {
  /** The result of writeSavedSnapshot({ snapshot }), if the caller has it. It may lack the hosts in maintenance. */
  readonly text?: string
  /** Seconds until the next snapshot is due. A much later one leaves a hole in the history. */
  readonly interval?: number
  readonly recorder?: Recorder
}

/** Returns the key of a cluster's history. The key stays the same while the site file is unreadable. */
export function nameHistory(options: HistoryOptions): string {
  const { site, config } = options
  return nameInCache(options, basename(site ?? config[0] ?? '').replace(/\.ya?ml$/, '') || 'lvs', ...config)
}

/**
 * Adds a snapshot to the history of its cluster. It never throws, because the verdict of this run matters more.
 * The snapshot continues the last period or begins a new one. Then the files that are no longer needed are deleted.
 * The snapshot is that of the whole cluster, with its hosts in maintenance. Each `recorder` has its own series of periods.
 */
export async function recordSnapshot(
  { snapshot, cluster }: TakenSnapshot,
  options: HistoryOptions,
  probes: Probes,
  { text, interval = 60, recorder = 'check' }: RecordOptions = {},
): Promise<void> {
  try {
    if (snapshot.isOnlyConfiguration) return
    const [key, time] = [nameHistory(options), Math.floor(snapshot.ended)]
    const periods = listPeriods(await listKeys(clusterFiles.history, `${key}.${recorder}.`, probes))
    const last = periods.at(-1)
    const number = (last?.number ?? 0) + 1
    const newPeriod = {
      key,
      recorder,
      number,
      start: time,
      interval: Math.ceil(interval),
      ...summarize(cluster ?? makeCluster(snapshot)),
    }
    // A period also ends if the interval grows, or if this snapshot comes more than 1.5 intervals after its last one.
    const continues =
      last?.verdict === newPeriod.verdict && last.interval >= newPeriod.interval && isOnSchedule(last, time)
    if (continues && time <= last.end) return
    // `text` may lack the hosts in maintenance (`planned`), so it is only used without any.
    const content =
      (snapshot.planned?.length ? undefined : text) ??
      (await import('#wire/saved-snapshot.ts')).writeSavedSnapshot({ snapshot })
    const file = { name: nameSnapshot(continues ? last : newPeriod, time), bytes: Buffer.byteLength(content) }
    // No later run would remove a file whose name it cannot read.
    if (listPeriods([file]).length === 0) throw new RangeError(`${file.name} is not a valid name`)
    if (!(await openStored(clusterFiles.history, file.name, probes).save(content))) return
    const files = [...periods.flatMap(({ snapshots }) => snapshots), file]
    for (const name of listNeedless(listPeriods(files)))
      await openStored(clusterFiles.history, name, probes).remove()
  } catch (error) {
    noteGap(stateDirectoryGap, failure('malformed', `the history lacks this run: ${error}`), probes)
  }
}

/**
 * Returns the overall state of a snapshot and a checksum of its verdict. `status --at` shows one snapshot for a whole
 * period, so the checksum covers all that must not differ within a period, but no measured value.
 * It covers the configuration instead of the predictions, which would cost too much here.
 */
function summarize(cluster: Cluster): Pick<PeriodHeader, 'state' | 'verdict'> {
  const { faults } = cluster
  const state = worst(['OK', ...faults.flatMap(({ isPlanned, state }) => (isPlanned ? [] : state))])
  const essence = [
    faults
      .map(fault => {
        // `alike`: the cause, and the same problem of other hosts or checks. `isPlanned`: the fault follows from planned work.
        const { cause, alike, state, clients, isPlanned } = fault
        // The word only changes the checksum, so that the log lines after an incident begin a new period.
        const past: string = belongsToEarlierIncident(fault, cluster) ? ' aftermath' : ''
        const subjects = alike.flatMap(({ about }) => Object.values(about).flat())
        return `${[cause.rule, state, clients, isPlanned, hostsOf(alike).sort(), uniq(subjects).sort()]}${past}`
      })
      .sort(),
    cluster.planned.toSorted(),
    cluster.vips.map(({ address, holders }) => [address, holders]),
    cluster.services.map(({ key, test }) => [key, test]),
    cluster.directors.map(({ name, model }) => [name, model]),
  ]
  return {
    state: state === 'OK' && cluster.planned.length > 0 ? 'PLANNED' : state,
    verdict: crc32(JSON.stringify(essence)).toString(16),
  }
}

/** Returns the names of the snapshots to delete: those in the middle of a period, and those beyond the size limits. */
function listNeedless(periods: readonly HistoryPeriod[]): string[] {
  const needless = periods.flatMap(({ snapshots }) => snapshots.slice(1, -1))
  let kept: HistoryPeriod[] = periods.map(period => ({
    ...period,
    snapshots: period.snapshots.toSpliced(1, period.snapshots.length - 2),
  }))
  while (kept.length > 2 && isTooLarge(kept)) {
    // Delete the repeats of a flapping cluster first, and then the oldest period.
    const chosen = listRepeats(kept, 'verdict')[0] ?? listRepeats(kept, 'state')[0] ?? kept[0]
    needless.push(...(chosen?.snapshots ?? []))
    kept = kept.filter(period => period !== chosen)
  }
  return namesOf(needless)
}

function isTooLarge(periods: readonly HistoryPeriod[]): boolean {
  const snapshots = periods.flatMap(period => period.snapshots)
  const bytes = sumBy(snapshots, each => each.bytes)
  return snapshots.length > historyLimits.snapshots || bytes > historyLimits.bytes
}

/** Milliseconds. A flapping cluster keeps one example of its fault in this time. */
const repeatsWithin: number = 6 * 3_600_000

/**
 * Returns the periods that repeat a recent one, if they are more than a third of the history.
 * It never returns the neighbours of a new fault or the last two periods.
 * @param likeness what two periods must share to be a repeat
 */
function listRepeats(periods: readonly HistoryPeriod[], likeness: 'verdict' | 'state'): HistoryPeriod[] {
  const lastExampleStarts = new Map<string, number>()
  const isNew = periods.map(({ start, [likeness]: kind }) => {
    if (Math.abs(start - (lastExampleStarts.get(kind) ?? -Infinity)) < repeatsWithin) return false
    lastExampleStarts.set(kind, start)
    return true
  })
  const newFaultNumbers = new Set(
    periods.flatMap((period, at) => (isNew[at] && hasFault(period) ? period.number : [])),
  )
  const repeats = periods
    .slice(0, -2)
    .filter(
      ({ number }, at) => !isNew[at] && !newFaultNumbers.has(number - 1) && !newFaultNumbers.has(number + 1),
    )
  return repeats.length > periods.length / 3 ? repeats : []
}
