/** Chooses what `lvs-checks status` checks (this host, one cluster or all site files), and takes the snapshots. */

import { basename } from 'node:path'
import { fix } from '@lvs/host/findings'
import type { Failure, Probes } from '@lvs/host/probes'
import { startDeadline, validateCommon } from '@lvs/plugin/runner'
import { joinWords, plural, quoteWord } from '@lvs/plugin/text'
import type { CheckLoaders, Progress } from '#agent/run-check.ts'
import { type ClusterOptions, namesCluster, validateCluster } from '#load/options/options.ts'
import type { Cluster, TakenSnapshot } from '#model/cluster.ts'
import { makeFailedSnapshot } from '#model/normalize/layout.ts'
import { gatherCluster } from '#run/gather.ts'
import type { SavedSnapshot } from '#wire/saved-snapshot.ts'
import type { Snapshot } from '#wire/snapshot.ts'
import { describeFailure } from '#wire/summarize.ts'
import { describeUnknownPlannedHost } from './from.ts'
import type { MonitoringHostContext } from './history/find.ts'
import { chooseSiteFiles, listSiteFiles, nameAfterFile } from './site-files.ts'

export interface StatusContext extends MonitoringHostContext {
  readonly checks: CheckLoaders
  readonly progress?: Progress | undefined
  readonly isForPage?: boolean | undefined
  /** Set if the run repeats, so that each snapshot goes into the history. Without an interval, a timer starts each run. */
  readonly recording?: { readonly interval: number | undefined } | undefined
}

export interface TakenSnapshots extends SavedSnapshot {
  /** The models that the run has built already: that of `snapshot`, then those of `others`. */
  readonly clusters?: readonly (Cluster | undefined)[]
}

/**
 * Takes snapshots of what the options name.
 * If they name nothing: of this host if it is a director or a real server, otherwise of the clusters of all site files.
 * Returns an error message if the options are wrong.
 */
export async function takeSnapshots(
  options: ClusterOptions,
  signal: AbortSignal,
  context: StatusContext,
): Promise<TakenSnapshots | string> {
  const isNamed = namesCluster(options) || options.call.length > 0
  const siteFiles = isNamed ? undefined : await listSiteFiles(context.siteDirectory, context.probes)
  if (siteFiles === undefined || (siteFiles.ok && siteFiles.value.length === 0))
    return takeSingleSnapshot(options, [], signal, context)
  // These options have no meaning for a single host.
  const isForSites = options.ssh || options.cluster !== undefined
  if (!isForSites && (await hasOwnChecks(options, signal, context)))
    return takeSingleSnapshot(
      options,
      siteFiles.ok ? [mentionSiteFiles(siteFiles.value)] : [],
      signal,
      context,
    )
  // An empty `others` marks the result as that of a monitoring host. For a single cluster or host, it is undefined.
  if (!siteFiles.ok) return { snapshot: describeUnreadable(siteFiles), others: [] }
  const paths =
    options.cluster === undefined
      ? siteFiles.value
      : await chooseSiteFiles(options.cluster, siteFiles.value, context.probes)
  return typeof paths === 'string' ? paths : takeSiteSnapshots(paths, options, signal, context)
}

async function takeSingleSnapshot(
  options: ClusterOptions,
  remarks: readonly string[],
  signal: AbortSignal,
  context: StatusContext,
): Promise<TakenSnapshots | string> {
  const problem = validateCommon(options) ?? validateCluster(options)
  if (problem !== undefined) return problem
  const { snapshot, cluster } = await gather(options, signal, context)
  return { snapshot, remarks, clusters: [cluster] }
}

/** Takes the snapshots of all these site files at the same time. Returns an error message if the options are wrong. */
async function takeSiteSnapshots(
  paths: readonly string[],
  options: ClusterOptions,
  signal: AbortSignal,
  context: StatusContext,
): Promise<TakenSnapshots | string> {
  const problem = validateCommon(options) ?? validateCluster({ ...options, site: paths[0] })
  if (problem !== undefined) return problem
  // Pass --planned as downtimes: a cluster ignores foreign hosts among those, but would refuse them in --planned.
  const shared = { ...options, cluster: undefined, planned: [], downtimes: options.planned }
  const all = await Promise.all(paths.map(site => gather({ ...shared, site }, signal, context)))
  const unknownHost = describeUnknownPlannedHost(
    options,
    all.map(({ snapshot }) => snapshot),
  )
  if (unknownHost !== undefined) return unknownHost
  const named: TakenSnapshot[] = nameClusters(all, paths)
  const [snapshot, ...others] = named.map(each => each.snapshot)
  if (snapshot === undefined) return 'no site file is given'
  return { snapshot, others, clusters: named.map(({ cluster }) => cluster) }
}

