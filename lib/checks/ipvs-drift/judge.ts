import { formatEndpoint, formatService, isLoopbackAddress } from '@lvs/host/addresses'
import { failure } from '@lvs/host/probes'
import { group } from '@lvs/plugin'
import { canAlert, describeUnmatched } from '@lvs/plugin/runner'
import { count } from '@lvs/plugin/text'
import type { ObservedFacts } from '#core/observed.ts'
import type { Finding } from '#findings.ts'
import {
  compare,
  type Drift,
  isFailed,
  isHealthy,
  listServers,
  type ServiceDrift,
} from '#shared/drift/compare.ts'
import type { TableFacts } from '#shared/drift/facts.ts'
import { mayBeSetUp, reportAwaited } from '#shared/takeover/judge.ts'
import { judgeServers } from './differences/judge/real-servers.ts'
import {
  blameOwner,
  judgeSettings,
  judgeSorryServers,
  judgeStrayServers,
  judgeStrays,
  judgeTimeouts,
  removeOwnedByOthers,
} from './differences/judge/virtual-servers.ts'
import { judgeGlobals } from './differences/judge/whole-kernel.ts'
import type { DriftFacts } from './facts.ts'
import { fitToHost, fitToSource } from './fit-findings.ts'
import { findFailedHosts, judgeHosts } from './health/judge/failed-hosts.ts'
import { attachHealth } from './health/judge/reasons.ts'
import { judgeIgnored, judgeKeptFlows } from './health/judge/still-used.ts'
import {
  judgeEdit,
  judgeErrors,
  judgeNothing,
  judgeRulesFile,
  reportExcess,
  reportUnmatched,
  reportUnreadable,
} from './inputs/judge.ts'
import { summarize } from './judge-summary.ts'
import { listDriftLabels } from './labels.ts'
import { judgeLoad, judgeSize } from './load/judge.ts'
import { measureLoad } from './load/metrics.ts'
import { listLoadMeasurements } from './load/readings.ts'
import { countServers, metricsOf } from './metrics.ts'
import { hostOf } from './names.ts'
import { type DriftOptions, isSelected, isWholeTable, matches, type ServiceFilter } from './options.ts'
import { findOutages, judgeOutages, outageKinds } from './outages/judge/outages.ts'
import { judgeRefusals } from './outages/judge/refused-clients.ts'
import { judgeEmpty, judgeForeign } from './outages/judge/whole-table.ts'
import { isCutOff, isTableWrong } from './pools/own-fault.ts'
import { driftRules } from './rules.ts'
import { judgeShares } from './shares/judge.ts'
import { dropUselessReload } from './undo.ts'

/** Compares the configuration with the IPVS table, and returns the result of check_ipvs_drift with its perfdata. */
export function judgeDrift(facts: DriftFacts, options: DriftOptions): Finding {
  return fitToHost(judgeFacts(facts, options), facts)
}

