import { loadOccurrences, type OccurrenceOptions, takeOver } from '../../lib/cluster/collect/occurrences.ts'
import { clusterOptions } from '../../lib/cluster/load/options/options.ts'
import { evaluateRun } from '../../lib/cluster/run/evaluate-run.ts'
import type { Snapshot } from '../../lib/cluster/wire/snapshot.ts'
import type { Probes } from '../../lib/host/probes/probes.ts'
import { defaultsOf } from '../../lib/plugin/options/assign.ts'
import { commonOptions } from '../../lib/plugin/options/common.ts'
import { models } from './diagnose.ts'

/** Treats a recording as the next run of a monitoring host: it gets the stored past, and continues it. */
export async function playRun(
  taken: Snapshot,
  probes: Probes,
  given: Partial<OccurrenceOptions> = {},
): Promise<Snapshot> {
  const options = { ...defaultsOf({ ...commonOptions, ...clusterOptions }), site: '/shop.yaml', ...given }
  const earlier = takeOver(
    await loadOccurrences(taken.layout, options, probes, taken.began),
    options,
    taken.began,
  )
  const { snapshot, cluster } = await evaluateRun({ ...taken, ...earlier }, options, probes)
  if (cluster) models.set(snapshot, cluster)
  return snapshot
}
