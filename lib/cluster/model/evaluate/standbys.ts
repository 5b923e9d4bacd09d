/** Reports the standbys that fail a request for a service which the directors serve themselves. */

import { formatLogCommand } from '@lvs/balancers/pools'
import { adviseNonlocalBind } from '@lvs/checks/rules'
import { familyOf } from '@lvs/host/addresses'
import { addLastingSteps, elsewhere, fix, type Hint, inspect, thisHost } from '@lvs/host/findings'
import { say } from '@lvs/plugin/text'
import { clusterRules } from '#rules/cluster.ts'
import { hasTrait } from '#rules/rule-index.ts'
import type { Facts } from '../facts.ts'
import type { RuleHandlers } from '../handlers.ts'
import { findProgram } from '../hosts.ts'
import { chooseSsCommand, nameService } from '../names.ts'
import type { ClusterParts, Service, Vip } from '../parts.ts'
import { findServedBy, isOfWebsite, type Problem, shareService } from '../problem.ts'
import type { ClusterSettings } from '../settings/settings.ts'

export const standbyHandlers: RuleHandlers = { 'standby-failed': { isDuplicate: isExplainedByAgent } }

/**
 * Returns one problem for each standby and service whose request fails only there.
 * `service.direct` has the response of each director at its own address. `doesHurt` means that clients would fail with it.
 */
export function judgeStandbys({ services, findings, findVip, findDirector }: Facts): Problem[] {
  const answers = services.flatMap(service => service.direct.map(each => ({ ...each, service })))
  return answers.flatMap(({ host, key, problem, service }): Problem | Problem[] => {
    const { vip, port } = service
    if (vip === undefined || problem === undefined) return []
    if (!isOwnFault(host, service, findings, findVip(vip))) return []
    const { name: program, unit, error } = findProgram(findDirector(host), key) ?? {}
    const logged: string = error === undefined ? '' : `. ${program} there has logged: ${error.text}`
    const name = nameService(service)
    const log: string | undefined = program && formatLogCommand({ name: program, unit })
    const action = hasTrait(problem.rule, 'certificate')
      ? fix(
          `On ${host}, install a valid certificate with its full chain, and reload ${program ?? 'the service'}`,
        )
      : error !== undefined && log !== undefined
        ? inspect(`On ${host}, read the whole error`, `sudo ${log}`)
        : inspect(
            `On ${host}, find the program. Read its log, and compare its settings with those on ${findVip(vip).holders[0] ?? 'the MASTER'}`,
            `sudo ${chooseSsCommand(service)} sport = :${port}`,
          )
    return {
      rule: 'standby-failed',
      variant: problem.rule,
      state: clusterRules['standby-failed'].state,
      text: problem.doesHurt
        ? say`${thisHost} would not serve after a failover: it fails the request for ${name} (${problem.symptom})${logged}`
        : say`the standby ${thisHost} still answers for ${name}, but with a problem (${problem.symptom})`,
      host,
      check: 'check_lvs_cluster',
      place: 'director',
      about: { vips: [vip], services: [key] },
      vips: new Set([vip]),
      services: new Set([service]),
      clients: 'nothing yet',
      values: { role: 'standby', reason: problem.rule, symptom: problem.symptom },
      actions: [elsewhere(action)],
      breaks: [],
    }
  })
}

/** True if a standby has a fault of its own, which the VIP owner does not have too. All directors may share a broken backend. */
function isOwnFault(host: string, service: Service, findings: readonly Problem[], { holders }: Vip): boolean {
  if (holders.includes(host) || service.answersOn(host).or(true)) return false
  const [own, ofVipOwner] = [[host], holders].map(hosts =>
    service.direct.find(each => hosts.includes(each.host)),
  )
  const ofVip = findings.filter(({ place, services }) => place === 'service' && services?.has(service))
  // The ways in which the request fails on the VIP owner and through the VIP. A summarizing finding has that rule in `reason`.
  const reasons = [ofVipOwner?.problem?.rule, ...ofVip.map(({ rule, values }) => values.reason ?? rule)]
  // Without a response of the VIP owner, only a working VIP shows that the backends work.
  return !reasons.includes(own?.problem?.rule) && (ofVipOwner !== undefined || ofVip.length === 0)
}

/** True if the agent of a standby explains why a request to it fails. */
function isExplainedByAgent(problem: Problem, all: readonly Problem[]): boolean {
  const isCause = ({ rule, values, breaks = [] }: Problem): boolean => {
    // A problem of a proxy's backend counts if it breaks a component. Any finding about the director's own service counts.
    const servedBy = findServedBy({ values })
    return servedBy === 'backend' ? breaks.length > 0 : servedBy === 'director' && rule !== problem.rule
  }
  return (
    !isOfWebsite(problem) &&
    all.some(other => other.host === problem.host && isCause(other) && shareService(problem, other))
  )
}

/**
 * Advises ip_nonlocal_bind if nothing listens on a standby, and the VIP owner shows that the program binds the VIP itself (`VIP
 * only`). The agent of the standby cannot find that out for every program that has failed to start.
 */
export function adviseOnAbsentVip(
  problem: Problem,
  { findVip, findDirector, settings }: ClusterParts & { readonly settings: ClusterSettings },
): Hint | undefined {
  const { host, values, actions, services = [] } = problem
  if (values.role !== 'standby' || !hasTrait(values.reason, 'no socket')) return undefined
  // The agent has found the program or a fix itself.
  if (values.unit !== undefined || 'listensOn' in values || actions[0]?.command !== undefined)
    return undefined
  const sysctls = settings.read(settings.of(host).sections.find(({ kind }) => kind === 'sysctl')) ?? []
  const isForbidden = (vip: string): boolean =>
    sysctls.some(({ name, value }) => name === `net.ipv${familyOf(vip)}.ip_nonlocal_bind` && value === '0')
  const vips: string[] = [...services].flatMap(({ key, vip }) => {
    const held = findDirector(findVip(vip).holders[0])?.sockets.find(socket => socket.key === key)
    return vip !== undefined && held?.socket === 'VIP only' && isForbidden(vip) ? vip : []
  })
  return vips.length === 0 ? undefined : addLastingSteps([adviseNonlocalBind(vips, undefined)])
}
