/**
 * Finds the recorded histories of the clusters, for `--history` and `--at`.
 * The monitoring system has written them, so they are untrusted input.
 */

import { findMax, groupAlike, namesOf, orderBy } from '@lvs/host/data'
import { type Action, fix } from '@lvs/host/findings'
import type { Probes } from '@lvs/host/probes'
import { openStored, type StateDirectory } from '@lvs/host/state'
import { UserError } from '@lvs/objects/site'
import { advise, formatSize, joinWords, quote } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import { sumBy } from 'es-toolkit/math'
import { nameCluster, writeCommandLine } from '#load/options/command-line.ts'
import { type ClusterOptions, namesCluster } from '#load/options/options.ts'
import { writeMoment } from '#load/options/time-option.ts'
import { nameHistory } from '#save/history.ts'
import {
  type HistoryGapReason,
  type HistoryPeriod,
  historyLimits,
  listPeriods,
  type Recorder,
} from '#wire/history.ts'
import { readSavedSnapshot } from '#wire/saved-snapshot.ts'
import type { Snapshot } from '#wire/snapshot.ts'
import { clusterFiles, listKeys } from '#wire/stored-files.ts'
import { runsAsRoot } from '../../user.ts'
import { listSiteFiles, nameAfterFile } from '../site-files.ts'

/** The monitoring host. */
export interface MonitoringHostContext {
  readonly probes: Probes
  /** The directory with its site files. */
  readonly siteDirectory: string
}

/** The snapshots of one cluster that one user has recorded with one recorder: the checks, or `lvs-checks status`. */
export interface SnapshotHistory {
  readonly recorder: Recorder
  readonly periods: readonly HistoryPeriod[]
  readonly store: StateDirectory
}

export interface RecordedCluster {
  readonly name: string
  readonly histories: readonly SnapshotHistory[]
  /** The arguments that select this cluster in a command with `--at`. */
  readonly naming: readonly string[]
}

export interface RecordedClusters {
  readonly clusters: readonly RecordedCluster[]
  /** A sentence for each site file without a history. */
  readonly remarks: readonly string[]
}

const maxHistories: number = 200

const getHistory: Action = fix(
  'To get one, generate the services again with lvs-checks objects, or keep this running',
  'lvs-checks status --every 1m',
)

/**
 * Finds the histories of the clusters that the options name. Throws `UserError` if there is none.
 * It searches the state directories of the monitoring system and of this user, and keeps the newest `maxHistories`.
 * A site file or directors in the options select one cluster, --cluster selects by name, and without these it returns all.
 */
export async function findRecorded(
  options: ClusterOptions,
  { probes, siteDirectory }: MonitoringHostContext,
): Promise<RecordedClusters> {
  const stores = [...(await probes.monitoringStateDirectories()), probes.store]
  const histories = (await Promise.all(stores.map(listHistories))).flat()
  const byKey = Map.groupBy(
    histories.sort(orderBy(each => -findEnd(each))).slice(0, maxHistories),
    ({ periods }) => periods[0]?.key ?? '',
  )
  if (byKey.size === 0)
    throw new UserError('no history was found on this host', [
      fix(`Run this on the monitoring host${runsAsRoot() ? '' : ', as root'}`),
      getHistory,
    ])
  const candidates: { key: string; name: string; histories: SnapshotHistory[] }[] = []
  // Each history has a key, `NAME-HASH`, that follows from its site file or its directors. --cluster selects by name instead.
  const namedKey = namesCluster(options) ? nameHistory(options) : undefined
  // Reading a name costs a snapshot, so the other clusters are skipped, unless the error below must list them.
  for (const [key, histories] of byKey)
    if (namedKey === undefined || key === namedKey || !byKey.has(namedKey))
      candidates.push({ key, histories, name: (await readName(histories)) ?? nameAfterKey(key) })
  const names = uniq(namesOf(candidates)).sort()
  if (namedKey !== undefined && !byKey.has(namedKey))
    throw new UserError(
      `no history was found for ${quote(options.site ?? options.config.join(' '), 300)}, only for ${joinWords(names)}`,
      [fix('Use --cluster NAME instead'), getHistory],
    )
  const wantedName = namedKey === undefined ? options.cluster : undefined
  // --cluster is the name of a cluster, or else that in a key, which comes from the name of the site file.
  const chosen = [
    candidates.filter(({ name }) => name === (wantedName ?? name)),
    candidates.filter(({ key }) => nameAfterKey(key) === wantedName),
  ].find(({ length }) => length > 0)
  if (chosen === undefined)
    throw new UserError(
      `--cluster: no history was found for ${quote(wantedName ?? '')}, ${advise(wantedName ?? '', names)}`,
    )

  // If all clusters are wanted, each site file without a history gets a remark.
  const siteFiles =
    namedKey === undefined && wantedName === undefined
      ? await listSiteFiles(siteDirectory, probes)
      : undefined
  const unrecorded = (siteFiles?.ok ? siteFiles.value : []).filter(
    site => !byKey.has(nameHistory({ ...options, site })) && !names.includes(nameAfterFile(site)),
  )
  const namingOptions = [
    ...nameCluster(options),
    ...options['ssh-option'].map(each => `--ssh-option=${each}`),
  ]
  return {
    clusters: chosen
      .map(({ name, histories }) => ({
        name,
        histories,
        naming: namedKey !== undefined ? namingOptions : names.length > 1 ? ['--cluster', name] : [],
      }))
      .sort((one, other) => one.name.localeCompare(other.name, 'en')),
    remarks: unrecorded.map(site => `no history was found for ${site}`),
  }
}

