/** Compares what a problem claims about clients with the evidence of the same run: test requests, pings and client traffic. */

import { shareOf } from '@lvs/balancers/traffic'
import { nextStart } from '@lvs/checks/rules'
import { addressesOf } from '@lvs/host/addresses'
import type { EvidenceBasis } from '@lvs/host/findings'
import { hasTrait, isMisreading } from '#rules/rule-index.ts'
import type { EvidenceEntry } from '../evidence/evidence.ts'
import type { Facts } from '../facts.ts'
import type { ClientTarget } from '../fault.ts'
import type { ClusterParts, Director, Service, Vip } from '../parts.ts'
import { findBasis, type Problem } from '../problem.ts'
import { findServedNetworks, findWitness, isBypassed, type Witness } from './witnesses.ts'

/** How the evidence relates to the claim of a problem. */
export type EvidenceSupport =
  | 'agrees' // one of its services fails
  | 'none' // no evidence covers its claim
  | 'contradicts' // its services work, but other clients may take another path
  | 'disproves' // they work, and its claim does not depend on the path
  | 'notLoaded' // they work, because the keepalived with the clients does not use this file
  | 'noClients' // nobody uses its services
  | 'bypassed' // its director shares a VIP, and the clients use the other one

export interface EvidenceComparison {
  readonly support: EvidenceSupport
  /** The services and VIPs for which the claim of the problem may hold. */
  readonly targets: readonly ClientTarget[]
  /** The best evidence against the problem. */
  readonly against?: EvidenceEntry | undefined
  /** For a failed test request: who is served all the same. */
  readonly witness?: Witness | undefined
}

/**
 * Returns how the evidence relates to a problem, and for which services and VIPs (targets) its claim may hold.
 * `basis` is how the problem knows about its impact: `observed`, `inferred` from a setting, a `risk` for later, or `lint`.
 * A problem at the place `service` is a failed request itself, so only served clients (a witness) can contradict it.
 */
export function compareWithEvidence(
  problem: Problem,
  basis: EvidenceBasis,
  facts: Facts,
): EvidenceComparison {
  const unused: Service[] = listUnused(problem, facts)
  if (unused.length > 0) return { support: 'noClients', targets: unused }
  if (problem.place === 'service') {
    const witness: Witness | undefined = findWitness(problem, [...(problem.services ?? [])], facts)
    const targets: ClientTarget[] = problem.services?.size ? [...problem.services] : [problem.host]
    return { support: witness ? 'contradicts' : 'agrees', witness, targets }
  }
  // A ping of a VIP is a test request too.
  if (problem.place === 'VIP' && hasTrait(problem.rule, 'silent host')) {
    const targets: Service[] = facts.services.filter(({ vip }) => vip === problem.host)
    const witness: Witness | undefined = findServedNetworks(problem, targets, facts)
    if (witness) return { support: 'contradicts', witness, targets }
  }
  return hasClaim(problem, basis, facts)
    ? compareClaim(problem, basis, facts)
    : { support: 'none', targets: [] }
}

/**
 * True if a problem claims something about the present.
 * Most risks and configuration mistakes do not, and a large cluster could not compare each with all its services.
 * The exceptions are the problems of a standby, which requests can disprove, and those of a file that keepalived has not loaded.
 */
function hasClaim(
  { host, place, values }: Problem,
  basis: EvidenceBasis,
  { findDirector }: ClusterParts,
): boolean {
  if (basis === 'observed' || basis === 'inferred' || place === 'VIP') return true
  return values.role === 'standby' || !hasLoadedFile(findDirector(host))
}

/**
 * Compares a problem of a host or a VIP with the best evidence for each service or VIP that it concerns.
 * One failing target is enough to agree. Otherwise, rateAnswers() decides what the working ones mean.
 * The last part narrows the targets. A contradiction only stands if each target that the problem names is known to work.
 */
function compareClaim(problem: Problem, basis: EvidenceBasis, facts: Facts): EvidenceComparison {
  const claimed: readonly ClientTarget[] = listClaimed(problem, facts)
  const entries = new Map(claimed.map(target => [target, findDecisive(target, problem, facts)]))
  const { works = [], fails = [] } = Object.groupBy(claimed, each => entries.get(each)?.result ?? 'unknown')
  const against: EvidenceEntry | undefined = entries.get(works[0] ?? '')
  if (isDisprovedOnStandby(problem, facts)) return { support: 'disproves', targets: claimed, against }
  if (isBypassed(problem, claimed, facts)) return { support: 'bypassed', targets: claimed }
  // A problem that rests on an assumption needs a failure to confirm it. Without any test request, it cannot get one.
  if (
    problem.isAssumed &&
    fails.length === 0 &&
    claimed.every(target => typeof target === 'string' || target.test === 'none')
  )
    return { support: 'contradicts', targets: claimed, against }
  const support: EvidenceSupport =
    fails.length > 0 ? 'agrees' : against ? rateAnswers(problem, basis, facts) : 'none'
  if (problem.services === undefined && !problem.vips?.size) {
    // The evidence shows which services a problem of a whole host reaches.
    const failing: ClientTarget[] = claimed.filter(target => hasFailure(target, facts))
    return { support, against, targets: failing.length > 0 ? failing : claimed }
  }
  if (support === 'none') return { support, targets: claimed }
  const notWorking: ClientTarget[] = claimed.filter(target => entries.get(target)?.result !== 'works')
  // A working target disproves `all fail` for itself, but not `some fail`.
  if (support === 'agrees') return { support, targets: problem.clients === 'all fail' ? notWorking : claimed }
  // One response covers a claim about its whole VIP, but not one about another service.
  const workingVips = new Set(problem.services?.size ? [] : works.map(vipOf))
  const uncovered: ClientTarget[] = notWorking.filter(other => !workingVips.has(vipOf(other)))
  return uncovered.length > 0
    ? { support: 'none', targets: uncovered }
    : { support, against, targets: claimed }
}

