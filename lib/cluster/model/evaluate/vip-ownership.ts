/**
 * Finds VIPs that several directors have (split brain) or none, and refines the findings of check_vip_conflict with that
 * knowledge.
 */

import { fitToDirectors } from '@lvs/checks/rules'
import { addressesOf } from '@lvs/host/addresses'
import { groupAlike, hasNamed } from '@lvs/host/data'
import { type Action, daemon, elsewhere, fix, type Hint, inspect, runAfter } from '@lvs/host/findings'
import { joinWords } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import type { RuleId } from '#rules/findings.ts'
import { findLinks, findRule } from '#rules/rule-index.ts'
import { listAllHosts } from '#wire/all-hosts.ts'
import type { Facts } from '../facts.ts'
import type { RuleHandler, RuleHandlers } from '../handlers.ts'
import type { ClusterParts, Vip } from '../parts.ts'
import { type Problem, withRule } from '../problem.ts'

const check = 'check_vip_conflict'

export const checkAdverts: Action = elsewhere(
  inspect('On each director, check that the adverts of the other one arrive', 'tcpdump -c 20 -ni any vrrp'),
)

const ofSecondOwner: RuleHandler = { interpret: interpretSecondVipOwner, isDuplicate: isSecondVipOwnerKnown }

/**
 * The hooks for single rules: `isUsual` drops a finding, `interpret` rewrites it, `isDuplicate` drops it in favour of another
 * problem, and `advise` changes its actions.
 */
export const ownershipHandlers: RuleHandlers = {
  'address-conflict': { isUsual: isAboutVipOwner },
  'duplicate-on-holder': ofSecondOwner,
  'realserver-answers': {
    advise: (problem, _, parts) => ({ ...problem, actions: adviseOnTakenVip(problem, parts) }),
  },
  'split-brain': ofSecondOwner,
  'stale-neighbour': { interpret: interpretNeighbour },
  'vip-unanswered': { interpret: interpretUnanswered, isDuplicate: isOnSilentLink },
}

/**
 * Reports VIPs with several owners or none.
 * Each director sees who responds for a VIP, but only their agents together know which of them has it.
 */
export function judgeOwnership(facts: Facts): Problem[] {
  const doubled: Vip[] = facts.vips.filter(vip => vip.floating === undefined && isDoubled(vip))
  return [...reportDoubled(doubled), ...reportOrphans(facts)]
}

/** True if several directors have a VIP of VRRP. Without an instance, any number of directors may have it. */
function isDoubled({ instances, holders }: Vip): boolean {
  return instances.size > 0 && holders.length > 1
}

/**
 * Turns a reported split brain into an address conflict, or into a real server that answers, if only one director has the VIP.
 * check_vip_conflict cannot tell the other director from a foreign host. `reportedRule` keeps the original rule.
 */
function interpretSecondVipOwner(finding: Problem, { findVip }: ClusterParts): Problem {
  const { rule: reportedRule, servers, values, actions } = finding
  const vips: Vip[] = [...(finding.vips ?? [])].map(findVip)
  // The finding stays if two directors do have the VIP, if a director has not reported on it, or if none has it.
  if (vips.some(isDoubled) || !vips[0]?.isCertain || vips[0].holders.length === 0) return finding
  const rule: RuleId =
    servers !== undefined || values.isRealServer ? 'realserver-answers' : 'address-conflict'
  // The second action is for two directors, so it is dropped, unless duplicate address detection has disabled the VIP.
  return {
    ...withRule(finding, rule, finding.variant),
    reportedRule,
    actions: values.dadFailed ? actions : actions.slice(0, 1),
  }
}

/**
 * Fits the actions for an unanswered VIP to the directors. check_vip_conflict does not know how the other directors run
 * keepalived.
 */
function interpretUnanswered(finding: Problem, parts: ClusterParts): Problem {
  return hasManager(parts) ? { ...finding, actions: adviseStatus(parts) } : finding
}

/** True if the director that has asked receives nothing on that interface, so it cannot hear the VIP owner either. */
function isOnSilentLink({ host, values }: Problem, all: readonly Problem[]): boolean {
  return all.some(
    other =>
      other.breaks?.includes('interface') &&
      other.host === host &&
      other.interfaces?.has(`${values.interface}`),
  )
}

/** True if a director runs keepalived in another way than as keepalived.service, such as in a container. */
function hasManager({ directors }: ClusterParts): boolean {
  return directors.some(({ manager }) => manager !== undefined)
}

