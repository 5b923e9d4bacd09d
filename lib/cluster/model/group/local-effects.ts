/**
 * Links the problems of a program on a director with those of its keepalived.
 * The dependency graph has no edges between the two.
 */

import type { RuleId } from '#rules/findings.ts'
import { hasTrait } from '#rules/rule-index.ts'
import { doClientsNotice, isOfWebsite, type Problem } from '../problem.ts'

/** Returns the problems that this one explains, each as `RULE` or `RULE:VARIANT`. */
export function listLocalEffects(problem: Problem, all: readonly Problem[]): string[] {
  return [
    ...listTrackerEffects(problem, all),
    ...(isReplicaLost(problem, all) ? ['commits-hang:replica'] : []),
    ...(stopsPing(problem) ? ['no-reply', 'unreachable'] : []),
    // A program that accepts no connection does not answer at its stats socket either.
    ...(doClientsNotice(problem) && hasTrait(problem.rule, 'of program') ? ['source-lost'] : []),
  ]
}

/**
 * Links a dead service with the tracked script that notices it, because they are one fault.
 * A script that names the program describes it best.
 */
function listTrackerEffects(problem: Problem, all: readonly Problem[]): string[] {
  const { host, rule, state, values } = problem
  if (namesProgram(problem)) return ['service-down', 'standby-unready:service-down']
  if (values.role === undefined || values.role === 'proxy' || state === 'UNKNOWN' || isOfWebsite(problem))
    return []
  const reason: RuleId = values.reason ?? rule
  const isDead: boolean =
    hasTrait(reason, 'no socket') || reason === 'not-accepted' || rule === 'standby-failed'
  if (!isDead || all.some(problem => problem.host === host && namesProgram(problem))) return []
  return values.role === 'holder' ? ['script-failed', 'no-takeover'] : ['script-failed']
}

/**
 * True if this problem of a standby explains hanging commits.
 * If the directors run the database themselves, its synchronous replica is that of a standby.
 */
function isReplicaLost(problem: Problem, all: readonly Problem[]): boolean {
  const { rule, place, values } = problem
  const isDead: boolean = values.role === 'standby' && hasTrait(values.reason ?? rule, 'no socket')
  if (place !== 'director' || !(isDead || rule === 'replica-outdated' || hasTrait(rule, 'silent host')))
    return false
  return all.some(
    each =>
      each.rule === 'commits-hang' &&
      each.services
        ?.values()
        .some(
          service =>
            service.scheduler === undefined &&
            service.pools.length === 0 &&
            (!problem.services?.size || problem.services.has(service)),
        ),
  )
}

function namesProgram({ shows, values }: Problem): boolean {
  return shows === 'tracker' && values.program !== undefined
}

/** True if this problem also stops the ping of the VIP: a wrong route, or a firewall rule for all protocols. */
function stopsPing({ rule, values }: Problem): boolean {
  if (values.role !== 'holder') return false
  return rule === 'firewall-refuses'
    ? !/tcp|udp|port/.test(`${values.filterRule}`)
    : hasTrait(rule, 'way back')
}