function judgeFacts(facts: DriftFacts, options: DriftOptions): Finding {
  const { config, expected, table, addresses } = facts
  if (!expected.ok) return reportUnreadable('config-unreadable', expected)
  const errors = judgeErrors(expected.value, config)
  const ofRules: Finding[] = judgeRulesFile(expected.value)
  if (!table.ok) {
    const failed = reportUnreadable('table-unreadable', table)
    return errors.length === 0 ? failed : group(`${config} and the IPVS table`, [failed, ...errors])
  }
  // The unread file may complete any virtual server, so only an empty table is certainly wrong.
  const unread = expected.value.errors.find(({ rule }) => rule === 'include-unreadable')
  if (unread !== undefined && table.value.services.length > 0)
    return reportUnreadable('config-unreadable', failure('denied', unread.text, unread.hint))
  // Virtual servers that the options do not select are compared too, because they help to find out how long a jiffy is.
  const all = compare(expected.value, table.value, addresses, facts.health)
  if (all.excess) errors.push(reportExcess(config, all.services.length))
  const { strays, details } = removeOwnedByOthers(all.strays, facts.otherOwner)
  const drift = select({ ...all, strays, services: attachHealth(all.services, facts.health) }, options)
  const { takeover } = facts
  // Without virtual servers, keepalived does not load the module.
  const lacksModule: boolean = table.value.noModule === true && all.services.length > 0
  if (mayBeSetUp(takeover) && errors.length === 0 && !lacksModule) {
    const metrics = metricsOf({ ...drift, services: [] }, table.value, 0, options)
    const fault = drift.services.length > 0 ? judgeEmpty(drift.services, table.value, config) : {}
    const empty: Finding = reportAwaited('the IPVS table is empty', takeover, fault)
    return { ...(ofRules.length === 0 ? empty : group(config, [...ofRules, empty])), metrics }
  }
  const problems = judgeTable(drift, table.value, config, options, errors.length > 0)
  const configured = all.services.map(service => service.expected.service)
  // With --only-differences, the Nagios services of pools and real servers (--remote) report their failures, so these are OK
  // here. That does not apply if the whole table is wrong, or if this director reaches no real server.
  const leavesToRemote: boolean =
    options['only-differences'] && !isTableWrong(facts, drift.services) && !isCutOff(facts, drift.services)
  // A virtual server that a script has added is in no keepalived.conf, so it has no such Nagios service.
  const scripted = new Set(
    drift.services.flatMap(({ expected: { block, service } }) =>
      block.origin === expected.value.origin ? [] : formatService(service),
    ),
  )
  const muteIfRemote = (problem: Finding): Finding =>
    leavesToRemote && isReportedByRemote(problem) && !problem.about?.services?.some(key => scripted.has(key))
      ? { ...problem, state: 'OK' }
      : problem
  const globals =
    isWholeTable(options) && table.value.services.length > 0 ? judgeGlobals(expected.value, table.value) : []
  const readings = listLoadMeasurements(drift.services, table.value, facts.load, options)
  const findings = [
    ...problems
      .map(muteIfRemote)
      .map(fitToSource(facts, drift.services))
      .map(finding => blameOwner(finding, facts.otherOwner, configured))
      .concat(globals)
      .map(finding => dropUselessReload(finding, expected.value.edit)),
    // check_lvs_director also reports an edit that waits for its reload.
    ...(options['only-differences'] ? [] : judgeEdit(expected.value, config, options)),
    ...errors,
    ...ofRules,
    ...judgeShares(drift.services, facts.shares),
    ...judgeLoad(drift.services, readings, table.value, facts.load, options).map(muteIfRemote),
  ]
  if (drift.services.length + errors.length + ofRules.length === 0) {
    findings.push(judgeNothing(config, expected.value, options))
  } else if (drift.services.length > 0) {
    findings.push(...listUnmatched(all, options['virtual-server']).map(reportUnmatched))
  }
  const ofLoad = measureLoad(drift.services, readings, table.value, facts.load, options)
  const metrics = [...metricsOf(drift, table.value, globals.length, options), ...ofLoad]
  if (ofLoad.length > 0) findings.push(...judgeSize(listDriftLabels(options, facts)))
  const compared: string | undefined = expected.value.origin === 'table' ? undefined : config
  const summary = summarize(drift.services, findings, compared, table.value)
  const observed: ObservedFacts = {
    countsConnections: table.value.source !== 'save',
    withOtherRole: drift.services.flatMap(listWithOtherRole),
  }
  const notes: string[] = listNotes(all, drift.services, options)
  return { ...summary, details: [...summary.details, ...details], metrics, observed, notes }
}

/** True if the Nagios service of a pool or a real server reports this problem. A server on the loopback has none. */
function isReportedByRemote({ rule, about }: Finding): boolean {
  if (rule === 'servers-up' || outageKinds.some(kind => kind === rule)) return true
  const isDown: boolean = rule === 'real-server-missing' || rule === 'real-server-inhibited'
  return isDown && !about?.realServers?.some(isLoopbackAddress)
}

