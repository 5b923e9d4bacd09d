import { countMetric, type Metric } from '@lvs/plugin'
import { sumBy } from 'es-toolkit/math'
import { countPairs, countUp, type Drift, isHealthy, type ServiceDrift } from '#shared/drift/compare.ts'
import type { TableFacts } from '#shared/drift/facts.ts'
import { nameService } from './names.ts'
import { type DriftOptions, driftOptions } from './options.ts'

/**
 * Returns the totals, and with --per-service the values of each virtual server.
 * @param globals the number of differences in the global settings of IPVS
 */
export function metricsOf(
  { services, strays }: Pick<Drift, 'services' | 'strays'>,
  table: TableFacts,
  globals: number,
  options: DriftOptions,
): Metric[] {
  const servers = sumBy(services, countServers)
  const connectionsOf = (drifts: readonly ServiceDrift[], prefix = '') => {
    // ipvsadm -Sn shows no connections.
    if (table.source === 'save') return []
    const found = drifts.flatMap(drift => drift.found?.servers ?? [])
    const total = (kind: 'active' | 'inactive') => sumBy(found, server => server[kind] ?? 0)
    return (['active', 'inactive'] as const).map(kind =>
      countMetric(`${prefix}${kind}_connections`, total(kind)),
    )
  }
  return [
    countMetric('virtual_servers', services.length),
    countMetric('real_servers', servers),
    { ...countMetric('real_servers_up', sumBy(services, countUp)), max: servers },
    countMetric('differences', sumBy(services, countDifferences) + strays.length + globals),
    ...connectionsOf(services),
    ...(options['per-service'] ? services : []).flatMap(drift => {
      const name = nameService(drift.expected.service)
      return [{ ...measureHealthyShare(drift, options), label: name }, ...connectionsOf([drift], `${name} `)]
    }),
  ]
}

/** Returns the metric for the share of real servers that are up, have weight 0 as configured, or are standbys. */
export function measureHealthyShare(drift: ServiceDrift, thresholds: Thresholds): Metric {
  const { critical } = thresholds
  // --up-warning replaces the default of -w, which would alarm although the expected number of real servers is up.
  const isReplaced: boolean =
    thresholds['up-warning'] !== undefined && thresholds.warning === driftOptions.warning.fallback
  const warning = isReplaced ? undefined : thresholds.warning
  const good = countPairs(drift, isHealthy)
  const all = countServers(drift)
  const value = all === 0 ? undefined : Math.round((1000 * good) / all) / 10
  return { label: '', value, unit: '%', warning, critical, min: 0, max: 100 }
}

export type Thresholds = Pick<DriftOptions, 'warning' | 'critical' | 'up-warning'>

export function countServers({ expected }: ServiceDrift): number {
  return expected.servers.length
}

/** Counts the differences of a virtual server. A missing virtual server is one difference. */
function countDifferences(drift: ServiceDrift): number {
  const { found, pairs, strays, sorry, sorryDifferences, differences } = drift
  if (found === undefined) return 1
  const isSorry = sorry !== undefined && sorry.weight > 0
  const ofSorry = sorryDifferences.length + (isSorry ? 1 : 0)
  return sumBy(pairs, pair => pair.differences.length) + strays.length + differences.length + ofSorry
}
