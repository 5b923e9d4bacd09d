import { type Action, fix, look, runCommand } from '../../core/action.ts'
import { type Finding, group, state } from '../../core/finding.ts'
import { count } from '../../core/text.ts'
import { compare, countUp, type Drift, isAsConfigured, type ServiceDrift } from './compare/compare.ts'
import { judgeServers } from './differences/judge/real-servers.ts'
import {
  judgeSettings,
  judgeStrayServers,
  judgeStrays,
  judgeTimeouts,
} from './differences/judge/virtual-servers.ts'
import type { DriftFacts, ExpectedFacts, TableFacts } from './facts.ts'
import { type FailedHosts, findFailedHosts, isFailed } from './health/judge/failed-hosts.ts'
import { judgeHosts } from './health/judge/hosts.ts'
import { attachHealth } from './health/judge/reasons.ts'
import { judgeIgnored } from './health/judge/still-used.ts'
import { judgeErrors } from './inputs/judge.ts'
import { metricsOf, sum } from './metrics.ts'
import { aboutServices, hostOf, nameService, placeOf } from './names.ts'
import { type DriftOptions, isSelected } from './options.ts'
import { describeService } from './outages/judge/describe-down.ts'
import { findOutage } from './outages/judge/find-outage.ts'
import { judgeOutages } from './outages/judge/outages.ts'
import { judgeRefusals } from './outages/judge/refused-clients.ts'
import { judgeForeign } from './outages/judge/whole-table.ts'
import { driftRules, report } from './rules.ts'

/** Judges whether the kernel's IPVS table is as configured. */
export function judgeDrift(facts: DriftFacts, options: DriftOptions): Finding {
  const { config, expected, table, addresses } = facts
  if (!expected.ok)
    return report('config-unreadable', expected.text, {
      values: { config, failure: expected.kind },
      actions: expected.hint,
    })
  const errors = judgeErrors(expected.value, config)
  if (!table.ok) {
    const failed = report('table-unreadable', table.text, {
      values: { failure: table.kind },
      actions: table.hint,
    })
    return errors.length === 0 ? failed : group(`${config} and the IPVS table`, [failed, ...errors])
  }
  // Those that are not selected are compared, too: they help to find out how long a jiffy is.
  const all = compare(expected.value, table.value, addresses)
  if (all.excess) {
    const text = `${config} has too many virtual servers: only the first ${all.services.length} were compared`
    errors.push(report('config-error', text, { values: { compared: all.services.length } }))
  }
  const drift = select({ ...all, services: attachHealth(all.services, facts.health) }, options)
  const findings = [...judgeTable(drift, table.value, config, options, errors.length > 0), ...errors]
  if (drift.services.length === 0 && errors.length === 0) {
    findings.push(judgeNothing(config, expected.value, options))
  }
  const metrics = metricsOf(drift, table.value, options)
  return { ...summarize(drift.services, findings, config, describeSource(table.value)), metrics }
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
  const outages = new Map(
    services.flatMap(each => {
      const outage = findOutage(each)
      return outage === undefined ? [] : [[each, outage]]
    }),
  )
  const findings = [
    ...judgeOutages(outages, hosts, canRepair),
    ...judgeRefusals(services),
    ...judgeIgnored(services),
    ...judgeHosts(hosts, outages, options, canRepair),
    ...judgeServers(
      services.map(each => (outages.has(each) ? ignoreDown(each) : ignoreHosts(each, hosts))),
      options,
      canRepair,
    ),
    ...judgeSettings(services, canRepair),
    ...judgeStrayServers(services, canRepair),
    ...judgeStrays(strays, config, canRepair, hasErrors),
    ...judgeTimeouts(inconsistentTimeouts, config),
  ]
  const rules = Object.keys(driftRules)
  const rankOf = ({ rule = '' }: Finding) => rules.indexOf(rule)
  return findings.toSorted((a, b) => rankOf(a) - rankOf(b))
}

/** An outage already names the real servers that are down. */
function ignoreDown(drift: ServiceDrift): ServiceDrift {
  return { ...drift, pairs: drift.pairs.filter(({ status }) => status === 'up' || status === 'drained') }
}

/** The findings about hosts name them already. */
function ignoreHosts(drift: ServiceDrift, hosts: FailedHosts): ServiceDrift {
  return {
    ...drift,
    pairs: drift.pairs.filter(pair => !isFailed(pair) || hosts.get(hostOf(pair))?.isSpread !== true),
  }
}

/** An empty table is one problem, however many virtual servers are missing. */
function judgeEmpty(services: readonly ServiceDrift[], table: TableFacts, config: string): Finding {
  const [first] = services
  const { service, block } = first?.expected ?? {}
  const isOne = services.length === 1 && service !== undefined && block !== undefined
  const expected = isOne
    ? `${nameService(service)} (${placeOf(block.mark)})`
    : `${count(services.length, 'virtual server')} from ${config}`
  const reason = table.noModule === true ? 'the kernel module ip_vs is not loaded' : 'the IPVS table is empty'
  return report('virtual-server-missing', `${reason}, expected ${expected}`, {
    about: aboutServices(services),
    values: { inTable: 0, noModule: table.noModule },
    actions: table.saved === true ? [] : [adviseStart(table)],
  })
}

function adviseStart({ noModule, pid }: TableFacts): Action {
  if (noModule === true)
    return fix('Load the module, then restart keepalived', 'modprobe ip_vs; systemctl restart keepalived')
  if (pid === undefined) return runCommand('systemctl start keepalived', 'Start keepalived')
  return fix(
    'Restart keepalived, because a reload does not restore the table',
    'systemctl restart keepalived',
  )
}

function judgeNothing(
  config: string,
  { conditional, configId }: ExpectedFacts,
  options: DriftOptions,
): Finding {
  const isFiltered = options['virtual-server'].length > 0 || options.ignore.length > 0
  const text = `${config} has no virtual server${isFiltered ? ' that --virtual-server and --ignore select' : ''}`
  const actions = conditional ? [look(`Check --config-id: lines with @ID were read for ${configId}`)] : []
  return report('nothing-configured', text, { values: { config, isFiltered }, actions })
}

function describeSource({ pid, source, from }: TableFacts): string {
  const whose =
    pid === undefined || source !== 'proc' ? '' : ` (network namespace of keepalived, process ${pid})`
  return `the table was read from ${from}${whose}`
}

function summarize(
  services: readonly ServiceDrift[],
  findings: readonly Finding[],
  config: string,
  source: string,
): Finding {
  const servers = sum(services, ({ expected }) => expected.servers.length)
  const all = `${count(services.length, 'virtual server')} with ${count(servers, 'real server')}`
  const overview = services.flatMap(describeService)
  const details = [source, ...overview]
  const [only] = findings
  if (only === undefined) return state('OK', `the IPVS table matches ${config}: ${all}`, { details })
  if (findings.length === 1 && only.state !== 'OK') return { ...only, details }
  const same = `${services.filter(isAsConfigured).length} of ${count(services.length, 'virtual server')}`
  const rest = state('OK', `${same} as configured`, { details: overview })
  const text = `${count(services.length, 'virtual server')} in ${config}, ${sum(services, countUp)} of ${count(servers, 'real server')} up`
  return group(text, services.length === 0 ? findings : [...findings, rest], { details: [source] })
}