/** Returns the actions that show the status of keepalived, one for each way in which the directors run it. */
function adviseStatus(parts: ClusterParts): Hint {
  const isOwnOnly: boolean = parts.isOneHost && hasManager(parts)
  return fitToDirectors(
    parts.directors.map(({ name, manager }) => ({ host: name, manager })),
    (names, isAll) => runAfter(`On ${isAll && !isOwnOnly ? 'each director' : names},`, daemon.status, 'look'),
  )
}

/**
 * True if the unknown host in an address conflict is the VIP owner. A BACKUP may not know the MASTER on a second network.
 * If the MASTER sees no other host, it is the unknown one itself.
 */
function isAboutVipOwner({ host, vips = new Set() }: Problem, { findings, findVip }: Facts): boolean {
  const seesNoConflict = (name: string) =>
    name !== host && !findings.some(other => other.host === name && other.check === check)
  return vips.size > 0 && [...vips].every(vip => findVip(vip).holders.some(seesNoConflict))
}

function reportDoubled(vips: readonly Vip[]): Problem[] {
  return groupAlike(vips, ({ holders }) => joinWords(holders)).map(same => {
    const [{ holders: hosts }] = same
    const own: string[] = addressesOf(same)
    const text = `${joinWords(hosts)} ${hosts.length === 2 ? 'both' : 'all'} answer for ${joinWords(own, 2)}`
    return report('split-brain', text, [checkAdverts], hosts.toSorted()[0] ?? '', own)
  })
}

/** Reports failing VIPs that no director has. This is for directors that cannot send ARP requests. */
function reportOrphans(facts: Facts): Problem[] {
  const { findings, findVip } = facts
  // If a director has sent ARP requests, check_vip_conflict has reported this already.
  if (findings.some(({ rule }) => rule === 'vip-unanswered')) return []
  const failing = findings.flatMap(({ place, state, vips = [] }) =>
    (place === 'VIP' || place === 'service') && state === 'CRITICAL' ? [...vips] : [],
  )
  const orphans = uniq(failing).filter(
    vip => findVip(vip).instances.size > 0 && !findVip(vip).hasMaster.or(true),
  )
  if (orphans.length === 0) return []
  return [
    report(
      'vip-unanswered',
      `no director has ${joinWords(orphans, 2)}`,
      adviseStatus(facts),
      orphans[0] ?? '',
      orphans,
    ),
  ]
}

function report(
  rule: 'split-brain' | 'vip-unanswered',
  text: string,
  actions: Hint,
  host: string,
  vips: readonly string[],
): Problem {
  const { clients = 'unknown' } = findRule(check, rule) ?? {}
  const data = { about: { vips }, vips: new Set(vips), clients, values: {}, actions } as const
  return { rule, state: 'CRITICAL', text, host, check, place: 'VIP', ...data, ...findLinks(check, { rule }) }
}

/**
 * True if another problem shows the second owner of a VIP better. For two directors, that is the one of judgeOwnership().
 * For a foreign host (then `reportedRule` is set), it is that of the VIP owner: the other directors see two unknown hosts.
 */
function isSecondVipOwnerKnown(
  problem: Problem,
  all: readonly Problem[],
  { findVip }: ClusterParts,
): boolean {
  const { report, reportedRule, host, vips = new Set() } = problem
  if (reportedRule === undefined) return report !== undefined && vips.values().map(findVip).some(isDoubled)
  const [vip = ''] = vips
  const [holder] = findVip(vip).holders
  return (
    host !== holder && all.some(other => other.host === holder && other.reportedRule && other.vips?.has(vip))
  )
}

/**
 * Returns the actions for a real server that responds for a VIP.
 * The ARP settings only hide a VIP: behind NAT, the real server would still keep the packets for that address.
 */
function adviseOnTakenVip(
  { actions, servers, vips, isDoubted }: Problem,
  { services, index }: ClusterParts,
): Hint {
  if (isDoubted || servers === undefined || vips === undefined) return actions
  const uses = services
    .flatMap(service => service.servers)
    .filter(({ address }) => servers.has(index.nameOf(address)))
  if (uses.length === 0 || uses.some(({ method }) => method !== 'NAT')) return actions
  const text: string = `On ${joinWords([...servers], 3)}, remove ${joinWords([...vips], 3)}: with NAT, only a director may have a VIP`
  return [elsewhere(fix(text))]
}

/**
 * Keeps a permanent neighbour entry on a director or real server from being the cause of other problems.
 * Unlike a stale entry for a VIP, one that was set by hand says nothing about the clients.
 */
function interpretNeighbour(finding: Problem, parts: ClusterParts): Problem {
  const isOnMember: boolean = hasNamed(listAllHosts(parts), finding.host)
  return isOnMember && finding.values.entry === 'permanent'
    ? { ...finding, breaks: [], explains: undefined }
    : finding
}
