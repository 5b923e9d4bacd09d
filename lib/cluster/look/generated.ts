import { resolve } from 'node:path'
import { fix } from '../../core/action.ts'
import { quoteWord } from '../../core/shell-word.ts'
import { count, joinWords } from '../../core/text.ts'
import type { Probes } from '../../probe/probes.ts'
import { toOwnReport } from '../agent/summarize.ts'
import { report } from '../rules/cluster.ts'
import { compareGenerated } from '../site/monitored.ts'
import type { ClusterOptions } from '../site/options.ts'
import type { Report } from '../wire/answer.ts'
import type { Look } from '../wire/look.ts'
import { nameInCache } from './last-known.ts'

/** Compares a look with the generated files of the service that reads it. */
export async function checkGenerated(
  { layout, sources = [], ended }: Look,
  options: ClusterOptions,
  probes: Probes,
): Promise<Report[]> {
  const { generated } = options
  // What only an unknown director has would seem to be gone.
  const isKnown = sources.every(each => each.description) || sources.every(each => each.copy)
  const changes = isKnown && generated ? compareGenerated(generated, layout) : undefined
  if (generated === undefined || changes === undefined) return []
  const { added, removed } = changes
  const text =
    added.length > 0
      ? `the generated files do not monitor ${joinWords(added, 3)}`
      : removed > 0
        ? `the generated files monitor ${count(removed, 'host or service', 'hosts or services')} that the cluster no longer has`
        : 'the directors have other VIPs, services or real servers than the generated files monitor'
  const last = await probes.recall(nameInCache(options, layout.name, generated.format))
  const named = options.site === undefined ? options.config : ['--site', resolve(options.site)]
  // root will paste it.
  const isSafe = last.ok && !last.value.isForeign && last.value.text.startsWith('lvs-checks objects ')
  const command = isSafe
    ? last.value.text
    : `lvs-checks objects ${generated.format} ${named.map(quoteWord).join(' ')} -o DIR`
  const actions = [fix('Generate them again', command)]
  if (layout.realServers.length > 0)
    actions.push(fix('For new servers, set up the agents again', 'lvs-checks docs guide'))
  const finding = report('not-monitored', text, { values: { added: added.length, removed }, actions })
  return [toOwnReport('', finding, ended)]
}
