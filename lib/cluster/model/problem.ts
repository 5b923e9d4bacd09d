/**
 * The central type of the cluster model, `Problem`, with small predicates. A problem inherits `shows`, the component that it
 * shows to fail without saying why (such as `service`, or `member` for a server that keepalived has removed), and `breaks`, the
 * components that fail because of it. `values.reason` is the rule of the failure behind a summarizing finding.
 */

import type { Action, CausalLinks, EvidenceBasis, Impact, ProblemSubjects } from '@lvs/host/findings'
import type { State } from '@lvs/plugin'
import type { Phrase } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import type { Subjects } from '#load/plan/address-index.ts'
import type { ConcernId, ConcernValues } from '#rules/concerns.ts'
import type { KnownValues, RuleId } from '#rules/findings.ts'
import { findLinks, findRule, hasTrait } from '#rules/rule-index.ts'
import { minSecondsForNotification } from '#rules/traffic-thresholds.ts'
import type { Report } from '#wire/report.ts'
import type { TrafficFinding } from './evaluate/traffic/subject.ts'
import type { ClusterParts, Service } from './parts.ts'

/** Something that would be wrong after an event: a finding of a prediction. `Problem` extends it. */
export interface Concern<Text extends Phrase = string, Own = ConcernValues> {
  /** A stable id: `service-down`, `vip-would-stay`. */
  readonly rule: RuleId | ConcernId
  /** In a prediction, OK is advice. WARNING: clients are served, but something gets worse. CRITICAL: they are affected. */
  readonly state: State
  /** In a prediction, it follows "if CONDITION,": `192.0.2.10 stays there, and clients get no answer`. */
  readonly text: Text
  /** Follows "because:". */
  readonly because?: string
  readonly about: ProblemSubjects
  readonly values?: Own
  readonly actions: readonly Action[]
  /** The line to change: `lvs1:/etc/keepalived/keepalived.conf:14`. */
  readonly location?: string
  /** The cluster is built that way, as with a service that has one real server. No fault or mistake is behind it. */
  readonly isByDesign?: true
}

/** Something that is wrong at present, with its place in the cluster. */
export interface Problem
  extends Concern<Phrase, KnownValues>,
    Subjects<Service>,
    CausalLinks,
    Pick<Report, 'host' | 'check' | 'peer'> {
  readonly rule: RuleId
  readonly variant?: string
  /** What clients get: `all fail`, `some fail`, `slow`, `nothing yet` or `unknown`. */
  readonly clients: Impact
  readonly values: KnownValues
  readonly place: Place
  /** The result of the single check that has found it. Absent if a rule of the cluster has. */
  readonly report?: Report | undefined
  /** The rule of that check, if the cluster knows a more exact one. `--state` accepts both. */
  readonly reportedRule?: RuleId
  /** True if it also rests on an assumption, so one response is enough to dismiss it. */
  readonly isAssumed?: boolean
  /** True if another cause fits as well, and no agent could read the fact that decides. */
  readonly hasRival?: true
  /** All test requests have failed, but they only reach one of the real servers. */
  readonly isOfOneServer?: true
  /** Evidence contradicts it, so nobody should change a host because of it. */
  readonly isDoubted?: true
  /** Its first action ends it, so nobody needs to search for its cause. */
  readonly hasOwnFix?: true
  /** The action with which a person ends its alarm, if no client traffic can prove a repair. */
  readonly confirmation?: Action | undefined
  /** From `weigh`: if clients are affected, the state of the service Clients, and for which targets. */
  readonly impact?: {
    readonly state: 'CRITICAL' | 'WARNING'
    readonly targets: readonly (Service | string)[]
  }
  /** The requests of real clients that show it. */
  readonly traffic?: TrafficFinding
}

/** The places of a problem, in the order in which an operator searches for a fault. */
export const places = ['monitoring host', 'director', 'real server', 'VIP', 'service'] as const

export type Place = (typeof places)[number]

/**
 * What answers the clients that a problem is about: a real server behind IPVS, a service on the director itself, or a backend
 * of the director's proxy.
 */
export type ServedBy = 'real server' | 'director' | 'backend'

/** Returns what answers the clients of a problem. Only the problems of `--local-service` have a `role`. */
export function findServedBy({ values: { role } }: Pick<Problem, 'values'>): ServedBy {
  if (role === undefined) return 'real server'
  return role === 'proxy' ? 'backend' : 'director'
}