/** Lists the histories in one state directory. A period is a series of snapshots with the same verdict. */
async function listHistories(store: StateDirectory): Promise<SnapshotHistory[]> {
  const all: HistoryPeriod[] = listPeriods(await listKeys(clusterFiles.history, '', { store }))
  return groupAlike(all, period => `${period.key} ${period.recorder}`).map(periods => {
    // Keep only the newest periods. The limit is doubled, because two runs at once may exceed it for a moment.
    let bytes = 0
    const lastExcess = periods.findLastIndex(({ snapshots }) => {
      bytes += sumBy(snapshots, each => Math.min(each.bytes, historyLimits.bytesOfOne))
      return bytes > 2 * historyLimits.bytes
    })
    const kept = periods.slice(lastExcess + 1).slice(-historyLimits.snapshots)
    return { store, recorder: periods[0].recorder, periods: kept }
  })
}

export function findEnd({ periods }: SnapshotHistory): number {
  return findMax(periods, ({ end }) => end)
}

function nameAfterKey(key: string): string {
  return key.replace(/-\w+$/, '')
}

/**
 * Reads the name of the cluster from its history.
 * It prefers a period that is not UNKNOWN, because a snapshot with an unreadable site file lacks that name.
 */
async function readName([history]: readonly SnapshotHistory[]): Promise<string | undefined> {
  if (history === undefined) return undefined
  const newest = history.periods.toReversed()
  const period = newest.find(({ state }) => state !== 'UNKNOWN') ?? newest[0]
  const snapshot = period && (await readSnapshot(history, period, period.start))
  return typeof snapshot === 'object' && snapshot.problem === undefined ? snapshot.layout.name : undefined
}

/**
 * Returns the readable snapshot of a period that is nearest to this time, or else what is wrong with its file.
 * It tries two files at most: a period keeps only its first and its last snapshot.
 */
export async function readSnapshot(
  { store }: SnapshotHistory,
  { snapshots }: HistoryPeriod,
  time: number,
): Promise<Snapshot | string> {
  const problems: string[] = []
  const nearest = snapshots.toSorted(orderBy(each => Math.abs(each.time - time)))
  for (const { name, time: recordedTime } of nearest.slice(0, 2)) {
    const text = await openStored(clusterFiles.history, name, { store }).load()
    const read =
      text !== undefined
        ? readSavedSnapshot(text)
        : {
            ok: false as const,
            text: `it is empty, unreadable, or longer than the limit of ${formatSize(historyLimits.bytesOfOne)}`,
          }
    if (read.ok && Math.floor(read.value.snapshot.ended) === recordedTime) return read.value.snapshot
    problems.push(read.ok ? 'it contains the snapshot of another time' : read.text)
  }
  return problems[0] ?? ''
}

export function describeGap(gap: HistoryGapReason): string {
  if (gap === 'removed')
    return `the history was full (${historyLimits.snapshots} snapshots or ${formatSize(historyLimits.bytes)}), so the snapshots of this time were removed`
  return gap === 'clock'
    ? 'the clock of this host was set back'
    : 'the monitoring did not run, or could not store its snapshots'
}

/** Returns the command that shows this time, such as `lvs-checks status --at 2026-12-29T03:12:10`. */
export function writeCommandAt({ naming }: RecordedCluster, time: number): string {
  return writeCommandLine('status', [...naming, '--at', writeMoment(time)])
}
