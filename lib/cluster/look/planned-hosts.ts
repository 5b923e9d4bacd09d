import { advise } from '../../core/nearest.ts'
import { quote } from '../../core/text.ts'
import { describeFailure } from '../agent/summarize.ts'
import type { ClusterOptions } from '../site/options.ts'
import type { Layout } from '../wire/layout.ts'
import type { Look } from '../wire/look.ts'

/**
 * Finds the hosts of --planned and --downtimes in the cluster. Only a name that a person has typed must be known: a
 * monitoring system may still have a host that the cluster has lost.
 */
export function findPlannedHosts(
  { planned, downtimes = [] }: Pick<ClusterOptions, 'planned' | 'downtimes'>,
  layout: Layout,
): Pick<Look, 'planned' | 'problem'> {
  if (planned.length + downtimes.length === 0) return {}
  const hosts = [...layout.directors, ...layout.realServers]
  const names = new Map([
    ...hosts.flatMap(({ name, addresses }) =>
      addresses.flatMap(address => [
        [address, name] as const,
        [`${layout.name}-rs-${address}`, name] as const,
      ]),
    ),
    ...hosts.map(({ name }) => [name, name] as const),
  ])
  const unknown = planned.find(each => !names.has(each))
  if (unknown === undefined)
    return { planned: [...new Set([...planned, ...downtimes].flatMap(each => names.get(each) ?? []))] }
  const advice = advise(
    unknown,
    hosts.map(({ name }) => name),
    'lvs-checks status shows their names',
  )
  return { problem: describeFailure(`--planned: unknown host ${quote(unknown)}, ${advice}`) }
}
