import { uniq } from 'es-toolkit/array'
import { compare, type ServiceDrift } from '#shared/drift/compare.ts'
import type { TableFacts } from '#shared/drift/facts.ts'
import type { DriftFacts } from './facts.ts'
import { measureLoad } from './load/metrics.ts'
import { listLoadMeasurements } from './load/readings.ts'
import { loadThresholdsOf } from './load/thresholds.ts'
import { metricsOf } from './metrics.ts'
import { type DriftOptions, isSelected } from './options.ts'

/** Lists the perfdata labels of check_ipvs_drift: those that it would measure in an empty table. */
export function listDriftLabels(options: DriftOptions, facts?: DriftFacts): string[] {
  const expected = facts?.expected.ok ? facts.expected.value : undefined
  const table = facts?.table.ok && !facts.table.value.noModule ? facts.table.value : undefined
  // A saved table, or one in the namespace of net_namespace_ipvs, may come from `ipvsadm -Sn`, which shows no connections.
  // So its labels are unknown until it was read.
  const source = (options.table ?? expected?.global.ipvsNamespace) === undefined ? 'proc' : table?.source
  if (source === undefined) return []
  const empty: TableFacts = { from: '', source, services: [], saved: table?.saved }
  const list = (services: readonly ServiceDrift[]): string[] =>
    [
      ...metricsOf({ services, strays: [] }, empty, 0, options),
      ...measureLoad(services, listLoadMeasurements(services, empty, {}, options), empty, {}, options),
    ].map(({ label }) => label)
  if (!namesServers(options)) return list([])
  if (expected === undefined) return []
  const services = compare(expected, empty).services.filter(service =>
    isSelected(service.expected.service, options),
  )
  // The labels of a sorry server come last, unless a healthy table has it too.
  const withSorry = services.filter(({ expected }) => expected.sorry !== undefined)
  return uniq([...list(services.map(asHealthy)), ...list(withSorry)])
}

/** True if the labels name virtual servers or real servers. */
function namesServers(options: DriftOptions): boolean {
  const kinds = ['up', 'connections', 'server-connections'] as const
  return (
    options['per-service'] ||
    options['per-real-server'] ||
    kinds.some(kind => loadThresholdsOf(kind, options))
  )
}

/** Removes the sorry server, which a healthy table only has with sorry_server_inhibit. */
function asHealthy(drift: ServiceDrift): ServiceDrift {
  const { expected } = drift
  return expected.sorry?.real.inhibitOnFailure
    ? drift
    : { ...drift, expected: { ...expected, sorry: undefined } }
}
