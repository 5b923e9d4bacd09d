/**
 * Adds the observed facts to a report of a version before 0.12.0, which sent alarms and perfdata instead.
 * Only this file infers the facts from them.
 */

import { parseEndpoint } from '@lvs/checks/core'
import type { FailingTracker, ObservedFacts, RequestResult } from '@lvs/checks/facts'
import { joinObserved } from '#core/observed.ts'
import type { Report, SentProblem } from './answer.ts'
import { upgradeGap } from './older-gaps.ts'

export function upgradeReport(report: Report): Report {
  const { observed = inferFacts(report), unchecked } = report
  return { ...report, observed, ...(unchecked && { unchecked: unchecked.map(upgradeGap) }) }
}

function inferFacts(report: Report): ObservedFacts {
  return joinObserved([...report.problems.map(inferFromProblem), inferFromMetrics(report)])
}

function inferFromProblem({ rule, variant, state, about = {}, values = {} }: SentProblem): ObservedFacts {
  const { instances = [], trackers = [], interfaces = [] } = about
  const list = (kind: FailingTracker['kind'], names: readonly string[]): FailingTracker[] =>
    names.map(name => ({ kind, name, instances, hasTimedOut: `${values.logged}`.includes('timed') }))
  switch (rule) {
    case 'host-down':
      return { isUp: false }
    case 'agent-silent':
      return { agentAnswers: false }
    case 'keepalived-not-running':
      return { keepalivedRuns: false }
    case 'script-failed':
    case 'no-takeover':
      return { failing: list('script', trackers) }
    case 'interface-down':
      return { failing: list('interface', interfaces) }
    case 'instance-stuck':
      return { stuck: instances }
    case 'sync-daemon-missing':
      return state === 'WARNING' ? { lacksSyncDaemon: true } : {}
    case 'firewall':
    case 'firewall-refuses':
      return variant === 'adverts' ? { lostAdverts: [values.direction === 'out' ? 'out' : 'in'] } : {}
    default:
      return {}
  }
}

function inferFromMetrics(report: Report): ObservedFacts {
  const metrics = new Map(report.metrics.toReversed().map(({ label, value }) => [label, value]))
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

function inferRequest(
  { protocol, state, problems }: Report,
  metrics: ReadonlyMap<string, number | undefined>,
): RequestResult {
  const isOfServers = ({ rule, about }: SentProblem): boolean =>
    rule === 'realserver-failed' || (rule === 'cannot-ask' && about?.realServers !== undefined)
  const ofVip: SentProblem[] = problems.filter(problem => !isOfServers(problem))
  const compared = problems.filter(({ rule }) => rule === 'realserver-failed' || rule === 'vip-failed')
  const failed = new Set(compared.flatMap(({ about }) => about?.realServers ?? []))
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
