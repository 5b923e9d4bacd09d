/**
 * Finds VIPs that several directors have (split brain) or none, and refines the findings of check_vip_conflict with that
 * knowledge.
 */

import { fitToDirectors } from '@lvs/checks/advice'
import {
  type Action,
  addressesOf,
  daemon,
  elsewhere,
  groupAlike,
  type Hint,
  inspect,
  runAfter,
  unique,
} from '@lvs/checks/core'
import { joinWords } from '@lvs/plugin/text'
import type { RuleId } from '#rules/findings.ts'
import { findLinks } from '#rules/rule-index.ts'
import type { Facts } from '../facts.ts'
import type { ClusterParts, Vip } from '../parts.ts'
import { type Problem, withRule } from '../problem.ts'

const check = 'check_vip_conflict'

export const checkAdverts: Action = elsewhere(
  inspect('On each director, check that the adverts of the other one arrive', 'tcpdump -c 20 -ni any vrrp'),
)

/**
 * Reports VIPs with several owners or none.
 * Each director sees who responds for a VIP, but only their agents together know which of them has it.
 */
export function judgeOwnership(facts: Facts): Problem[] {
  const doubled: Vip[] = facts.vips.filter(vip => vip.floating === undefined && isDoubled(vip))
  return [...reportDoubled(doubled), ...reportOrphans(facts)]
}

export function isDoubled({ instances, holders }: Vip): boolean {
  return instances.size > 0 && holders.length > 1
}

/**
 * Turns a reported split brain into an address conflict if only one director has the VIP. check_vip_conflict cannot tell the
 * other director from a foreign host.
 */
export function interpretSecondVipOwner(finding: Problem, { findVip }: ClusterParts): Problem {
  const { rule: reportedRule, servers, values, actions } = finding
  const vips: Vip[] = [...(finding.vips ?? [])].map(findVip)
  if (vips.some(isDoubled) || !vips[0]?.isCertain || vips[0].holders.length === 0) return finding
  const rule: RuleId =
    servers !== undefined || values.isRealServer ? 'realserver-answers' : 'address-conflict'
  // Unless the kernel has disabled the VIP, the second action is for two directors.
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
export function interpretUnanswered(finding: Problem, parts: ClusterParts): Problem {
  return hasManager(parts) ? { ...finding, actions: adviseStatus(parts) } : finding
}

function hasManager({ directors }: ClusterParts): boolean {
  return directors.some(({ manager }) => manager !== undefined)
}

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
export function isAboutVipOwner({ host, vips = new Set() }: Problem, { findings, findVip }: Facts): boolean {
  const isContent = (name: string) =>
    name !== host && !findings.some(other => other.host === name && other.check === check)
  return vips.size > 0 && [...vips].every(vip => findVip(vip).holders.some(isContent))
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
  if (findings.some(({ rule }) => rule === 'vip-unanswered')) return []
  const failing = findings.flatMap(({ place, state, vips = [] }) =>
    (place === 'VIP' || place === 'service') && state === 'CRITICAL' ? [...vips] : [],
  )
  const orphans = unique(failing).filter(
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
  const clients = rule === 'split-brain' ? 'some fail' : 'all fail'
  const data = { about: { vips }, vips: new Set(vips), clients, values: {}, actions } as const
  return { rule, state: 'CRITICAL', text, host, check, place: 'VIP', ...data, ...findLinks(check, { rule }) }
}
