/**
 * Decides from the results of check_lvs_realserver whether a new server is ready.
 * By NRPE, these results may be about other services too. `observed.checked` says which VIPs and ports a result covers.
 * `vips` of a server is the VIP of its service, or all that a firewall mark may stand for. `isLocal`: it is the director itself.
 */

import type { CheckedVip, ObservedFacts } from '@lvs/checks/facts'
import { judgeUnpacking, judgeUnprepared } from '@lvs/checks/rules'
import {
  familyOf,
  isInSubnet,
  keyOfService,
  listPorts,
  namePorts,
  type ServicePort,
} from '@lvs/host/addresses'
import { joinWords } from '@lvs/plugin/text'
import { dependsOnTunnelType } from '#model/normalize/tunnels.ts'
import type { RuleId } from '#rules/findings.ts'
import { findLinks, hasTrait } from '#rules/rule-index.ts'
import type { SentProblem } from '#wire/report.ts'
import { summarize } from '#wire/summarize.ts'
import type { TunnelEnds } from '#wire/tunnels.ts'
import type { NewServer } from './new-servers.ts'

/** The result of one call of check_lvs_realserver. */
export interface CheckResult {
  readonly observed?: ObservedFacts | undefined
  readonly problems: readonly SentProblem[]
}

/** Everything that is known about the host of a new server. */
export interface NewServerEvidence {
  readonly name: string
  readonly results: readonly CheckResult[]
  readonly tunnelEnds?: TunnelEnds | undefined
  /** True if the agent has checked all VIPs and all open ports of the host. */
  readonly isComplete?: boolean
  /** With `isComplete`: the networks whose packets the host accepts. Absent if a rule may redirect clients. */
  readonly accepted?: readonly { readonly address: string; readonly prefix: number }[] | undefined
  /** Why the agent has not responded. */
  readonly silence?: string | undefined
  /** The VIPs that the host has as MASTER, if it is a director. */
  readonly held: readonly string[]
  /** True if the user has confirmed that the host is ready. */
  readonly isConfirmed: boolean
}

export interface Readiness {
  readonly server: NewServer
  /** The name of the host of the server. */
  readonly name: string
  /** True if the host is a director that has the VIP anyway. A check then does not show what it has after a failover. */
  readonly isMaster: boolean
  /** Who has confirmed the VIP or the return path of the server. */
  readonly proof?: 'agent' | 'user'
  /** The problems in the state WARNING or CRITICAL. */
  readonly problems: readonly SentProblem[]
  /** Why the VIP or the return path of the server is unknown. */
  readonly doubt?: string | undefined
}

/**
 * Decides whether a new server is ready: it has the VIP, or with NAT a return path, and a program on each port.
 * It collects the problems of its service, adds what the host lacks, and then finds out what the results leave in doubt.
 * `working` are the results of other servers behind NAT whose clients get responses.
 */
export function findReadiness(
  server: NewServer,
  evidence: NewServerEvidence,
  working: readonly CheckResult[],
): Readiness {
  const { name, isConfirmed } = evidence
  const results = evidence.results.filter(result => listChecked(server, result).length > 0)
  const found: SentProblem[] = correctTunnel(
    results.flatMap(result => result.problems.filter(problem => isAbout(server, problem, result))),
    server,
    evidence,
  )
  const returnPath = server.method === 'NAT' ? judgeReturnPath(server, results, found, working) : undefined
  // Skip what the check has reported itself. Its rule `drained` stands for a missing VIP and a stopped service together.
  const absent: SentProblem[] = judgeAbsence(server, evidence).filter(
    ({ rule }) => !found.some(each => each.rule === rule || each.rule === 'drained'),
  )
  const all = [...absent, ...(returnPath?.problems ?? found)].map(each => doubtGuessedVip(each, server))
  const problems = all.filter(({ state }) => state === 'WARNING' || state === 'CRITICAL')
  const unknownProblem: string | undefined = all.find(({ state }) => state === 'UNKNOWN')?.text
  const whyUnchecked: string | undefined =
    unknownProblem ?? findUnchecked(server, results, evidence) ?? returnPath?.doubt
  // A server that already gets such clients, or is the director itself, needs no proof of its VIP or return path.
  const needsNoProof: boolean = server.servesAlready || server.isLocal
  const doubt = (needsNoProof ? undefined : whyUnchecked) ?? doubtPorts(server, evidence)
  const readiness = { server, name, problems, isMaster: holdsVip(server, evidence) }
  if (doubt !== undefined) return isConfirmed ? { ...readiness, proof: 'user' } : { ...readiness, doubt }
  // For the director itself, isAbout() keeps only a part of the results, so they are no proof.
  return whyUnchecked === undefined && !server.isLocal ? { ...readiness, proof: 'agent' } : readiness
}

