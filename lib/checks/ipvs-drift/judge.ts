import { group } from '@lvs/plugin'
import { fitHints } from '#advice/fit-hints.ts'
import type { Observed } from '#core/observed.ts'
import { formatService } from '#core/service.ts'
import type { Finding } from '#findings.ts'
import { reportLeftToScript } from '#shared/standby-script.ts'
import {
  compare,
  type Drift,
  isFailed,
  isHealthy,
  listServers,
  type ServiceDrift,
} from './compare/compare.ts'
import { judgeServers } from './differences/judge/real-servers.ts'
import {
  blameOwner,
  judgeSettings,
  judgeSorryServers,
  judgeStrayServers,
  judgeStrays,
  judgeTimeouts,
  setAside,
} from './differences/judge/virtual-servers.ts'
import { judgeGlobals } from './differences/judge/whole-kernel.ts'
import type { DriftFacts, TableFacts } from './facts.ts'
import { findFailedHosts, judgeHosts } from './health/judge/failed-hosts.ts'
import { attachHealth } from './health/judge/reasons.ts'
import { judgeIgnored } from './health/judge/still-used.ts'
import { judgeErrors, judgeNothing, judgeRulesFile, reportExcess, reportUnreadable } from './inputs/judge.ts'
import { listDriftLabels } from './labels.ts'
import { judgeLoad, judgeSize } from './load/judge.ts'
import { measureLoad } from './load/metrics.ts'
import { listReadings } from './load/readings.ts'
import { metricsOf } from './metrics.ts'
import { hostOf } from './names.ts'
import { listNotes } from './notes.ts'
import { type DriftOptions, isSelected, isWholeTable } from './options.ts'
import { findOutages, judgeOutages } from './outages/judge/outages.ts'
import { judgeRefusals } from './outages/judge/refused-clients.ts'
import { judgeEmpty, judgeForeign } from './outages/judge/whole-table.ts'
import { driftRules } from './rules.ts'
import { judgeShares } from './shares/judge.ts'
import { summarize } from './summary.ts'
import { enterNamespace } from './undo.ts'
import { fitToOrigin } from './without-keepalived.ts'

export function judgeDrift(facts: DriftFacts, options: DriftOptions): Finding {
  const finding = fitHints(judgeFacts(facts, options), facts.manager)
  return enterNamespace(finding, facts.table.ok ? facts.table.value.enter : undefined)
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
  // Those that are not selected are compared, too: they help to find out how long a jiffy is.
  const all = compare(expected.value, table.value, addresses, facts.health)
  if (all.excess) errors.push(reportExcess(config, all.services.length))
  const { strays, details } = setAside(all.strays, facts.otherOwner)
  const drift = select({ ...all, strays, services: attachHealth(all.services, facts.health) }, options)
  const { standbyScript } = facts
  // Without virtual servers, keepalived does not load the module.
  const lacksModule: boolean = table.value.noModule === true && all.services.length > 0
  if (standbyScript !== undefined && errors.length === 0 && !lacksModule) {
    const metrics = metricsOf({ ...drift, services: [] }, table.value, 0, options)
    const empty: Finding = reportLeftToScript('the IPVS table is empty', standbyScript)
    return { ...(ofRules.length === 0 ? empty : group(config, [...ofRules, empty])), metrics }
  }
  const problems = judgeTable(drift, table.value, config, options, errors.length > 0)
  const configured = all.services.map(each => each.expected.service)
  const rules: string | undefined = expected.value.origin === 'rules file' ? config : undefined
  const globals =
    isWholeTable(options) && table.value.services.length > 0 ? judgeGlobals(expected.value, table.value) : []
  const readings = listReadings(drift.services, table.value, facts.load, options)
  const byName = new Map(drift.services.map(each => [formatService(each.expected.service), each]))
  const findings = [
    ...problems
      .map(each => fitToOrigin(each, byName, rules, ofRules.length > 0))
      .map(each => blameOwner(each, facts.otherOwner, configured)),
    ...globals,
    ...errors,
    ...ofRules,
    ...judgeShares(drift.services, facts.shares),
    ...judgeLoad(drift.services, readings, table.value, facts.load, options),
  ]
  if (drift.services.length + errors.length + ofRules.length === 0) {
    findings.push(judgeNothing(config, expected.value, options))
  }
  const ofLoad = measureLoad(drift.services, readings, table.value, facts.load, options)
  const metrics = [...metricsOf(drift, table.value, globals.length, options), ...ofLoad]
  if (ofLoad.length > 0) findings.push(...judgeSize(listDriftLabels(options, facts)))
  const compared: string | undefined = expected.value.origin === 'table' ? undefined : config
  const summary = summarize(drift.services, findings, compared, table.value)
  const observed: Observed = {
    countsConnections: table.value.source !== 'save',
    withOtherRole: drift.services.flatMap(listWithOtherRole),
  }
  const notes: string[] = listNotes(all, drift.services, options)
  return { ...summary, details: [...summary.details, ...details], metrics, observed, notes }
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

/** All problems in the order of the rules: outages come first. */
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
