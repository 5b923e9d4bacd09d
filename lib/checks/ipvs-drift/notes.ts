import { canAlert, describeUnmatched } from '@lvs/plugin/runner'
import { count } from '@lvs/plugin/text'
import { formatEndpoint } from '#core/endpoint.ts'
import type { Drift, ServiceDrift } from './compare/compare.ts'
import { countServers } from './metrics.ts'
import { type DriftOptions, matches, type ServiceFilter } from './options.ts'

/** Notes about the filters that match no virtual server, and the thresholds that no selected one can reach. */
export function listNotes(all: Drift, selected: readonly ServiceDrift[], options: DriftOptions): string[] {
  // That is UNKNOWN already.
  if (selected.length === 0) return []
  const isUnmatched = (filter: ServiceFilter): boolean =>
    !all.services.some(({ expected }) => matches(expected.service, filter)) &&
    !all.strays.some(({ service }) => matches(service, filter))
  const filters = (['virtual-server', 'ignore'] as const).flatMap(name =>
    describeUnmatched(name, options[name].filter(isUnmatched).map(formatFilter), 'virtual server'),
  )
  const max: number = selected.reduce((max, each) => Math.max(max, countServers(each)), 0)
  const thresholds = (['up-warning', 'up-critical'] as const)
    .filter(name => options[name] && canAlert(options[name]) && !canAlert(options[name], max))
    .map(name => `--${name} can never trigger: no virtual server has more than ${count(max, 'real server')}`)
  return [...filters, ...thresholds]
}

function formatFilter(filter: ServiceFilter): string {
  if ('fwmark' in filter) return `fwmark:${filter.fwmark}`
  return 'network' in filter ? `${filter.network}/${filter.prefix}` : formatEndpoint(filter.host, filter.port)
}
