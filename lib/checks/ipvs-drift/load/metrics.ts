import { formatService } from '@lvs/host/addresses'
import type { IpvsTrafficCounters } from '@lvs/host/ipvs'
import { countMetric, type Metric } from '@lvs/plugin'
import { sumBy } from 'es-toolkit/math'
import { nameOf, type ServiceDrift } from '#shared/drift/compare.ts'
import type { TableFacts } from '#shared/drift/facts.ts'
import type { LoadFacts } from '../facts.ts'
import { nameService } from '../names.ts'
import type { DriftOptions } from '../options.ts'
import { type LoadMeasurement, listAllServers, type MeasurableServer } from './readings.ts'

const counterLabels = [
  ['packetsIn', 'packets_in'],
  ['packetsOut', 'packets_out'],
  ['bytesIn', 'bytes_in'],
  ['bytesOut', 'bytes_out'],
] as const

type Counter = (typeof counterLabels)[number][0]

/** Returns the load metrics, the most important first, because the output omits the last ones if they do not fit. */
export function measureLoad(
  services: readonly ServiceDrift[],
  readings: readonly LoadMeasurement[],
  table: TableFacts,
  { total, counters }: LoadFacts = {},
  options: DriftOptions,
): Metric[] {
  const byService = new Map(counters?.map(counter => [counter.service, counter]))
  const findCounters = ({ expected }: ServiceDrift) => byService.get(formatService(expected.service))
  // A counter that cannot be read keeps its label.
  const listCounters = (prefix: string, read: (counter: Counter) => number | undefined): Metric[] =>
    options.counters && !table.saved
      ? counterLabels.map(([key, label]) => ({ label: prefix + label, value: read(key), unit: 'c', min: 0 }))
      : []
  const ofServices = (options['per-service'] ? services : []).flatMap(drift =>
    listCounters(`${nameService(drift.expected.service)} `, key => findCounters(drift)?.traffic[key]),
  )
  const ofServers = (options['per-real-server'] ? services : []).flatMap(drift =>
    listAllServers(drift).flatMap(server => {
      const prefix = `${nameService(drift.expected.service)} ${server.name} `
      const traffic: IpvsTrafficCounters | undefined =
        server.found && findCounters(drift)?.servers[nameOf(server.found)]
      return [...measureServer(prefix, server, table), ...listCounters(prefix, key => traffic?.[key])]
    }),
  )
  return [
    ...listCounters('', key => total?.[key] ?? (counters && sumBy(counters, ({ traffic }) => traffic[key]))),
    ...readings.map(({ metric }) => metric),
    ...ofServices,
    ...ofServers,
  ]
}

/** Returns the metrics of a real server. One that is missing from the table keeps its labels, with weight 0. */
function measureServer(prefix: string, { found }: MeasurableServer, { source }: TableFacts): Metric[] {
  const measure = (label: string, value = 0): Metric => countMetric(prefix + label, value)
  const weight: Metric = measure('weight', found?.weight)
  // ipvsadm -Sn shows no connections.
  if (source === 'save') return [weight]
  return [
    weight,
    measure('active_connections', found?.active),
    measure('inactive_connections', found?.inactive),
  ]
}
