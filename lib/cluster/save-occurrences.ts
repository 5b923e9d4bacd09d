import type { Probes } from '@lvs/checks/probe'
import type { ClusterKey } from './collect/cluster-keys.ts'
import { openOccurrences } from './collect/occurrences.ts'
import { addChanges, type Cluster } from './model/cluster.ts'
import { listRecentRuns } from './model/evidence/silence.ts'
import { continueFailovers } from './model/occurrences/failovers.ts'
import { recordSettings } from './record-settings.ts'
import type { Snapshot } from './wire/snapshot.ts'

/** Saves the occurrences and the settings for the next run. Returns the snapshot with the changes of the settings. */
export async function savePast(
  snapshot: Snapshot,
  cluster: Cluster,
  key: ClusterKey,
  probes: Probes,
): Promise<Snapshot> {
  if (cluster.failure !== undefined) return snapshot
  const whole: Snapshot = await recordSettings(snapshot, key, probes, cluster)
  const { began, ended, directors, occurrences: list, evidence } = addChanges(cluster, whole)
  const active: string[] = directors.flatMap(({ name, isActive }) => (isActive ? name : []))
  const { run, confirmed, since: first } = snapshot.occurrences ?? {}
  const since: number | undefined = run === undefined ? began : first
  const file = openOccurrences(snapshot.layout, key, probes)
  const isSaved: boolean = await file.save({
    run: { began, ended, active },
    list,
    failovers: continueFailovers(snapshot, cluster),
    recentRuns: listRecentRuns(snapshot),
    rates: evidence.rates,
    terms: cluster.terms,
    since,
    confirmed,
  })
  if (isSaved) return { ...whole, savedState: { since, confirmed } }
  const refusal = file.failure && { reason: file.failure.text, actions: file.failure.hint ?? [] }
  return { ...whole, hasNoStore: true, ...(refusal && { savedState: { refusal } }) }
}
