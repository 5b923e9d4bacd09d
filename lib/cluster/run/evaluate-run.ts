import type { Probes } from '@lvs/host/probes'
import type { ClusterKey } from '#collect/cluster-keys.ts'
import { openOccurrences } from '#collect/occurrences.ts'
import { type Cluster, makeCluster, type TakenSnapshot } from '#model/cluster.ts'
import { listRecentRuns } from '#model/evidence/silence.ts'
import { continueFailovers } from '#model/occurrences/failovers.ts'
import { loadJournals } from '#save/settings.ts'
import type { Occurrences } from '#wire/occurrences.ts'
import type { Snapshot } from '#wire/snapshot.ts'

/**
 * Adds the changes of the settings to a new snapshot, builds its model, and saves what the next run needs. If saving fails, it
 * returns no model, so that the caller builds one with `hasNoStore`, in which no notification waits for a later run.
 */
export async function evaluateRun(taken: Snapshot, key: ClusterKey, probes: Probes): Promise<TakenSnapshot> {
  const { past, save: saveJournals } = await loadJournals(taken, key, probes)
  const { run, confirmed, since } = taken.occurrences ?? {}
  const savedState = { since: run === undefined ? taken.began : since, confirmed }
  const snapshot: Snapshot = { ...taken, past, savedState }
  const cluster: Cluster = makeCluster(snapshot)
  if (cluster.failure !== undefined) return { snapshot: taken }
  await saveJournals()
  const file = openOccurrences(taken.layout, key, probes)
  if (await file.save(listNextOccurrences(snapshot, cluster))) return { snapshot, cluster }
  const refusal = file.failure && { reason: file.failure.text, actions: file.failure.hint ?? [] }
  return { snapshot: { ...snapshot, hasNoStore: true, savedState: refusal && { refusal } } }
}

/** Returns the content of the state file after this run. Its occurrences record when each problem was first and last seen. */
export function listNextOccurrences(snapshot: Snapshot, cluster: Cluster): Occurrences {
  const { began, ended, directors, occurrences: list, evidence, terms } = cluster
  const active: string[] = directors.flatMap(({ name, isActive }) => (isActive ? name : []))
  const { since, confirmed } = snapshot.savedState ?? {}
  return {
    run: { began, ended, active },
    list,
    failovers: continueFailovers(snapshot, cluster),
    recentRuns: listRecentRuns(snapshot),
    rates: evidence.rates,
    terms,
    since,
    confirmed,
  }
}
