import type { Probes } from '@lvs/checks/probe'
import type { ClusterKey } from './collect/cluster-keys.ts'
import { openOccurrences } from './collect/occurrences.ts'
import type { Cluster } from './model/cluster.ts'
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
  const { began, ended, directors, sightings: list } = cluster
  const active: string[] = directors.flatMap(({ name, isActive }) => (isActive ? name : []))
  const isSaved: boolean = await openOccurrences(snapshot.layout, key, probes).save({
    run: { began, ended, active },
    list,
    failovers: continueFailovers(snapshot, cluster),
    terms: cluster.terms,
  })
  const whole: Snapshot = await recordSettings(snapshot, key, probes, cluster)
  return isSaved ? whole : { ...whole, hasNoStore: true }
}
