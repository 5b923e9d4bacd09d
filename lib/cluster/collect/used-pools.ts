/** Saves and loads which pools of the proxies have been seen in use. */

import { showsUse } from '@lvs/balancers/proxy'
import type { Probes } from '@lvs/host/probes'
import type { ClusterOptions } from '#load/options/options.ts'
import { names } from '#wire/fields.ts'
import { unpackHandover } from '#wire/handover-content.ts'
import { listPools } from '#wire/list-programs.ts'
import type { Snapshot } from '#wire/snapshot.ts'
import { clusterFiles } from '#wire/stored-files.ts'
import { openOfCluster } from './cluster-keys.ts'

/**
 * Returns the pools that earlier runs have seen in use, and adds those of this one for the next.
 * A reload clears the counters of a proxy, and nginx has none. So the monitoring host saves which pools it has seen in use.
 */
export async function loadUsedPools(
  { layout, views }: Pick<Snapshot, 'layout' | 'views'>,
  options: ClusterOptions,
  probes: Probes,
): Promise<string[] | undefined> {
  const pools = listPools(views)
  if (pools.length === 0) return undefined
  const directors = layout.directors.map(({ addresses }) => addresses[0])
  const file = openOfCluster(clusterFiles.usedPools, [options, directors], probes, names)
  const saved = new Set(await file.load())
  const earlier = saved.union(new Set(unpackHandover(options.handover?.packed).usedPools))
  // A pool that has left the files starts again as a new one. Only the full list of pools of each director proves that.
  const isComplete: boolean = layout.directors.every(director =>
    views.some(
      ({ host, programs }) => host === director.name && programs?.every(program => !program.hasUnknownPools),
    ),
  )
  const kept = isComplete ? earlier.intersection(new Set(pools.map(pool => pool.name))) : earlier
  const next = kept.union(new Set(pools.filter(showsUse).map(pool => pool.name)))
  if (next.symmetricDifference(saved).size > 0) await file.save([...next])
  return kept.size === 0 ? undefined : [...kept]
}
