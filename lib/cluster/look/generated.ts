import { resolve } from 'node:path'
import { quoteWord } from '../../core/shell-word.ts'
import type { Probes } from '../../probe/probes.ts'
import { compareGenerated } from '../site/options/monitored.ts'
import type { ClusterOptions } from '../site/options/options.ts'
import type { Lapse } from '../wire/lapse.ts'
import type { Snapshot } from '../wire/look.ts'
import { nameInCache } from './last-known.ts'

/** Compares a look with the generated files of the service that reads it. */
export async function checkGenerated(
  { layout, sources = [] }: Snapshot,
  options: ClusterOptions,
  probes: Probes,
): Promise<Lapse[]> {
  const { generated } = options
  // What only an unknown director has would seem to be gone.
  const isKnown = sources.every(each => each.description) || sources.every(each => each.copy)
  const changes = isKnown && generated ? compareGenerated(generated, layout) : undefined
  if (generated === undefined || changes === undefined) return []
  const last = await probes.recall(nameInCache(options, layout.name, generated.format))
  const named = options.site === undefined ? options.config : ['--site', resolve(options.site)]
  // root will paste it.
  const isSafe = last.ok && !last.value.isForeign && last.value.text.startsWith('lvs-checks objects ')
  const command = isSafe
    ? last.value.text
    : `lvs-checks objects ${generated.format} ${named.map(quoteWord).join(' ')} -o DIR`
  return [{ kind: 'outdated objects', ...changes, command }]
}