function holdsVip({ method, vips }: NewServer, { held }: NewServerEvidence): boolean {
  return method !== 'NAT' && vips.some(vip => held.includes(vip))
}

/** Returns what a result has checked of this server's method and VIPs. */
function listChecked({ method, vips }: NewServer, { observed }: CheckResult): CheckedVip[] {
  return (observed?.checked ?? []).filter(
    vip => vip.method === method && (method === 'NAT' || vips.includes(vip.vip ?? '')),
  )
}

/** True if a problem concerns the new service of this server, and not another VIP, address family or port. */
function isAbout(server: NewServer, problem: SentProblem, result: CheckResult): boolean {
  const { method, vips, ports, isLocal } = server
  const { about = {}, values = {} } = problem
  const rule = problem.rule as RuleId
  // For the director itself, only a missing socket counts.
  if (isLocal && !hasTrait(rule, 'no socket')) return false
  if (breaksGateway(problem) && (values.family ?? familyOf(server.address)) !== familyOf(server.address))
    return false
  const named: readonly string[] | undefined = values.vip === undefined ? about.vips : [`${values.vip}`]
  if (method !== 'NAT' && named?.some(vip => vips.includes(vip)) === false) return false
  // A problem of the program or the firewall must also match a port: by its services, its ports, or else all that were checked.
  if (!hasTrait(rule, 'of program') && !rule.startsWith('firewall')) return true
  const keys: string[] = vips.flatMap(vip => ports.map(port => keyOfService(vip, port)))
  if (about.services !== undefined) return about.services.some(key => keys.includes(key))
  const own: string[] = listPorts(ports)
  if (values.ports !== undefined) return `${values.ports}`.split(' ').some(port => own.includes(port))
  return listChecked(server, result).every(vip => vip.ports.every(port => own.includes(port)))
}

/** Judges the tunnel again with its real type and address, which the options of the check do not name. */
function correctTunnel(
  problems: SentProblem[],
  server: NewServer,
  { tunnelEnds }: NewServerEvidence,
): SentProblem[] {
  const { method, tunnel, vips, address: rip, isLocal } = server
  if (method !== 'TUN' || isLocal || tunnelEnds === undefined) return problems
  const { devices, ports, absent } = tunnelEnds
  const sent = { tunnel, inner: familyOf(vips[0] ?? rip), outer: familyOf(rip), rip, vips, about: { vips } }
  return [
    ...problems.filter(problem => !dependsOnTunnelType(problem, devices)),
    ...judgeUnpacking(sent, devices, ports, absent).flatMap(finding => summarize(finding).problems),
  ]
}

/**
 * Turns a problem that concerns only some of the guessed VIPs of a firewall mark into UNKNOWN.
 * The server may not need all of them.
 */
function doubtGuessedVip(problem: SentProblem, { vips, service, method }: NewServer): SentProblem {
  const lacking: readonly string[] = problem.about?.vips ?? vips
  if (method === 'NAT' || vips.every(vip => lacking.includes(vip))) return problem
  const text: string = `the site file does not name the address of ${service.key}, and on this server ${problem.text}`
  return { ...problem, state: 'UNKNOWN', text }
}

