/**
 * Reports SNAT rules without effect. Real servers behind NAT need the director as their gateway, unless it uses SNAT, so this
 * file also decides whether their `gateway` problems count.
 */

import { isListedInExplains, setSysctls } from '@lvs/checks/rules'
import { findNamed, groupAlike, keysOf, type Setting } from '@lvs/host/data'
import { type Action, fix, thisHost } from '@lvs/host/findings'
import { contains, readAddressRange } from '@lvs/host/firewall'
import { say } from '@lvs/plugin/text'
import { report } from '#rules/cluster.ts'
import type { Facts } from '../facts.ts'
import { toProblem } from '../normalize/findings.ts'
import type { Service } from '../parts.ts'
import { listVipsOf, type Problem } from '../problem.ts'
import { ClusterSettings } from '../settings/settings.ts'
import { listTargets } from '../target-names.ts'

const conntrack: string = 'net.ipv4.vs.conntrack'

/** Reports the SNAT rules of failing services that do nothing, because the tables of NAT do not see the packets of IPVS. */
export function judgeSnat(facts: Facts): Problem[] {
  const { services, findings, snapshot, findVip } = facts
  // These findings show that forwarded clients get no response. One that names no service concerns all.
  const unanswered: Problem[] = findings.filter(({ shows }) => shows === 'answers')
  const fails = (service: Service): boolean =>
    !service.answers.or(true) || unanswered.some(({ services }) => services?.has(service) ?? true)
  const failing: Service[] = services.filter(
    service => service.servers.some(({ method }) => method === 'NAT') && fails(service),
  )
  if (failing.length === 0) return []
  const settings = new ClusterSettings(snapshot, facts, [], [])
  const found = failing.flatMap(service =>
    findVip(service.vip).holders.flatMap(host =>
      findNamed(settings.list(host, 'sysctl'), conntrack)?.value === '0' &&
      settings.list(host, 'filter').some(rule => translates(rule, service))
        ? { host, service }
        : [],
    ),
  )
  const hasOnlyNat: boolean = services.every(({ servers }) => servers.every(({ method }) => method === 'NAT'))
  const action: Action = hasOnlyNat
    ? setSysctls([[conntrack, 1]], 'On all directors, let the rule see the packets of IPVS')
    : fix(
        `On all directors, exempt the services with DR or TUN from connection tracking, and then set ${conntrack}=1`,
      )
  return groupAlike(found, ({ host }) => host).map(same => {
    const own: Service[] = same.map(({ service }) => service)
    const text = say`${thisHost} has an SNAT rule for ${listTargets(own)}, but it does nothing while ${conntrack} is 0`
    const about = { vips: listVipsOf(own), services: keysOf(own) }
    return toProblem(
      same[0].host,
      report('snat-without-conntrack', text, { about, actions: [action] }),
      facts,
    )
  })
}

/**
 * True if a firewall rule does SNAT for IPVS, this service or its servers.
 * Any other SNAT rule may only let the servers reach the internet. A rule with a negation (`!`) never counts.
 */
function translates(rule: Setting, { vip, servers }: Service): boolean {
  if (!/\b(?:masquerade|snat)\b/i.test(rule.value) || rule.value.includes('!')) return false
  const [, network] = /(?:^|\s)(?:--vaddr|-d|daddr) ([\da-f.:/]+)/.exec(rule.value) ?? []
  if (network === undefined) return rule.value.includes('ipvs')
  const addresses: string[] = [vip ?? [], ...servers.map(({ address }) => address)].flat()
  return addresses.some(address => contains(readAddressRange(network), readAddressRange(address)))
}

/** True if faults of NAT on the directors explain this `gateway` problem for all its VIPs: they are meant to use SNAT. */
export function isMeantForSnat(problem: Problem, all: readonly Problem[]): boolean {
  const covered = all.flatMap(each =>
    each.breaks?.includes('NAT') && isListedInExplains(each, problem) ? [...(each.vips ?? [])] : [],
  )
  return covered.length > 0 && (problem.vips?.isSubsetOf(new Set(covered)) ?? true)
}

/**
 * Marks a `gateway` problem as one of two possible causes (`hasRival`) if its route would be right with SNAT, and the firewall of
 * an active director is unknown.
 * A settings section of the kind `filter` has `used` if the agent could read the firewall.
 */
export function doubtGateway(finding: Problem, { directors, snapshot }: Facts): Problem {
  const showsFirewall = (name: string): boolean =>
    snapshot.views.some(
      ({ host, settings }) => host === name && settings?.some(({ kind, used }) => kind === 'filter' && used),
    )
  const isUndecided: boolean =
    finding.values.mayUseSnat === true &&
    !directors.every(({ name, isActive }) => !isActive || showsFirewall(name))
  return isUndecided ? { ...finding, hasRival: true } : finding
}
