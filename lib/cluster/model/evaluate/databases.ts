/** Refines the problems of databases (refused login, read-only, stopped replication) with what the other hosts show. */

import { namesOf } from '@lvs/host/data'
import { type Action, fix, type Hint, inspect, orElse } from '@lvs/host/findings'
import { namesAddress } from '@lvs/host/requests'
import { joinWords } from '@lvs/plugin/text'
import { hasTrait } from '#rules/rule-index.ts'
import type { RuleHandlers } from '../handlers.ts'
import { nameService } from '../names.ts'
import type { ClusterParts } from '../parts.ts'
import { isEmptyPool, type Problem, shareService, withRule } from '../problem.ts'
import { hasKnownReplicas } from './replicas.ts'

export const databaseHandlers: RuleHandlers = {
  'login-refused': { interpret: interpretRefusal },
  'read-only': { advise: (problem, all) => ({ ...problem, actions: adviseOnLeader(problem, all) }) },
  // `replica-outdated` names the replica. A request through a VIP only meets it by chance, and cannot name it.
  'replication-stopped': {
    isDuplicate: ({ services = [] }, _, parts) =>
      [...services].some(service => hasKnownReplicas(service, parts)),
  },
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

/**
 * Returns the actions for a read-only database.
 * A proxy that has lost the writable server may use a replica, and a promotion would then make two leaders.
 */
function adviseOnLeader(problem: Problem, all: readonly Problem[]): Hint {
  const lost = all.find(
    each =>
      each.shows === 'member' &&
      hasTrait(each.rule, 'of backend') &&
      !isEmptyPool(each) &&
      shareService(problem, each),
  )
  if (lost === undefined) return problem.actions
  const names: string = joinWords([...(lost.servers ?? [])], 3)
  const check: Action = inspect(
    `${lost.host} cannot use ${names}. If the writable server still runs there, repair the network path to it, and promote no other`,
  )
  return [check, ...problem.actions.slice(0, 1).map(orElse)]
}