/** Returns why the results do not cover the VIPs or the return path of the server, or undefined if they do. */
function findUnchecked(
  server: NewServer,
  results: readonly CheckResult[],
  evidence: NewServerEvidence,
): string | undefined {
  const { name, silence, isComplete } = evidence
  const { method, vips, service } = server
  if (method !== 'NAT' && vips.length === 0)
    return `the site file does not name the address of ${service.key}`
  const checked: CheckedVip[] = results.flatMap(result => listChecked(server, result))
  const missing: string[] = vips.filter(vip => !checked.some(checkedVip => checkedVip.vip === vip))
  if (method === 'NAT' ? checked.length === 0 : missing.length > 0) {
    if (isComplete && method !== 'NAT') return `its agent has not found ${joinWords(missing, 3)} on lo`
    return silence ?? 'its agent has only checked other services'
  }
  // `elsewhere` counts the VIPs that the host has, but not on lo.
  const isOnlyOfMaster: boolean =
    holdsVip(server, evidence) && results.every(({ observed }) => (observed?.vips?.elsewhere ?? 0) > 0)
  return isOnlyOfMaster ? `${name} has the VIP as MASTER, but not on lo` : undefined
}

function doubtPorts(server: NewServer, evidence: NewServerEvidence): string | undefined {
  const closed: ServicePort[] = listClosedPorts(server, evidence)
  return closed.length === 0 ? undefined : `its agent has not found a program on ${namePorts(closed)}`
}

/** Lists the ports without a program. An agent with `isComplete` has checked each open port, so all others are closed. */
function listClosedPorts(
  { ports, isLocal }: NewServer,
  { results, isComplete }: NewServerEvidence,
): ServicePort[] {
  if (!isComplete || isLocal) return []
  const checked = new Set(results.flatMap(result => result.observed?.checked ?? []).flatMap(vip => vip.ports))
  return ports.filter(port => listPorts([port]).some(port => !checked.has(port)))
}

/** Reports the VIPs and ports that the host lacks. An agent that chooses its own calls does not check those. */
function judgeAbsence(server: NewServer, evidence: NewServerEvidence): SentProblem[] {
  const { accepted } = evidence
  if (accepted === undefined || server.isLocal) return []
  const isMissing = (vip: string): boolean =>
    !accepted.some(each => isInSubnet(vip, each.address, each.prefix))
  const vips: string[] = server.method === 'NAT' ? [] : server.vips.filter(isMissing)
  const closed: ServicePort[] = listClosedPorts(server, evidence)
  return judgeUnprepared(vips, closed).flatMap(finding => summarize(finding).problems)
}

/**
 * Judges the return path of a server behind NAT.
 * A server cannot see SNAT on the directors, but its responses return if those of a server with the same gateway do.
 */
function judgeReturnPath(
  { address, gateways }: NewServer,
  results: readonly CheckResult[],
  problems: readonly SentProblem[],
  working: readonly CheckResult[],
): Pick<Readiness, 'problems' | 'doubt'> {
  const listUsed = (some: readonly CheckResult[]): string[] =>
    some
      .flatMap(({ observed }) => observed?.defaultGateways ?? [])
      .filter(each => familyOf(each) === familyOf(address))
  const [[ownGateway], workingGateways] = [listUsed(results), listUsed(working)]
  // The check has found another gateway, but does not know the impact: with SNAT on the directors, there is none.
  const mayUseSnat = (problem: SentProblem): boolean =>
    breaksGateway(problem) && problem.clients === 'unknown'
  const certain: SentProblem[] = problems.filter(problem => !mayUseSnat(problem))
  const isRouted: boolean =
    results.some(({ observed }) => observed?.usesGatewayVip) ||
    (ownGateway !== undefined && [...gateways, ...workingGateways].includes(ownGateway))
  if (isRouted || certain.some(breaksGateway)) return { problems: certain }
  // All working servers use the expected gateway, so nothing suggests SNAT, and the other gateway is a fault.
  if (
    problems.some(mayUseSnat) &&
    workingGateways.length > 0 &&
    workingGateways.every(other => gateways.includes(other))
  )
    return {
      problems: problems.map(problem =>
        mayUseSnat(problem) ? { ...problem, clients: 'some fail' } : problem,
      ),
    }
  const found: string =
    ownGateway === undefined
      ? 'its agent has not shown a default route'
      : `its default route leads to ${ownGateway}`
  const expected: string = gateways.length === 0 ? 'the director' : joinWords(gateways, 3)
  return { problems: certain, doubt: `${found}, expected ${expected} unless the directors use SNAT` }
}

function breaksGateway(problem: SentProblem): boolean {
  return findLinks('check_lvs_realserver', problem).breaks?.includes('gateway') === true
}
