/** Provides the snapshot of a whole cluster: takes a new one, or reuses the one that another service has shared. */

import type { Context } from '#agent/run-check.ts'
import { findPlannedHosts } from '#collect/planned-hosts.ts'
import {
  findOutputs,
  findShared,
  locateSharedFile,
  readMoment,
  type SharedFile,
  share,
} from '#collect/shared.ts'
import { type ClusterOptions, collectionOptions, isService } from '#load/options/options.ts'
import { expandWords } from '#load/options/positional-arguments.ts'
import type { TakenSnapshot } from '#model/cluster.ts'
import { hasTakenOver } from '#wire/handover.ts'
import type { Snapshot } from '#wire/snapshot.ts'

/** The options that change what a run queries or finds. Services with other values get a snapshot of their own. */
const snapshotKeyOptions = ['config', 'config-id', 'skip-copy', 'cluster', ...collectionOptions] as const

/**
 * Returns the shared snapshot if it is recent enough for --shared, or else a new one.
 * The result only has a model (`cluster`) if this run has built it, and the snapshot has not changed since.
 */
export async function takeSnapshot(given: ClusterOptions, context: Context): Promise<TakenSnapshot> {
  const options: ClusterOptions = await expandWords(given, context.probes)
  // The flag only joins the key if it is set.
  const declared: string[] = options['no-keepalived'] ? ['no keepalived'] : []
  const place: SharedFile = locateSharedFile(
    options,
    'snapshot',
    ...snapshotKeyOptions.map(name => options[name]),
    ...declared,
  )
  const shared: Snapshot | undefined = await readSnapshot(place, options, context)
  const taken: TakenSnapshot = shared
    ? { snapshot: shared }
    : await takeAndStoreSnapshot(place, options, context)
  const { snapshot } = taken
  // The service for the certificates also needs those that earlier runs have seen.
  if (options.certificates === 'only') {
    const { addSavedCertificates } = await import('#save/certificates.ts')
    return { snapshot: await addSavedCertificates(snapshot, options, context.probes) }
  }
  // With --generated, also report if the generated objects no longer fit the cluster.
  if (options.generated === undefined || snapshot.problem !== undefined) return taken
  const { checkGenerated } = await import('#collect/generated.ts')
  const errors = await checkGenerated(snapshot, options, context.probes)
  return errors.length === 0
    ? taken
    : { snapshot: { ...snapshot, collectionErrors: [...(snapshot.collectionErrors ?? []), ...errors] } }
}

/** Marks the hosts in maintenance. Each service applies its own current downtimes, also to a shared snapshot. */
function addDowntimes(snapshot: Snapshot, { downtimes }: ClusterOptions): Snapshot {
  if (snapshot.problem !== undefined) return snapshot
  return { ...snapshot, ...findPlannedHosts({ planned: snapshot.planned ?? [], downtimes }, snapshot) }
}

/** Returns the shared snapshot, adapted to the options of this service, or undefined if this run must take a new one. */
async function readSnapshot(
  place: SharedFile,
  options: ClusterOptions,
  { probes, deadline }: Context,
): Promise<Snapshot | undefined> {
  // `isChanging`: the last run of this service has seen other alarms than the one before. Two runs must see such a change,
  // so the two must not use the same snapshot.
  if (options.previous?.memory?.isChanging) return undefined
  const shared = await findShared(place, options.shared, probes, deadline)
  if (shared === undefined) return undefined
  // The shared text is a number, a space, and the snapshot as JSON. retakeSnapshot() writes it.
  const [comparisonCount = ''] = shared.text.split(' ', 1)
  const saved: Snapshot | undefined = readOwnSnapshot(shared.text.slice(comparisonCount.length))
  // `hasTakenOver` is false if another monitoring node has run this service last. Only a new snapshot picks up its state.
  if (saved === undefined || !hasTakenOver(saved.occurrences, options)) return undefined
  // `isLate`: the other run had no time left for predictions. This one has.
  const snapshot: Snapshot = { ...saved, isLate: undefined, age: shared.age }
  return options.configuration
    ? selectConfiguration(snapshot, Number(comparisonCount))
    : addDowntimes(snapshot, options)
}

