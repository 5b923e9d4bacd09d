/** The graph has no dependencies between a program on a director and its keepalived. These links take their place. */

import { isOfLoopback } from '@lvs/checks/core'
import type { RuleId } from '#rules/findings.ts'
import { hasTrait } from '#rules/rule-index.ts'
import type { Parts } from '../parts.ts'
import { doClientsNotice, isOfWebsite, type Problem } from '../problem.ts'

/** Returns the problems that this one explains, each as `RULE` or `RULE:VARIANT`. */
export function listLocalEffects(problem: Problem, all: readonly Problem[], parts: Parts): string[] {
  return [
    ...listTrackerEffects(problem, all),
    ...(isReplicaLost(problem, all) ? ['commits-hang:replica'] : []),
    ...(stopsPing(problem) ? ['no-reply', 'unreachable'] : []),
    // A program that accepts no connection does not answer at its stats socket either.
    ...(doClientsNotice(problem) && hasTrait(problem.rule, 'of program') ? ['source-lost'] : []),
    ...(findStepDown(problem, all, parts) ? ['keepalived-not-running'] : []),
  ]
}

/** A dead service and the tracked script that notices it are one fault. A script that names the program describes it best. */
function listTrackerEffects(problem: Problem, all: readonly Problem[]): string[] {
  const { host, rule, state, values } = problem
  if (namesProgram(problem)) return ['service-down', 'standby-unready:service-down']
  if (values.role === undefined || values.role === 'proxy' || state === 'UNKNOWN' || isOfWebsite(problem))
    return []
  const reason: RuleId = values.reason ?? rule
  const isDead: boolean =
    hasTrait(reason, 'no socket') || reason === 'not-accepted' || rule === 'standby-failed'
  if (!isDead || all.some(each => each.host === host && namesProgram(each))) return []
  return values.role === 'holder' ? ['script-failed', 'no-takeover'] : ['script-failed']
}

/** If the directors run the database themselves, its synchronous replica is that of a standby. */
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

/** A wrong route, or a rule for all protocols, stops the ping of the VIP too. */
function stopsPing({ rule, values }: Problem): boolean {
  if (values.role !== 'holder') return false
  return rule === 'firewall-refuses'
    ? !/tcp|udp|port/.test(`${values.filterRule}`)
    : hasTrait(rule, 'way back')
}

/** A director that is its own only real server has a notify_down that stops keepalived. Returns the problem about that. */
export function findStepDown(
  { rule, host }: Problem,
  all: readonly Problem[],
  { findDirector }: Parts,
): Problem | undefined {
  if (rule !== 'service-down') return undefined
  const { model, addresses = [] } = findDirector(host) ?? {}
  const stepsDown = model?.virtualServers.some(
    ({ realServers: [only, other] }) =>
      !other && only?.notifiesDown && (addresses.includes(only.address) || isOfLoopback(only.address)),
  )
  return stepsDown
    ? all.find(each => each.rule === 'keepalived-not-running' && each.host === host)
    : undefined
}
