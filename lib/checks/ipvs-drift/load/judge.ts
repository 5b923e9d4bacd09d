import { fix, hostAt, inspect } from '@lvs/host/findings'
import { failure } from '@lvs/host/probes'
import { judgeMetric } from '@lvs/plugin'
import { countOmitted, perfdataLimit } from '@lvs/plugin/runner'
import { count, formatSize, say } from '@lvs/plugin/text'
import { joinAlike, withoutMetrics } from '#core/finding.ts'
import type { Finding } from '#findings.ts'
import type { ServiceDrift } from '#shared/drift/compare.ts'
import type { TableFacts } from '#shared/drift/facts.ts'
import type { LoadFacts } from '../facts.ts'
import { aboutServices, describeUp, nameService } from '../names.ts'
import type { DriftOptions } from '../options.ts'
import { findOutages } from '../outages/judge/outages.ts'
import { report } from '../rules.ts'
import type { LoadMeasurement } from './readings.ts'
import { hasLowerLimit, listConnectionRanges } from './thresholds.ts'

/** Reports the numbers of real servers and connections that are outside their thresholds, or that the check cannot judge. */
export function judgeLoad(
  services: readonly ServiceDrift[],
  readings: readonly LoadMeasurement[],
  table: TableFacts,
  load: LoadFacts | undefined,
  options: DriftOptions,
): Finding[] {
  if (readings.length === 0) return []
  // An outage is CRITICAL already, and explains these numbers.
  const outages = findOutages(services)
  const problems: Finding[] = readings
    .filter(
      ({ drift, metric }) => !outages.has(drift) && ['WARNING', 'CRITICAL'].includes(judgeMetric(metric)),
    )
    .map(reportReading)
  return [
    ...joinAlike(
      problems,
      ({ rule, state, about }) => `${rule} ${state} ${about?.realServers === undefined}`,
      number => count(number, 'similar case'),
    ),
    ...judgeUnknown(table, load, options),
  ]
}

function reportReading({ kind, drift, server, metric }: LoadMeasurement): Finding {
  const { service } = drift.expected
  const name: string = nameService(service)
  const about = aboutServices([drift], server && [server.address])
  const values = { found: metric.value }
  const actions = [inspect('See its real servers', 'ipvsadm -Ln')]
  const facts = { about, values, actions, metric }
  // The metric only decides the state here, because the root of the result has all metrics.
  if (kind === 'up') return withoutMetrics(report('servers-up', `${name} has ${describeUp(drift)}`, facts))
  const isUdp: boolean = service.kind === 'address' && service.protocol === 'UDP'
  const number: string = count(metric.value ?? 0, isUdp ? 'flow' : 'open connection')
  const text = server
    ? say`${hostAt(server.address, server.name)} has ${number} in ${name}`
    : `${name} has ${number}`
  return withoutMetrics(report('connection-count', text, facts))
}

function judgeUnknown(table: TableFacts, load: LoadFacts | undefined, options: DriftOptions): Finding[] {
  if (listConnectionRanges(options).length === 0 || table.services.length === 0) return []
  const runThere = fix('Run the check on the director, in the network namespace of its table')
  // `save` is the format of ipvsadm -Sn, which has no connections. `saved` means that the table comes from --table.
  if (table.source === 'save') {
    const actions = [table.saved ? fix('Save the table with its connections', 'ipvsadm -Ln') : runThere]
    const text = `cannot apply the threshold for connections: ${table.from} does not show them`
    return [report('connections-unknown', text, { actions })]
  }
  const standby = load?.standby ?? failure('missing', 'a saved table does not show that')
  if (!hasLowerLimit(options) || standby.ok) return []
  const { text, hint = [runThere] } = standby
  const doubt = `cannot apply the lower threshold for connections, because this may be a standby: ${text}`
  return [report('connections-unknown', doubt, { actions: hint })]
}

/**
 * Reports the metrics that do not fit into the output.
 * @param all the labels of the perfdata
 */
export function judgeSize(all: readonly string[]): Finding[] {
  const omitted: number = countOmitted(all)
  if (omitted === 0) return []
  const text = `the output omits ${omitted} of ${count(all.length, 'metric')}: more than ${formatSize(perfdataLimit)} of perfdata would not fit into NRPE`
  const actions = [fix('Split the check into several services with --virtual-server')]
  return [report('perfdata-too-long', text, { values: { omitted }, actions })]
}
