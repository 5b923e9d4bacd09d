import { resolve } from 'node:path'
import type { Probes } from '@lvs/host/probes'
import { openStored } from '@lvs/host/state'
import { quoteWords } from '@lvs/plugin/text'
import { nameCluster } from '#load/options/command-line.ts'
import { compareGenerated } from '#load/options/generated-option.ts'
import type { ClusterOptions } from '#load/options/options.ts'
import type { CollectionError } from '#wire/collection-error.ts'
import type { Snapshot } from '#wire/snapshot.ts'
import { clusterFiles } from '#wire/stored-files.ts'
import { nameInCache } from './cluster-keys.ts'

/**
 * Reports the generated monitoring objects as outdated if the cluster has changed. `--generated` says what they were made for.
 */
export async function checkGenerated(
  { layout, reports, sources = [] }: Snapshot,
  options: ClusterOptions,
  probes: Probes,
): Promise<CollectionError[]> {
  const { generated } = options
  // If a director is unknown, what only that director has would seem to be gone.
  const isKnown = sources.every(source => source.description) || sources.every(source => source.copy)
  const changes = isKnown && generated ? compareGenerated(generated, layout) : undefined
  if (generated === undefined || changes === undefined) return []
  const { regenerate } = options
  // A report with `peer` compares two directors. They must agree first, or their repair would outdate the new files again.
  const differ: boolean = reports.some(({ peer, state }) => peer !== undefined && state !== 'OK')
  // With --regenerate, a part that the cluster has lost is left to its own services.
  if (regenerate !== undefined)
    return differ || (changes.added.length === 0 && changes.removed > 0)
      ? []
      : [{ kind: 'outdated objects', ...changes, command: regenerate, isComplete: true }]
  const last = await openStored(
    clusterFiles.objectsCommand,
    nameInCache(options, layout.name, generated.format),
    probes,
  ).load()
  const named = nameCluster({ ...options, site: options.site && resolve(options.site) })
  const command = last?.startsWith('lvs-checks objects ')
    ? last
    : `lvs-checks objects ${generated.format} ${quoteWords(named)} -o DIR`
  return [{ kind: 'outdated objects', ...changes, command }]
}