function vipOf(target: ClientTarget): string | undefined {
  return typeof target === 'string' ? target : target.vip
}

function hasFailure(target: ClientTarget, { evidence }: Facts): boolean {
  const record: readonly EvidenceEntry[] =
    typeof target === 'string' ? evidence.ofVip(target) : evidence.ofService(target.key)
  return record.some(({ result, covers }) => result === 'fails' && covers.path === 'VIP')
}

/** Decides what working services mean for a problem of a host or a VIP. */
function rateAnswers(problem: Problem, basis: EvidenceBasis, facts: Facts): EvidenceSupport {
  const { rule, check, state, clients, values, isAssumed } = problem
  // An UNKNOWN claims nothing, and one response cannot contradict what a log or the balancer itself has shown.
  if (state === 'UNKNOWN' || basis === 'observed') return 'none'
  if (check === 'check_keepalived_config') return rateMistake(problem, basis, facts)
  // The VIP owner has found no socket, but the service responds.
  if (values.role === 'holder' && hasTrait(rule, 'no socket')) return 'disproves'
  if (isAssumed) return 'contradicts'
  // A working test request says nothing about a broken return path: the monitoring host often needs no router, but clients do.
  if (hasTrait(rule, 'way back')) return 'none'
  // One response only contradicts "all clients fail", and only if it has certainly passed the place of the problem.
  return clients === 'all fail' && isOnPath(problem, facts) ? 'contradicts' : 'none'
}

/**
 * Decides what working services mean for a mistake in keepalived.conf.
 * They say nothing about a mistake that only matters at the next start, or about a difference from another director (`peer`).
 */
function rateMistake(problem: Problem, basis: EvidenceBasis, facts: Facts): EvidenceSupport {
  const { host, check, rule, state, variant, peer } = problem
  if (variant === nextStart || peer !== undefined) return 'none'
  const isLoaded: boolean = hasLoadedFile(facts.findDirector(host))
  // The mistake claims an impact, but the services work. Either that is wrong, or the clients do not depend on this file yet.
  if (basis === 'inferred') return isLoaded && isOnPath(problem, facts) ? 'contradicts' : 'notLoaded'
  // isMisreading(): keepalived would parse the file differently from what its text seems to say.
  return !isLoaded && state === 'CRITICAL' && isMisreading(check, rule) ? 'notLoaded' : 'none'
}

/** False only if keepalived is known to run with another configuration than its files contain. */
export function hasLoadedFile(director: Director | undefined): boolean {
  return (director?.origin?.loaded ?? director?.description?.loaded) !== 'no'
}

/**
 * True if test requests have certainly passed the place of the problem.
 * For a director, that needs that no other one has the VIP.
 */
function isOnPath({ place, host, vips }: Problem, facts: Facts): boolean {
  const isVipOwner = ({ holders }: Vip): boolean => holders.includes(host)
  const own: Vip[] = vips?.size ? [...vips].map(facts.findVip) : facts.vips.filter(isVipOwner)
  const hasOneVipOwner: boolean = own.length > 0 && own.every(({ holders }) => holders.length === 1)
  return hasOneVipOwner && (place === 'VIP' || own.every(isVipOwner))
}

/**
 * Returns the targets that a problem concerns.
 * If it names no service, these are all services of its VIPs, and each VIP that has none.
 */
function listClaimed({ services, vips }: Problem, parts: ClusterParts): readonly ClientTarget[] {
  if (services?.size) return [...services]
  const isNamed = (vip: string = ''): boolean => !vips?.size || vips.has(vip)
  const used = new Set(parts.services.map(({ vip }) => vip))
  return [
    ...parts.services.filter(({ vip }) => isNamed(vip)),
    ...addressesOf(parts.vips).filter(vip => isNamed(vip) && !used.has(vip)),
  ]
}

