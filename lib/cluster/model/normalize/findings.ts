/** Converts the findings of the single checks into the problems of the cluster model. */

import { groupAlike, hasNamed } from '@lvs/host/data'
import type { Subjects } from '#load/plan/address-index.ts'
import type { Finding } from '#rules/findings.ts'
import { findLinks, findRule, hasTrait } from '#rules/rule-index.ts'
import type { ProblemData, Report, SentProblem } from '#wire/report.ts'
import type { Snapshot } from '#wire/snapshot.ts'
import type { ClusterParts, Service } from '../parts.ts'
import { findServedBy, type Place, type Problem } from '../problem.ts'
import { listProxyTrees } from '../trees.ts'
import { indexTunnels, isOfKnownTunnel, type Tunnels } from './tunnels.ts'

type Origin = Pick<Report, 'host' | 'check' | 'peer' | 'port' | 'protocol'>

type Content = ProblemData & Pick<Problem, 'rule' | 'variant' | 'state' | 'text'>

/** The maximum number of problems from one host, so that a broken agent cannot slow down the analysis. */
const maxPerHost: number = 200

/**
 * Returns the problems that the single checks have reported. It drops the findings of an agent about pools and tunnels if that
 * agent has sent the facts too, because the cluster then judges these itself.
 */
export function readFindings(snapshot: Snapshot, parts: ClusterParts): Problem[] {
  const withTree = new Set(listProxyTrees(parts).map(({ director }) => director))
  const tunnels: Tunnels = indexTunnels(snapshot, parts)
  // The rules with the trait `of backend` are about the pools of a proxy.
  const hasFacts = (finding: Problem): boolean =>
    hasTrait(finding.rule, 'of backend') ? withTree.has(finding.host) : isOfKnownTunnel(finding, tunnels)
  const all: Problem[] = snapshot.reports
    .flatMap(report => report.problems.map(sent => ({ ...readSentProblem(sent, report, parts), report })))
    .filter(each => !hasFacts(each))
  return groupAlike(all, ({ host }) => host).flatMap(problems => problems.slice(0, maxPerHost))
}

export function readSentProblem(sent: SentProblem, origin: Origin, parts: ClusterParts): Problem {
  const { rule, state, phrase: text = sent.text } = sent
  // `standby-unready` has the rule behind it in `values.reason`. That becomes the variant, because a cause can only name its
  // effects as `RULE:VARIANT`.
  const variant: string | undefined = rule === 'standby-unready' ? sent.values?.reason : sent.variant
  return locate({ rule, variant, state, text, ...readData(sent, origin.check) }, origin, parts)
}

/** Converts a finding about a host into a problem. `check` names the check whose rule table has the rule. */
export function toProblem(
  host: string,
  finding: Finding,
  parts: ClusterParts,
  check: string = 'check_lvs_cluster',
): Problem {
  const { rule = 'not-checked', variant, state, text } = finding
  const { about = {}, clients = 'unknown', values = {}, actions = [] } = finding
  return locate({ rule, variant, state, text, about, clients, values, actions }, { host, check }, parts)
}

/** Adds the place of a problem, the parts of the cluster that it is about, and the causal links of its rule. */
function locate(content: Content, origin: Origin, parts: ClusterParts): Problem {
  const { host, check, peer } = origin
  const place: Place = findPlace(content, origin, parts)
  const subjects: Subjects<Service> = parts.index.findSubjects(origin, content.about)
  const ofServer = place === 'real server' && {
    servers: new Set([host]),
    services: subjects.services ?? parts.index.findServed(host, content.values),
  }
  // A `guess` is a rule that only counts while a VIP fails for no proven reason.
  const isAssumed: boolean = hasTrait(content.rule, 'guess') || assumesInterface(content)
  return {
    ...content,
    host,
    check,
    peer,
    place,
    isAssumed,
    ...subjects,
    ...ofServer,
    ...findLinks(check, content),
  }
}

/**
 * True if a finding about the return path (`way back`) of a VIP owner rests on an assumption: its check can only guess the
 * interface on which clients arrive. `no-route-back` is certain, as for a missing route, unless it blames a route that exists:
 * one through a `gateway`, or with the `cause` `device NAME` or `detour GATEWAY`.
 */
function assumesInterface({ rule, values: { role, cause, gateway } }: Content): boolean {
  if (role !== 'holder' || !hasTrait(rule, 'way back')) return false
  return rule !== 'no-route-back' || gateway !== undefined || /^(?:device|detour) /.test(`${cause}`)
}

/**
 * Returns where to search for the problem. A check on a host that has no result (UNKNOWN, `no result`) only concerns that host.
 * check_lvs_realserver also runs on a director that serves a VIP itself, and findServedBy() tells these findings apart.
 */
function findPlace({ rule, state, values }: Content, { host, check }: Origin, parts: ClusterParts): Place {
  if (check === 'check_vip_service') return 'service'
  if (check === 'check_vip_ping' || (check === 'check_vip_conflict' && state !== 'UNKNOWN')) return 'VIP'
  if (
    check === 'check_lvs_realserver' &&
    findServedBy({ values }) === 'real server' &&
    !hasTrait(rule, 'no result')
  )
    return 'real server'
  if (parts.findDirector(host) !== undefined) return 'director'
  return hasNamed(parts.realServers, host) ? 'real server' : 'monitoring host'
}

function readData(problem: SentProblem, check: string): ProblemData {
  const { rule, state, about = {}, values = {}, actions = [] } = problem
  const usual = state === 'UNKNOWN' ? 'unknown' : (findRule(check, rule)?.clients ?? 'nothing yet')
  return { about, clients: problem.clients ?? usual, values, actions }
}