/** Gives each cluster a distinct name. It is named after its file if it was not checked, or if another one has the same name. */
function nameClusters(all: readonly TakenSnapshot[], paths: readonly string[]): TakenSnapshot[] {
  const names = all.map(({ snapshot: { problem, layout } }, at) =>
    problem === undefined ? layout.name : nameAfterFile(paths[at] ?? ''),
  )
  return all.map((taken, at) => {
    const { snapshot } = taken
    const preferred = names[at] ?? ''
    const name =
      names.indexOf(preferred) === names.lastIndexOf(preferred) ? preferred : basename(paths[at] ?? '')
    // A renamed snapshot loses its model (`cluster`), which has the old name.
    return name === snapshot.layout.name
      ? taken
      : { snapshot: { ...snapshot, layout: { ...snapshot.layout, name } } }
  })
}

/** True if this host is a director or a real server, so that some checks apply to it. */
async function hasOwnChecks(
  { timeout }: ClusterOptions,
  signal: AbortSignal,
  { checks, probes }: StatusContext,
): Promise<boolean> {
  const { findOwnCalls } = await import('#agent/own-calls.ts')
  using deadline = startDeadline(timeout, signal)
  return (await findOwnCalls({ checks, probes, deadline })).length > 0
}

function mentionSiteFiles(paths: readonly string[]): string {
  const files = `${plural(paths.length, 'the site file', 'the site files')} ${joinWords(paths)}`
  return `this host also has ${files}; for a whole cluster: lvs-checks status --site ${quoteWord(paths[0])}`
}

function describeUnreadable({ text, kind, hint }: Failure): Snapshot {
  const actions = kind === 'denied' ? [fix('Run this as root'), ...(hint ?? [])] : hint
  return makeFailedSnapshot('lvs', describeFailure(text, actions), Date.now())
}

/** Takes one snapshot. If the run repeats, it also adds the snapshot of a cluster to the history. */
async function gather(
  options: ClusterOptions,
  signal: AbortSignal,
  context: StatusContext,
): Promise<TakenSnapshot> {
  const taken: TakenSnapshot = await gatherInTime(options, signal, context)
  const { recording, probes } = context
  if (recording === undefined || signal.aborted || !namesCluster(options)) return taken
  const { recordSnapshot } = await import('#save/history.ts')
  const pause = recording.interval ?? (await findTimerInterval(options, probes))
  const { watchStateDirectory } = await import('#collect/watch-state-directory.ts')
  // `false`: a state directory that cannot be written only adds a note to the snapshot, and no alarm.
  return watchStateDirectory(probes, false, async watched => {
    await recordSnapshot(taken, options, watched, {
      recorder: 'status',
      interval: Math.max(pause, options.timeout),
    })
    return taken
  })
}

/**
 * Returns the seconds that may pass between two runs of the timer for the metrics: the interval of the site file, at least 60.
 */
async function findTimerInterval({ site }: ClusterOptions, probes: Probes): Promise<number> {
  const defaultSeconds = 60
  if (site === undefined) return defaultSeconds
  const { readSiteFile } = await import('#load/file/read-cluster.ts')
  return readSiteFile(site, probes).then(
    ({ check }) => Math.max(defaultSeconds, check.interval),
    () => defaultSeconds,
  )
}

/** Takes one snapshot. If the checks overrun the timeout, it returns a failed snapshot that says so. */
async function gatherInTime(
  options: ClusterOptions,
  signal: AbortSignal,
  { checks, probes, progress, isForPage }: StatusContext,
): Promise<TakenSnapshot> {
  using deadline = startDeadline(options.timeout, signal)
  const began = deadline.today()
  const facts = await Promise.race([
    gatherCluster(checks, options, probes, deadline, { progress, isForPage }),
    deadline.overdue,
  ])
  const problem = describeFailure(`the checks did not finish within ${options.timeout} s`, [
    fix('Use a larger -t'),
  ])
  return facts ?? { snapshot: makeFailedSnapshot(options.cluster ?? 'lvs', problem, began, deadline.today()) }
}