/** Returns the entry that shows best whether clients reach this target. The first one in the list at the end wins. */
function findDecisive(target: ClientTarget, problem: Problem, facts: Facts): EvidenceEntry | undefined {
  if (typeof target === 'string') return findForVip(target, problem, facts)
  const { evidence } = facts
  const conclusive: EvidenceEntry[] = evidence
    .ofService(target.key)
    .filter(({ result }) => result !== 'unknown')
  // A connection that works does not contradict a failing tracked script, which may test the response.
  const isDeepEnough = ({ result, covers }: EvidenceEntry): boolean =>
    result === 'fails' || covers.layer === 'answer' || problem.shows !== 'tracker'
  const testRequests: EvidenceEntry[] = conclusive.filter(
    entry => entry.source === 'our request' && entry.covers.path === 'VIP' && isDeepEnough(entry),
  )
  return (
    // A failure in the IPVS table comes first: if IPVS does not forward, a response comes from another program.
    conclusive.find(({ source, result }) => source === 'kernel' && result === 'fails') ??
    conclusive.find(losesMostClients) ??
    testRequests.find(({ result }) => result === 'works') ??
    testRequests[0] ??
    conclusive.find(({ source, covers }) => source === 'real clients' && covers.layer === 'answer') ??
    evidence.ofVip(target.vip ?? '').find(({ result }) => result === 'fails')
  )
}

/** True if most real clients get no connection. That outweighs one test request. */
function losesMostClients({ source, result, covers, counts }: EvidenceEntry): boolean {
  return (
    source === 'real clients' &&
    result === 'fails' &&
    covers.layer === 'connection' &&
    !!counts &&
    shareOf(counts) > 0.5
  )
}

/**
 * Returns the entry that shows whether a VIP works. A ping shows that keepalived has set it up.
 * Only the services with NAT show that it works as their gateway.
 */
function findForVip(vip: string, problem: Problem, facts: Facts): EvidenceEntry | undefined {
  const [ping] = facts.evidence.ofVip(vip)
  if (ping?.result === 'fails' || problem.check === 'check_keepalived_config') return ping
  const entries = [...facts.gateways]
    .filter(([, own]) => own.includes(vip))
    .map(([service]) => findDecisive(service, problem, facts))
  return entries.every(entry => entry?.result === 'works') ? entries[0] : undefined
}

/**
 * True if the evidence disproves a problem of a standby, for each of its services: the VIP owner has the same problem and works,
 * or the standby lacks a socket but the port responds without one (`hidden`), as when the firewall forwards it.
 * If it has found no program at all (`absence`), a response at its own address disproves that too.
 * `values.reason` is the rule that the finding would have on the VIP owner, and `filterRule` the firewall rule that it blames.
 */
function isDisprovedOnStandby({ host, services, values }: Problem, facts: Facts): boolean {
  const { role, reason, filterRule } = values
  if (role !== 'standby' || !services?.size) return false
  const lacksSocket: boolean = hasTrait(reason, 'no socket')
  const ofVipOwner: Problem[] = facts.findings.filter(
    finding =>
      finding.rule === reason && finding.values.role === 'holder' && finding.values.filterRule === filterRule,
  )
  const isHarmless = (same: Problem, service: Service): boolean => {
    const { support } = compareWithEvidence({ ...same, services: new Set([service]) }, findBasis(same), facts)
    return support === 'contradicts' || support === 'disproves'
  }
  const isOwnAnswer = ({ source, result, covers }: EvidenceEntry): boolean =>
    source === 'our request' && result === 'works' && covers.director === host
  const isHidden = ({ key }: Service): boolean =>
    facts.directors.some(({ sockets }) =>
      sockets.some(socket => socket.key === key && socket.socket === 'hidden'),
    )
  const works = (service: Service): boolean =>
    ofVipOwner.some(problem => problem.services?.has(service) && isHarmless(problem, service)) ||
    (lacksSocket && isHidden(service)) ||
    (lacksSocket && hasTrait(reason, 'absence') && facts.evidence.ofService(service.key).some(isOwnAnswer))
  return services.values().every(works)
}

/** Returns the unused services of a problem, if it affects nothing else. Somebody may have left them in the IPVS table long ago. */
function listUnused(problem: Problem, parts: ClusterParts): Service[] {
  if (!parts.services.some(({ isUnused }) => isUnused)) return []
  const affected: Service[] = listAffected(problem, parts)
  return affected.every(({ isUnused }) => isUnused) ? affected : []
}

/** Returns the services that a problem affects. Empty if it may also affect something else, such as a director or a VIP of VRRP. */
function listAffected({ services, servers, vips, place, breaks }: Problem, parts: ClusterParts): Service[] {
  const { directors, index } = parts
  if (services?.size) return [...services]
  // A real server that answers ARP takes the VIP away from all its services.
  const isOfVip: boolean = place === 'VIP' || breaks?.includes('VIP') === true
  const ofServers: Service[] =
    servers === undefined || isOfVip || directors.some(({ name }) => servers.has(name))
      ? []
      : parts.services.filter(service =>
          service.servers.some(({ address }) => servers.has(index.nameOf(address))),
        )
  // `ofServers` are the services of the real servers that the problem names. A server that is a director too gives none.
  if (!vips?.size) return ofServers
  const isOnVip = ({ vip }: Service): boolean => vip === undefined || vips.has(vip)
  if (ofServers.length > 0) return ofServers.filter(isOnVip)
  const usesVrrp: boolean = directors.some(({ model }) =>
    model.instances.some(instance => instance.vips.some(({ address }) => vips.has(address))),
  )
  return usesVrrp ? [] : parts.services.filter(isOnVip)
}
