/**
 * Reports a broken return path with NAT: the responses of real servers must pass the director that has the VIP.
 * Only the whole cluster shows whether their gateway is on that director.
 */

import { fitToDirectors, showSnat } from '@lvs/checks/rules'
import { groupAlike } from '@lvs/host/data'
import { daemon, elsewhere, fix, inspect, thisHost } from '@lvs/host/findings'
import { joinWords, say } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import { report } from '#rules/cluster.ts'
import type { RuleHandlers } from '../handlers.ts'
import { toProblem } from '../normalize/findings.ts'
import type { ClusterParts } from '../parts.ts'
import { isUnanswered, type PlacedAction, type Problem } from '../problem.ts'
import { doubtGateway, isMeantForSnat } from './snat.ts'

export const gatewayHandlers: RuleHandlers = {
  gateway: { isUsual: isAnswerToDirector, interpret: doubtGateway, isDuplicate: isMeantForSnat },
}

/** Reports the gateways that are not on the director with the VIP. A service that responds needs none, as with SNAT. */
export function judgeGateways(parts: ClusterParts): Problem[] {
  const { findVip, directors } = parts
  const apart = [...parts.gateways].flatMap(([service, gateways]) => {
    const [holder, second] = findVip(service.vip).holders
    const isAway = (gateway: string): boolean =>
      findVip(gateway).instances.has(holder ?? '') && !findVip(gateway).holders.includes(holder ?? '')
    if (holder === undefined || second !== undefined || service.answers.or(false)) return []
    return gateways.every(isAway) ? { service, holder, gateway: findVip(gateways[0]) } : []
  })
  return groupAlike(apart, ({ holder, gateway }) => `${holder} ${gateway.address}`).map(same => {
    const [{ holder, gateway }] = same
    const vips: string[] = uniq(same.flatMap(({ service }) => service.vip ?? []))
    const others: string = joinWords(gateway.holders)
    const place: string = others === '' ? 'not' : `${others} has`
    const text = say`${thisHost} has ${joinWords(vips, 2)}, but ${place} ${gateway.address}, the gateway of the real servers`
    const readLog = fitToDirectors(
      directors.flatMap(({ name, manager }) => (name === holder ? { host: name, manager } : [])),
      name => inspect(`Find out on ${name} why it lacks the gateway`, daemon.log('-n 50')),
    )
    const join = elsewhere(
      fix('Put the instances of the VIP and of the gateway into one vrrp_sync_group, on all directors'),
    )
    const isSeen: boolean = same.some(({ service }) => !service.answers.or(true))
    const finding = report('gateway-apart', text, {
      case: isSeen ? undefined : 'if no request was sent',
      clients: isSeen ? 'all fail' : 'unknown',
      about: { vips, services: same.map(({ service }) => service.key) },
      values: { gateway: gateway.address, holders: others },
      actions: others === '' ? readLog : [join, ...readLog],
    })
    return toProblem(holder, finding, parts)
  })
}

/**
 * True if a real server reports the route to a client that is in fact a director.
 * It has taken a failed health check for a client, but a response to a director needs no gateway.
 */
function isAnswerToDirector({ values }: Problem, { directors }: ClusterParts): boolean {
  return (
    values.gateway === undefined && directors.some(({ addresses }) => addresses.includes(`${values.client}`))
  )
}

/**
 * Returns the steps to check the return path of a NAT service whose clients get no answer.
 * Nothing else may show that fault: health checks need no return path, and the agents behind NAT are often out of reach.
 */
export function adviseOnNat(problem: Problem, cluster: ClusterParts): PlacedAction[] {
  const { rule, shows, values, services, servers: named } = problem
  const [service] = services ?? []
  const servers = service?.servers.filter(({ method, isSorry }) => method === 'NAT' && !isSorry) ?? []
  const [holder] = cluster.findVip(service?.vip).holders
  // `wrong-source` names no server if only the port of the response is wrong, which is no matter of routing.
  const mayLackReturnPath: boolean =
    shows === 'answers' || (rule === 'wrong-source' && named !== undefined) || isUnanswered(problem)
  // `values.direct`: the real server fails a direct connection too, so its return path is not the cause.
  if (servers.length === 0 || holder === undefined || !mayLackReturnPath || values.direct) return []
  const hosts: string[] = [...(named ?? new Set(servers.map(({ address }) => cluster.index.nameOf(address))))]
  const route = inspect(`With NAT, the answers must pass ${holder}. Check the gateway`, 'ip route')
  const snat = inspect('If it should use SNAT or MASQUERADE, check both settings', showSnat)
  return [
    [`next step on ${joinWords(hosts, 3)}`, route],
    [`then on ${holder}, as root`, snat],
  ]
}
