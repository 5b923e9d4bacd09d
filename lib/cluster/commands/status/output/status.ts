import { orderBy } from '@lvs/host/data'
import { severity } from '@lvs/plugin'
import { uniq } from 'es-toolkit/array'
import { type Cluster, makeCluster } from '#model/cluster.ts'
import type { Fault } from '#model/fault.ts'
import { describeProblem } from '#model/names.ts'
import { problemsOf } from '#model/problem.ts'
import { listTexts, makeLines, type OutputLine } from '#report/sentences/budget.ts'
import { makeTimeline, type Timeline } from '#report/sentences/timeline.ts'
import { type Summary, summarizeCluster } from '#report/summary.ts'
import type { Snapshot } from '#wire/snapshot.ts'
import { drawPicture, type Picture } from '../picture/picture.ts'
import type { TakenSnapshots } from '../take-snapshots.ts'

/** The result of `lvs-checks status` for one cluster, from which all output formats are rendered. */
export interface Status extends Summary {
  readonly snapshot: Snapshot
  /** undefined if nothing was checked, or no part of a cluster is known. */
  readonly picture: Picture | undefined
  readonly timeline: Timeline | undefined
}

/** What one run of `lvs-checks status` has found. */
export interface StatusResult {
  readonly worst: Status
  /** The other clusters of a monitoring host, the worst first. undefined if only one cluster or host was requested. */
  readonly others?: readonly Status[]
}

/** Builds the status of a cluster from its snapshot. `since` is the length of the timeline, in seconds. */
export function makeStatus(
  snapshot: Snapshot,
  since?: number,
  cluster: Cluster = makeCluster(snapshot),
): Status {
  const summary = summarizeCluster(cluster)
  const isChecked = cluster.failure === undefined
  const { directors, vips, services } = cluster
  const hasParts = directors.length + vips.length + services.length > 0
  return {
    ...addNotes(summary, [
      ...makeLines('gap', summary.unknowns),
      ...makeLines(
        'remark',
        cluster.notes.map(note => `note: ${note}`),
      ),
    ]),
    snapshot,
    picture: isChecked && hasParts ? drawPicture(summary) : undefined,
    timeline: isChecked && since !== undefined ? makeTimeline(cluster, since) : undefined,
  }
}

function addNotes<Whole extends Summary>(summary: Whole, more: readonly OutputLine[]): Whole {
  const notes: OutputLine[] = [...summary.notes, ...more]
  return { ...summary, notes, remarks: listTexts(notes) }
}

/** Returns the sentences of the checks behind a fault, each once. */
export function listEvidence(fault: Fault, { cluster }: Summary): string[] {
  return uniq(problemsOf(fault).map(problem => describeProblem(problem, cluster)))
}

export function makeStatusResult({
  snapshot,
  others,
  remarks = [],
  since,
  clusters,
}: TakenSnapshots): StatusResult {
  const [first = makeStatus(snapshot, since), ...rest] = [snapshot, ...(others ?? [])]
    .map((snapshot, at) => makeStatus(snapshot, since, clusters?.[at]))
    .toSorted(orderBy(each => severity(each.state)))
  return { worst: addNotes(first, makeLines('notice', remarks)), others: others && rest }
}
