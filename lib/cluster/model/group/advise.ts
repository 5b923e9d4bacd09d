/** The sentence and the step of a problem may depend on the other problems. Its state does not. */

import { type Action, elsewhere, fix, type Hint, inspect, orElse } from '@lvs/checks/core'
import { joinWords } from '@lvs/plugin/text'
import type { Parts } from '../parts.ts'
import { type Problem, shareService } from '../problem.ts'
import { addComparison } from './compare-directors.ts'
import { comparePools } from './compare-pools.ts'
import { findStepDown } from './local-effects.ts'
import { addProxyFix } from './proxy-errors.ts'
import { adviseOnExpiry } from './renewals.ts'

export function advise(problem: Problem, all: readonly Problem[], parts: Parts): Problem {
  return adviseByRule(problem.isDoubted ? problem : addKnownFix(problem, parts), all, parts)
}

function addKnownFix(problem: Problem, parts: Parts): Problem {
  return (problem.values.reason ?? problem.rule) === 'certificate-expires'
    ? { ...problem, actions: adviseOnExpiry(problem, parts) }
    : addProxyFix(problem, parts)
}

function adviseByRule(problem: Problem, all: readonly Problem[], parts: Parts): Problem {
  switch (problem.rule) {
    case 'back-end-down':
    case 'no-back-end':
      return comparePools(problem, all, parts)
    case 'service-down':
      return { ...problem, actions: adviseOnStart(problem, all, parts) }
    case 'realserver-answers':
      return { ...problem, actions: adviseOnTakenVip(problem, parts) }
    case 'read-only':
      return { ...addComparison(problem, all, parts), actions: adviseOnLeader(problem, all) }
    default:
      return problem.check === 'check_vip_service' ? addComparison(problem, all, parts) : problem
  }
}

/** The settings for ARP only hide a VIP. Behind NAT, the real server would still keep the packets for that address. */
function adviseOnTakenVip({ actions, servers, vips, isDoubted }: Problem, { services, index }: Parts): Hint {
  if (isDoubted || servers === undefined || vips === undefined) return actions
  const uses = services
    .flatMap(each => each.servers)
    .filter(({ address }) => servers.has(index.nameOf(address)))
  if (uses.length === 0 || uses.some(({ method }) => method !== 'NAT')) return actions
  const text: string = `On ${joinWords([...servers], 3)}, remove ${joinWords([...vips], 3)}: with NAT, only a director may have a VIP`
  return [elsewhere(fix(text))]
}

/** keepalived would stop itself again, so the service must start first. */
function adviseOnStart(problem: Problem, all: readonly Problem[], parts: Parts): Hint {
  const [start] = findStepDown(problem, all, parts)?.actions ?? []
  return start === undefined
    ? problem.actions
    : problem.actions.toSpliced(1, 0, fix('Then start keepalived', start.command))
}

/** A proxy that has lost the writable server may use a replica. A promotion would then make two leaders. */
function adviseOnLeader(problem: Problem, all: readonly Problem[]): Hint {
  const lost = all.find(each => each.rule === 'back-end-down' && shareService(problem, each))
  if (lost === undefined) return problem.actions
  const names: string = joinWords([...(lost.servers ?? [])], 3)
  const check: Action = inspect(
    `${lost.host} cannot use ${names}. If the writable server still runs there, repair the way to it, and promote no other`,
  )
  return [check, ...problem.actions.slice(0, 1).map(orElse)]
}
