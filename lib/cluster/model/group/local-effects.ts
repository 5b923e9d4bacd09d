/**
 * Links the problems of a program on a director with those of its keepalived.
 * The dependency graph has no edges between the two.
 */

import { isLoopbackAddress } from '@lvs/host/addresses'
import type { RuleId } from '#rules/findings.ts'
import { hasTrait } from '#rules/rule-index.ts'
import type { ClusterParts } from '../parts.ts'
import { doClientsNotice, findServedBy, isOfWebsite, type Problem } from '../problem.ts'

/** True if the first problem explains the second one. */
type CauseTest = (cause: Problem, effect: Problem, all: readonly Problem[], parts: ClusterParts) => boolean

/**
 * For the rule of an effect: the test that recognizes its cause. A dead service and the script that notices it are one fault.
 * `values.role` is `holder` or `standby` in a finding about a service that a director serves itself.
 */
const causeTests = new Map<string, CauseTest>(
  Object.entries({
    'commits-hang': isReplicaLost,
    'keepalived-not-running': hasSteppedDown,
    'no-reply': stopsPing,
    'no-takeover': (cause, effect, all) =>
      cause.values.role === 'holder' && isDeadService(cause, effect, all),
    'script-failed': isDeadService,
    'service-down': namesProgram,
    // A program that accepts no connection does not answer at its stats socket either.
    'source-lost': cause => doClientsNotice(cause) && hasTrait(cause.rule, 'of program'),
    'standby-unready': (cause, { variant }) => variant === 'service-down' && namesProgram(cause),
    unreachable: stopsPing,
  } satisfies Partial<Record<RuleId, CauseTest>>),
)

/** Returns the problems that this one explains, each as `RULE:VARIANT`. */
export function listLocalEffects(cause: Problem, all: readonly Problem[], parts: ClusterParts): string[] {
  return all
    .filter(effect => causeTests.get(effect.rule)?.(cause, effect, all, parts))
    .map(({ rule, variant }) => `${rule}:${variant}`)
}

/**
 * True if `cause` is a dead service of a director. False if a tracked script there names the program, which is the better cause.
 */
function isDeadService(cause: Problem, _: Problem, all: readonly Problem[]): boolean {
  const { host, rule, state, values } = cause
  if (findServedBy(cause) !== 'director' || state === 'UNKNOWN' || isOfWebsite(cause)) return false
  // A finding of a standby has the rule behind it in `reason`.
  const reason: RuleId = values.reason ?? rule
  const isDead: boolean =
    hasTrait(reason, 'no socket') || reason === 'not-accepted' || rule === 'standby-failed'
  return isDead && !all.some(problem => problem.host === host && namesProgram(problem))
}

/**
 * True if this problem of a standby explains hanging commits.
 * If the directors run the database themselves, its synchronous replica is that of a standby.
 */
function isReplicaLost(cause: Problem, { variant, services = new Set() }: Problem): boolean {
  const { rule, place, values } = cause
  const isDead: boolean = values.role === 'standby' && hasTrait(values.reason ?? rule, 'no socket')
  const isLost: boolean = isDead || rule === 'replica-outdated' || hasTrait(rule, 'silent host')
  if (variant !== 'replica' || place !== 'director' || !isLost) return false
  // The directors run the database themselves if neither IPVS (a `scheduler`) nor a proxy (pools) serves it.
  return [...services].some(
    service =>
      service.scheduler === undefined &&
      service.pools.length === 0 &&
      (!cause.services?.size || cause.services.has(service)),
  )
}

/** True for a failing tracked script of which it is known which program it watches. */
function namesProgram({ shows, values }: Problem): boolean {
  return shows === 'tracker' && values.program !== undefined
}

/** True if this problem also stops the ping of the VIP: a wrong route, or a firewall rule for all protocols. */
function stopsPing({ rule, values }: Problem): boolean {
  // The role `holder` marks a finding about a service on the director that has its VIP.
  if (values.role !== 'holder') return false
  return rule === 'firewall-refuses'
    ? !/tcp|udp|port/.test(`${values.filterRule}`)
    : hasTrait(rule, 'way back')
}

/**
 * True if keepalived has stopped itself because of this dead service.
 * A director that is its own only real server has a notify_down that stops keepalived.
 */
function hasSteppedDown(
  cause: Problem,
  { host }: Problem,
  _: unknown,
  { findDirector }: ClusterParts,
): boolean {
  if (cause.host !== host || !hasTrait(cause.rule, 'no socket')) return false
  const { model, addresses = [] } = findDirector(host) ?? {}
  return (model?.virtualServers ?? []).some(
    ({ realServers: [only, other] }) =>
      !other && only?.notifiesDown && (addresses.includes(only.address) || isLoopbackAddress(only.address)),
  )
}