/** True if several connections to a service were tried (`values.connections`), and all have failed. */
export function isOutage({ shows, clients, values }: Problem): boolean {
  return shows === 'service' && clients === 'all fail' && Number(values.connections) > 1
}

export function hostsOf(problems: readonly { readonly host: string }[]): string[] {
  return uniq(problems.map(({ host }) => host))
}

export function doClientsNotice({ clients }: Problem): boolean {
  return clients !== 'nothing yet' && clients !== 'unknown'
}

/** What a problem is about, with the name of its director or real server. */
export function aboutOf({ about, host }: Problem): ProblemSubjects {
  return { ...about, host: host || undefined }
}

/**
 * True if a problem affects clients. They use neither a standby, nor a real server that keepalived has removed.
 * `others` are the problems that may show such a removal.
 * A removal only counts if it names this server, and the two problems do not name different services.
 */
export function affectsClients(
  problem: Problem,
  others: readonly Problem[],
  { findDirector }: ClusterParts,
): boolean {
  const { place, host, services } = problem
  if (!doClientsNotice(problem)) return false
  if (place === 'director') return findDirector(host)?.isActive === true
  const isRemoval = (problem: Problem) =>
    problem.shows === 'member' &&
    problem.servers?.has(host) &&
    !(services?.size && problem.services?.isDisjointFrom(services))
  return place !== 'real server' || !others.some(isRemoval)
}

/** True if a test request for the name of a website has shown the problem, and not the request for its service. */
export function isOfWebsite({ check, about }: Problem): boolean {
  return check === 'check_lvs_cluster' && about.websites !== undefined
}

/** True if a pool of a proxy has no usable backend. */
export function isEmptyPool({ rule }: Problem): boolean {
  return rule === 'no-back-end'
}

/** True if a standby has no server in a pool that works on the director with the clients. */
export function lacksPool(problem: Problem): boolean {
  return isEmptyPool(problem) && problem.values.role === 'standby'
}

/** True if a problem leaves a pool without a usable server. The rules of a proxy's backends (`of backend`) say so in `breaks`. */
export function emptiesPool({ check, rule, shows }: Problem): boolean {
  return (
    shows === 'pool' ||
    (hasTrait(rule, 'of backend') && findRule(check, rule)?.breaks?.includes('pool') === true)
  )
}

/** Returns the problem under another rule of its check, with the links of that rule. */
export function withRule(problem: Problem, rule: RuleId, variant?: string): Problem {
  const { shows, breaks, explains } = findLinks(problem.check, { rule, variant })
  return { ...problem, rule, variant, shows, breaks, explains }
}

export function shareService({ services }: Problem, other: Problem): boolean {
  return services !== undefined && other.services?.isDisjointFrom(services) === false
}

/**
 * Returns how a problem knows about its impact: `observed`, `inferred`, `risk` or `lint`. A finding that claims an impact which
 * its rule has not observed is `inferred`. The default is for a rule that only a newer agent knows.
 */
export function findBasis(problem: Problem): EvidenceBasis {
  const { check, rule, place } = problem
  const basis: EvidenceBasis = findRule(check, rule)?.basis ?? (place === 'service' ? 'observed' : 'risk')
  return basis !== 'observed' && doClientsNotice(problem) ? 'inferred' : basis
}

/** True if the failures of real clients (`of traffic`) are too new for a notification. `lasted` is their duration in seconds. */
export function isBrief({ rule, values: { lasted = minSecondsForNotification } }: Problem): boolean {
  return hasTrait(rule, 'of traffic') && lasted < minSecondsForNotification
}

/** All problems of a fault: its cause on each host (`alike`), and its consequences. */
export function problemsOf({
  alike,
  consequences,
}: Readonly<Record<'alike' | 'consequences', readonly Problem[]>>): Problem[] {
  return [...alike, ...consequences]
}

/** The VIPs of these services. */
export function listVipsOf(services: readonly Service[]): string[] {
  return uniq(services.flatMap(({ vip }) => vip ?? []))
}

/** True if nothing has answered the connection of a test request. */
export function isUnanswered({ rule, values }: Problem): boolean {
  return (values.reason ?? rule) === 'no-answer' && values.isConnected !== true
}

/** An action with the label that says where to take it, such as `then on lvs1`. */
export type PlacedAction = readonly [label: string, action: Action]