/**
 * Parses what writeSavedSnapshot() of this version has written to the private state directory.
 * Returns undefined for damaged text.
 * It skips the schema that validates foreign files, which would double the cost of most services of a cluster.
 */
function readOwnSnapshot(text: string): Snapshot | undefined {
  try {
    return JSON.parse(text, text.includes('{"number":"') ? restoreNumber : undefined).snapshot
  } catch {
    return undefined
  }
}

/** Restores the numbers that JSON cannot express, which are saved as `{"number":"NaN"}`. */
function restoreNumber(_: string, value: unknown): unknown {
  const { number } = Object(value)
  return ['NaN', 'Infinity', '-Infinity'].includes(number) ? Number(number) : value
}

/**
 * Reduces a full snapshot to what --configuration needs: its last `comparisonCount` reports, which compare the configurations.
 * Returns undefined if a director has sent no description: a full snapshot explains that in another way.
 */
function selectConfiguration(snapshot: Snapshot, comparisonCount: number): Snapshot | undefined {
  if (snapshot.sources === undefined || snapshot.sources.some(({ silence }) => silence !== undefined))
    return undefined
  return {
    ...snapshot,
    reports: snapshot.reports.slice(snapshot.reports.length - comparisonCount),
    collectionErrors: snapshot.collectionErrors?.filter(({ kind }) => kind !== 'silent agent'),
    views: [],
    direct: undefined,
    websites: undefined,
    skipped: undefined,
    isOnlyConfiguration: true,
  }
}

/** Takes a new snapshot, and watches whether the state directory is writable meanwhile. */
async function takeAndStoreSnapshot(
  place: SharedFile,
  options: ClusterOptions,
  context: Context,
): Promise<TakenSnapshot> {
  const { watchStateDirectory } = await import('#collect/watch-state-directory.ts')
  return watchStateDirectory(context.probes, isService(options), probes =>
    retakeSnapshot(place, options, { ...context, probes }),
  )
}

/** Queries all hosts and saves the state. With --shared, it also shares the snapshot, and adds it to the history. */
async function retakeSnapshot(
  place: SharedFile,
  options: ClusterOptions,
  context: Context,
): Promise<TakenSnapshot> {
  const { probes, deadline } = context
  const isShared: boolean = options.shared !== undefined && !options.configuration && !options.standby
  // The time at which the snapshot begins. Undefined means that it is not shared, also if /proc is missing.
  const sharedSince = isShared ? await readMoment(probes, deadline) : undefined
  // The plain outputs of the checks of each agent, by its address. The services with --relay reuse them.
  const outputs = new Map<string, string | undefined>()
  const { snapshot: withoutDowntimes, compared: comparisonCount = 0 } = await (
    await import('#collect/whole-cluster.ts')
  ).surveyWhole(
    { ...options, downtimes: undefined },
    { ...context, onOutputs: (address, sent) => outputs.set(address, sent) },
  )
  const withDowntimes: Snapshot = addDowntimes(withoutDowntimes, options)
  // A snapshot that does not cover the whole cluster must not change the saved state.
  const isPartial: boolean =
    options.standby || withDowntimes.problem !== undefined || withDowntimes.isOnlyConfiguration === true
  const taken: TakenSnapshot = isPartial
    ? { snapshot: withDowntimes }
    : await (await import('./evaluate-run.ts')).evaluateRun(withDowntimes, options, probes)
  if (sharedSince === undefined) return taken
  const { writeSavedSnapshot } = await import('#wire/saved-snapshot.ts')
  // The shared copy omits the downtimes of this service, because each reader adds its own.
  const text: string = writeSavedSnapshot({
    snapshot: { ...taken.snapshot, planned: withoutDowntimes.planned },
  })
  await Promise.all([
    share(place, `${comparisonCount} ${text.trimEnd()}`, sharedSince, probes),
    // An agent that has not responded gets an empty list, so that its earlier outputs are not reused.
    ...[...outputs].map(([address, sent = '[]']) =>
      share(findOutputs(options, address), sent, sharedSince, probes),
    ),
  ])
  const { recordSnapshot } = await import('#save/history.ts')
  await recordSnapshot(taken, options, probes, { text, interval: options.shared?.seconds })
  return taken
}