function listWithOtherRole({ expected: { service }, pairs }: ServiceDrift): string[] {
  return pairs.flatMap(({ status, expected }) =>
    status === 'standby' ? `${formatService(service)} ${expected.name}` : [],
  )
}

function select({ services, strays, inconsistentTimeouts, excess }: Drift, options: DriftOptions): Drift {
  return {
    services: services.filter(({ expected }) => isSelected(expected.service, options)),
    strays: strays.filter(({ service }) => isSelected(service, options)),
    inconsistentTimeouts: inconsistentTimeouts.filter(service => isSelected(service, options)),
    excess,
  }
}

/** Returns all problems of the table in the order of the rules: outages come first. */
function judgeTable(
  { services, strays, inconsistentTimeouts }: Drift,
  table: TableFacts,
  config: string,
  options: DriftOptions,
  hasErrors: boolean,
): Finding[] {
  if (services.length > 0 && table.services.length === 0) return [judgeEmpty(services, table, config)]
  // An error may hide most of the file.
  const foreign = hasErrors ? undefined : judgeForeign(services, strays, table, config)
  if (foreign !== undefined) return [foreign]
  const canRepair = table.saved !== true && !hasErrors
  const hosts = findFailedHosts(services)
  const outages = findOutages(services)
  // The findings about outages and about hosts already name their real servers that are down.
  const unreported = listServers(services).filter(({ drift, pair }) =>
    outages.has(drift) ? isHealthy(pair) : !(isFailed(pair) && hosts.get(hostOf(pair))?.isSpread),
  )
  const findings = [
    ...judgeOutages(outages, hosts, canRepair),
    ...judgeRefusals(services),
    ...judgeIgnored(services),
    ...judgeKeptFlows(services),
    ...judgeHosts(hosts, outages, options, canRepair),
    ...judgeServers(unreported, options, canRepair),
    ...judgeSettings(services, canRepair),
    ...judgeSorryServers(services, canRepair),
    ...judgeStrayServers(services, canRepair),
    ...judgeStrays(strays, config, canRepair, hasErrors, services),
    ...judgeTimeouts(inconsistentTimeouts, config),
  ]
  const rules = Object.keys(driftRules)
  const rankOf = ({ rule }: Finding) => rules.indexOf(rule ?? '')
  return findings.toSorted((a, b) => rankOf(a) - rankOf(b))
}

/** Returns notes about the filters that match no virtual server, and the thresholds that no selected one can reach. */
function listNotes(all: Drift, selected: readonly ServiceDrift[], options: DriftOptions): string[] {
  // An empty selection is already reported as UNKNOWN.
  if (selected.length === 0) return []
  const filters: string[] = describeUnmatched('ignore', listUnmatched(all, options.ignore), 'virtual server')
  const max: number = selected.reduce((max, drift) => Math.max(max, countServers(drift)), 0)
  const thresholds = (['up-warning', 'up-critical'] as const)
    .filter(name => options[name] && canAlert(options[name]) && !canAlert(options[name], max))
    .map(name => `--${name} can never trigger: no virtual server has more than ${count(max, 'real server')}`)
  return [...filters, ...thresholds]
}

function listUnmatched({ services, strays }: Drift, filters: readonly ServiceFilter[]): string[] {
  const isUnmatched = (filter: ServiceFilter): boolean =>
    !services.some(({ expected }) => matches(expected.service, filter)) &&
    !strays.some(({ service }) => matches(service, filter))
  return filters.filter(isUnmatched).map(formatFilter)
}

function formatFilter(filter: ServiceFilter): string {
  if ('fwmark' in filter) return `fwmark:${filter.fwmark}`
  return 'network' in filter ? `${filter.network}/${filter.prefix}` : formatEndpoint(filter.host, filter.port)
}
