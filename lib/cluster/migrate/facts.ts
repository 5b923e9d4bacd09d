/** Infers the observed facts of a report before 0.12.0, which only has problems and perfdata. */

import type { ObservedFacts, RequestResult } from '@lvs/checks/facts'
import { parseEndpoint } from '@lvs/host/addresses'
import type { Json } from '@lvs/host/state'

type Metrics = ReadonlyMap<string, number | undefined>

export function inferFacts(report: Json): ObservedFacts {
  const facts: Json = inferFromMetrics(report)
  for (const problem of report.problems) addFromProblem(facts, problem)
  return facts
}

function addFromProblem(facts: Json, { rule, variant, state, about = {}, values = {} }: Json): void {
  const { instances = [], trackers = [], interfaces = [] } = about
  const add = (key: string, items: readonly unknown[]): void => {
    facts[key] ??= []
    facts[key].push(...items)
  }
  const addFailing = (kind: string, names: readonly string[]): void =>
    add(
      'failing',
      names.map(name => ({ kind, name, instances, hasTimedOut: `${values.logged}`.includes('timed') })),
    )
  if (rule === 'host-down') facts.isUp = false
  if (rule === 'agent-silent') facts.agentAnswers = false
  if (rule === 'keepalived-not-running') facts.keepalivedRuns = false
  if (rule === 'script-failed' || rule === 'no-takeover') addFailing('script', trackers)
  if (rule === 'interface-down') addFailing('interface', interfaces)
  if (rule === 'instance-stuck') add('stuck', instances)
  if (rule === 'sync-daemon-missing' && state === 'WARNING') facts.lacksSyncDaemon = true
  if ((rule === 'firewall' || rule === 'firewall-refuses') && variant === 'adverts')
    add('lostAdverts', [values.direction === 'out' ? 'out' : 'in'])
}

function inferFromMetrics(report: Json): ObservedFacts {
  const metrics: Metrics = new Map(
    report.metrics.toReversed().map(({ label, value }: Json) => [label, value]),
  )
  const isPositive = (label: string): boolean | undefined => {
    const value: number | undefined = metrics.get(label)
    return value === undefined ? undefined : value > 0
  }
  if (report.check === 'check_vip_service') return { requests: [inferRequest(report, metrics)] }
  if (report.check === 'check_ipvs_drift')
    return { countsConnections: metrics.get('active_connections') !== undefined }
  if (metrics.get('rta') !== undefined) return { answersPing: true }
  const needed: number | undefined = metrics.get('vips')
  if (report.check !== 'check_lvs_realserver' || needed === undefined) return {}
  return {
    listens: isPositive('services') ? isPositive('services_listening') : undefined,
    vips: { needed, bound: metrics.get('vips_bound'), elsewhere: metrics.get('vips_not_on_lo') ?? 0 },
    usesGatewayVip: isPositive('gateway_is_vip'),
  }
}

/** Infers the result of a test request, through the VIP and for each real server, from the problems and the perfdata. */
function inferRequest(report: Json, metrics: Metrics): RequestResult {
  const { protocol, state } = report
  const problems: Json[] = report.problems
  const isOfServers = ({ rule, about }: Json): boolean =>
    rule === 'realserver-failed' || (rule === 'cannot-ask' && about?.realServers !== undefined)
  const ofVip: Json[] = problems.filter(problem => !isOfServers(problem))
  const compared = problems.filter(({ rule }) => rule === 'realserver-failed' || rule === 'vip-failed')
  const failed = new Set(compared.flatMap(({ about }) => about?.realServers ?? []))
  // A real server with a time only counts as healthy if no other problem, and no `doubtful` server, may concern it.
  const isClear: boolean =
    compared.length === problems.length && compared.every(({ values }) => values?.doubtful === undefined)
  const answered = [...metrics].flatMap(([label, value]) => {
    const { host, port } = (label.endsWith('_time') && parseEndpoint(label.slice(0, -5))) || {}
    const isWell: boolean = isClear && value !== undefined && port !== undefined
    return isWell && host !== undefined && !failed.has(host)
      ? { address: host, port, answers: true, seconds: value }
      : []
  })
  const seconds: number | undefined = metrics.get('time')
  return {
    answers: ofVip.length === 0 || (ofVip.every(each => each.state === 'UNKNOWN') ? undefined : false),
    seconds,
    isUnconfirmed: protocol === 'UDP' && state === 'OK' && metrics.has('time') && seconds === undefined,
    servers: [...answered, ...[...failed].map(address => ({ address, answers: false }))],
  }
}
