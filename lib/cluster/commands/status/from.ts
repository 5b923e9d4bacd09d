/** `lvs-checks status --from` and `--at`: loads saved snapshots instead of querying the hosts. */

import { readTextFile } from '@lvs/host/files'
import type { Probes } from '@lvs/host/probes'
import { UserError } from '@lvs/objects/site'
import type { Result } from '@lvs/plugin/runner'
import { advise, formatHint, quote } from '@lvs/plugin/text'
import { findPlannedHosts } from '#collect/planned-hosts.ts'
import type { ClusterOptions } from '#load/options/options.ts'
import type { StatusOptions } from '#load/options/status-options.ts'
import { formatSpan } from '#load/options/time-option.ts'
import { formatTime } from '#model/time.ts'
import type { SavedSnapshot } from '#wire/saved-snapshot.ts'
import type { Snapshot } from '#wire/snapshot.ts'
import type { MonitoringHostContext } from './history/find.ts'

/** The options that make `lvs-checks status` query hosts. They conflict with `--from`, which reads a saved snapshot instead. */
const liveOnlyOptions = [
  'site',
  'config',
  'config-id',
  'skip-copy',
  'no-keepalived',
  'ssh',
  'ssh-option',
  'check-nrpe',
  'call',
] as const

export type ReplayOptions = Pick<StatusOptions, 'from' | 'at'>

/**
 * Loads the snapshots from a file or from the history, and applies the options that change their result.
 * Returns undefined without --from and --at. Throws `UserError` for conflicting options or unusable data.
 */
export async function loadSnapshots(
  { from, at }: ReplayOptions,
  options: ClusterOptions,
  program: MonitoringHostContext,
  now: number,
): Promise<SavedSnapshot | undefined> {
  if (from !== undefined && at !== undefined) throw new UserError('use only one of --from and --at')
  if (from !== undefined) return chooseSnapshots(await readSnapshots(from, options, program.probes), options)
  if (at === undefined) return undefined
  if (options.call.length > 0) throw new UserError('--at asks no host: remove --call')
  const { loadSnapshotsAt } = await import('./history/at.ts')
  // loadSnapshotsAt() has applied --cluster already.
  return chooseSnapshots(await loadSnapshotsAt(at, options, program, now), { ...options, cluster: undefined })
}

async function readSnapshots(path: string, options: ClusterOptions, probes: Probes): Promise<SavedSnapshot> {
  const needless = liveOnlyOptions.find(name => [options[name] || []].flat().length > 0)
  if (needless !== undefined)
    throw new UserError(
      `--from asks no host: remove ${needless === 'config' ? 'the directors' : `--${needless}`}`,
    )
  // Loaded on demand: the schema would slow down all other runs.
  const { readSavedSnapshot, savedSnapshotLimit } = await import('#wire/saved-snapshot.ts')
  const text = await readTextFile(path, savedSnapshotLimit, probes)
  if (!text.ok) throw new UserError(`--from: ${text.text}`, text.hint)
  const read = readSavedSnapshot(text.value)
  if (!read.ok) throw new UserError(`cannot use ${quote(path)}: ${read.text}`, read.hint)
  return read.value
}

/** Keeps the snapshots of --cluster, or all, and applies the options to them. `others` stays undefined for a single cluster. */
function chooseSnapshots(saved: SavedSnapshot, options: ClusterOptions): SavedSnapshot {
  const all = [saved.snapshot, ...(saved.others ?? [])]
  const chosen = all.filter(({ layout }) => layout.name === (options.cluster ?? layout.name))
  const unknownHost = describeUnknownPlannedHost(options, chosen)
  const [snapshot, ...others] = chosen.map(snapshot => addOptions(snapshot, options))
  if (snapshot === undefined) {
    const names: string[] = all.map(({ layout }) => layout.name)
    const advice = advise(options.cluster ?? '', names)
    throw new UserError(`--cluster: unknown cluster ${quote(options.cluster ?? '')}, ${advice}`)
  }
  if (unknownHost !== undefined) throw new UserError(unknownHost)
  return { ...saved, snapshot, others: saved.others && others }
}

/**
 * Adds the time of a saved snapshot to the output, so that a person does not take it for the present state.
 * With --from, it goes to stderr, and only on a terminal (`colour`), so that programs get the same bytes as from the live run.
 */
export function mentionMoment(
  result: Result,
  { snapshot, others }: SavedSnapshot,
  { from, at, output, colour }: ReplayOptions & { readonly output: string; readonly colour: boolean },
  now: number,
): Result {
  const write = (time: string) => `This is the status at ${time}. No host was contacted.\n`
  if (at === undefined)
    return { ...result, stderr: from !== undefined && colour ? write(formatTime(snapshot.ended)) : undefined }
  if (output !== 'text') return result
  // `span` is the minute or second of --at. The time of the snapshot is only named for one cluster that was checked.
  const span = at(now)
  const source =
    others || snapshot.problem ? '' : `, from the snapshot of ${formatTime(snapshot.ended, span.from)}`
  return { ...result, stdout: write(formatSpan(span) + source) + result.stdout }
}

/**
 * Applies --planned, --preference, --leader-script and --state to a saved snapshot.
 * The hosts of --planned are passed as downtimes, for which a host of another cluster is no error.
 */
function addOptions(
  snapshot: Snapshot,
  { planned, preference, 'leader-script': scripts, state }: ClusterOptions,
): Snapshot {
  if (planned.length + preference.length + scripts.length + state.length === 0) return snapshot
  const plannedHosts = findPlannedHosts(
    { planned: [], downtimes: [...(snapshot.planned ?? []), ...planned] },
    snapshot,
  )
  const leaderScripts = [...(snapshot.leaderScripts ?? []), ...scripts]
  return {
    ...snapshot,
    ...plannedHosts,
    leaderScripts,
    states: [...(snapshot.states ?? []), ...state],
    preferences: [...(snapshot.preferences ?? []), ...preference],
  }
}

/**
 * Returns an error message about the first host of --planned that none of these snapshots has.
 * A snapshot with a `problem` has checked nothing, so it may have any host.
 */
export function describeUnknownPlannedHost(
  { planned }: ClusterOptions,
  snapshots: readonly Snapshot[],
): string | undefined {
  const lacks = (snapshot: Snapshot, host: string): boolean =>
    snapshot.problem === undefined &&
    findPlannedHosts({ planned: [host], downtimes: [] }, snapshot).problem !== undefined
  const unknownHost = planned.find(host => snapshots.every(snapshot => lacks(snapshot, host)))
  if (unknownHost === undefined) return undefined
  return `--planned: unknown host ${quote(unknownHost)}, lvs-checks status -v shows their names`
}

/** Formats a `UserError` with its hint as one line. Any other error is thrown again. */
export function formatRefusal(error: unknown): string {
  if (!(error instanceof UserError)) throw error
  return [error.message, formatHint(error.hint)].filter(Boolean).join('. ')
}
