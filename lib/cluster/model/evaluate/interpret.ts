/** Reinterprets the finding of a single check, which sees only one host, with the facts of the other hosts. */

import { fix, makeReporter, thisHost } from '@lvs/checks/core'
import { namesAddress } from '@lvs/checks/parsers'
import { remoteRules, reportDirector as reportOfDirector } from '@lvs/checks/rules'
import { joinWords, type Phrase, say } from '@lvs/plugin/text'
import { namesOf } from '#core/lists.ts'
import type { Finding } from '#rules/findings.ts'
import { hasTrait } from '#rules/rule-index.ts'
import type { Facts } from '../facts.ts'
import { nameService } from '../names.ts'
import { toProblem } from '../normalize/findings.ts'
import type { FloatingRole } from '../normalize/floating-roles.ts'
import type { ClusterParts } from '../parts.ts'
import { type Problem, withRule } from '../problem.ts'
import { isLeftToScript } from '../table-scripts.ts'
import { findTrafficThresholds } from '../traffic.ts'
import { findFloatingRole, interpretForRole } from './floating-roles.ts'
import { isAnswerToDirector } from './gateways.ts'
import { isOfFollower } from './leaders.ts'
import { interpretSecondVipOwner, interpretUnanswered, isAboutVipOwner } from './vip-ownership.ts'

/** Returns what a finding means for the cluster; undefined if it is the usual state of this cluster. */
export function interpretFinding(finding: Problem, facts: Facts): Problem | undefined {
  if (isOfUnloadedVip(finding, facts)) return undefined
  if (hasTrait(finding.rule, 'silent host')) return interpretSilence(finding, facts)
  const role: FloatingRole | undefined = findFloatingRole(finding, facts)
  if (role !== undefined) return interpretForRole(finding, role)
  const unless = (isUsual: boolean): Problem | undefined => (isUsual ? undefined : finding)
  switch (finding.rule) {
    case 'script-failed':
    case 'no-takeover':
      return unless(isOfFollower(finding, facts))
    case 'pair-virtual-server':
      return unless(isLeftToScript(finding, facts))
    case 'gateway':
      return unless(isAnswerToDirector(finding, facts))
    case 'address-conflict':
      return unless(isAboutVipOwner(finding, facts))
    case 'listen-overflows':
      return unless(
        findTrafficThresholds(facts.snapshot.trafficSettings, finding.about.services ?? []) === undefined,
      )
    case 'split-brain':
    case 'duplicate-on-holder':
      return interpretSecondVipOwner(finding, facts)
    case 'vip-unanswered':
      return interpretUnanswered(finding, facts)
    case 'stale-neighbour':
      return interpretNeighbour(finding, facts)
    case 'login-refused':
      return interpretRefusal(finding, facts)
    default:
      return finding
  }
}

/**
 * True if a finding is about VIPs that keepalived has not loaded yet.
 * The checks of a director read its files, but such a VIP is not missing.
 */
function isOfUnloadedVip(
  { host, check, about: { vips = [] } }: Problem,
  { findDirector, index }: ClusterParts,
): boolean {
  const { from, loaded } = findDirector(host)?.origin ?? {}
  const isAhead: boolean = from === 'earlier answer' && loaded === 'no'
  return (
    isAhead && check !== 'check_keepalived_config' && vips.length > 0 && !vips.some(vip => index.isVip(vip))
  )
}

/**
 * Rewrites the finding of a silent host whose agent has responded.
 * That host is up, although it may drop ping, or be behind a jump host.
 */
function interpretSilence(finding: Problem, facts: Facts): Problem {
  const { rule, variant, host, check, about, report } = finding
  if (variant === 'up' || !facts.snapshot.views.some(view => view.host === host)) return finding
  const text: Phrase = say`${thisHost} does not answer ping, but its agent answers, so it is up`
  const data = { about, actions: [fix('Allow ping from the monitoring host, also in firewalls on the path')] }
  const ofServer = { ...data, case: 'in a cluster check, if its agent answers', variant: 'up' } as const
  const up: Finding =
    check === 'check_lvs_director'
      ? reportOfDirector('no-ping-reply', text, data)
      : makeReporter(remoteRules)(rule === 'unreachable' ? rule : 'no-reply', text, ofServer)
  return { ...toProblem(host, up, facts, check), report }
}

/**
 * Removes the links to other problems from a permanent neighbour entry on a director or real server.
 * Unlike a stale entry for a VIP, one that was set by hand says nothing about the clients.
 */
function interpretNeighbour(finding: Problem, { directors, realServers }: ClusterParts): Problem {
  const isOnMember: boolean = [...directors, ...realServers].some(({ name }) => name === finding.host)
  return isOnMember && finding.values.entry === 'permanent'
    ? { ...finding, breaks: [], explains: undefined }
    : finding
}

/**
 * Turns a refused login into an outage if the server refuses the address of a director.
 * It then refuses all clients of that proxy, not only the check.
 */
function interpretRefusal(finding: Problem, { directors }: ClusterParts): Problem {
  const { place, values, services: [service] = [] } = finding
  const proxy = directors.find(({ addresses }) =>
    addresses.some(address => namesAddress(`${values.error}`, address)),
  )
  if (place !== 'service' || service === undefined || proxy === undefined) return finding
  const names: string[] = namesOf(directors)
  const symptom: string = `the server refuses ${proxy.name}, and so all its clients: ${values.error}`
  return {
    ...withRule(finding, 'clients-rejected'),
    reportedRule: finding.rule,
    state: 'CRITICAL',
    clients: 'all fail',
    text: `${nameService(service)}: ${symptom}`,
    values: { reason: 'clients-rejected', symptom, namesCause: true },
    actions: [fix(`Let the server accept connections from ${joinWords(names, 3)}`)],
  }
}
