/**
 * Reinterprets the problems of services on a floating address (one that a script moves), for the role that each director really
 * has. If all directors have the address, or none, an agent cannot tell whether its host is the owner or a standby.
 */

import { adviseDeclaration, reportService as report } from '@lvs/checks/rules'
import { fix, orElse, thisHost } from '@lvs/host/findings'
import { say } from '@lvs/plugin/text'
import type { Finding, RuleId } from '#rules/findings.ts'
import { findRule } from '#rules/rule-index.ts'
import type { Facts } from '../facts.ts'
import { toProblem } from '../normalize/findings.ts'
import type { FloatingRole } from '../normalize/floating-roles.ts'
import { type Problem, withRule } from '../problem.ts'

const check: string = 'check_lvs_realserver'

export function findFloatingRole(finding: Problem, { roles }: Facts): FloatingRole | undefined {
  if (finding.check !== check) return undefined
  return roles.find(({ host, key }) => host === finding.host && finding.about.services?.includes(key))
}

/**
 * Returns the finding for the true role of its director, or undefined if that is no problem.
 * `values.role` is the role that the agent has assumed. `isHeld`: the director really gets the clients.
 * `isBound`: the address is on an interface. `script`: the notify script that may start the service only on the MASTER.
 */
export function interpretForRole(
  finding: Problem,
  { isHeld, isBound, script }: FloatingRole,
): Problem | undefined {
  const { rule, text, values } = finding
  const reason: RuleId = values.role === 'standby' ? (values.reason ?? rule) : rule
  // Without the address on an interface, the cloud sends the clients to another address of the director.
  if (!isBound && reason === 'service-not-on-vip') return undefined
  // judgeUnstarted() reports a service that has not started on the owner.
  if (isHeld && rule === 'takeover-unproven') return undefined
  if (!isHeld && script !== undefined && reason === 'service-down')
    return {
      ...withRule(finding, 'takeover-unproven'),
      state: 'WARNING',
      text: say`${values.symptom ?? text} on this standby, and no check has seen ${script} change that`,
      clients: 'nothing yet',
      values: {},
      actions: [adviseDeclaration(script), ...finding.actions.slice(0, 1).map(orElse)],
    }
  // The owner has taken itself for a standby, so clients are affected. `values.blocks` means that its firewall blocks them.
  if (values.role === 'standby' && isHeld && values.symptom !== undefined) {
    const { state, clients = 'unknown' } = findRule(check, reason) ?? {}
    const isTotal: boolean = values.blocks !== undefined || reason === 'service-down'
    return {
      ...withRule(finding, reason),
      state: isTotal || state === 'CRITICAL' ? 'CRITICAL' : 'WARNING',
      text: `${values.symptom}`,
      clients: isTotal ? 'all fail' : clients,
      values: { ...values, role: 'holder' },
    }
  }
  // Any other finding stays, unless a standby has taken itself for the owner.
  if (values.role !== 'holder' || isHeld) return finding
  return {
    ...withRule(finding, 'standby-unready', reason),
    state: 'WARNING',
    text: say`${thisHost} would not serve after a failover: ${text}`,
    clients: 'nothing yet',
    values: { ...values, role: 'standby', reason },
  }
}

/**
 * Reports a service that has not started on the owner of a floating address.
 * Its agent may still wait for a notify script, although that has run already.
 */
export function judgeUnstarted(facts: Facts): Problem[] {
  const unstarted: FloatingRole[] = facts.roles.filter(({ isHeld, isUnstarted }) => isHeld && isUnstarted)
  return unstarted.map(({ host, key, vip, port }) => {
    const finding: Finding = report('service-down', `nothing listens on port ${port}`, {
      about: { vips: [vip], services: [key] },
      clients: 'all fail',
      actions: [fix('Start the service')],
    })
    return toProblem(host, { ...finding, values: { role: 'holder' } }, facts, check)
  })
}
