import { worstImpact } from '@lvs/checks/rules'
import type { NonEmpty } from '@lvs/host/data'
import { worst } from '@lvs/plugin'
import { uniq } from 'es-toolkit/array'
import type { ClientImpact, Fault } from '../../fault.ts'
import { problemsOf } from '../../problem.ts'
import type { FaultContext } from '../context.ts'

/**
 * Joins each group of faults, and returns all faults of the context.
 * The first fault of a group takes the others as its consequences, and the place of the one that came first.
 */
export function absorbFaults(groups: readonly NonEmpty<Fault>[], context: FaultContext): Fault[] {
  const joined = new Map<Fault, Fault>()
  for (const members of groups.filter(({ length }) => length > 1)) {
    const [leader, ...followers] = members
    const whole: Fault = {
      ...mergeFaults(members, context),
      alike: leader.alike,
      consequences: [...leader.consequences, ...followers.flatMap(problemsOf)],
      absorbed: [...(leader.absorbed ?? []), ...followers],
    }
    for (const member of members) joined.set(member, whole)
  }
  return uniq(context.faults.map(fault => joined.get(fault) ?? fault))
}

/**
 * Merges faults into one, whose cause is that of the first.
 * Each keeps its problems and its impacts, so the keys of the notifications stay the same.
 */
export function mergeFaults(members: NonEmpty<Fault>, context: FaultContext): Fault {
  const [first] = members
  const affectingClients: Fault[] = members.filter(({ hurtsUsers }) => hurtsUsers)
  return {
    ...first,
    alike: members.flatMap(({ alike }) => alike),
    consequences: members.flatMap(({ consequences }) => consequences),
    state: worst(members.map(({ state }) => state)),
    clients: worstImpact(affectingClients) ?? first.clients,
    hurting: uniq(members.flatMap(({ hurting: affecting }) => affecting)),
    hurtsUsers: affectingClients.length > 0,
    isUnproven: affectingClients.length > 0 && affectingClients.every(({ isUnproven }) => isUnproven),
    impacts: joinImpacts(
      members.flatMap(({ impacts }) => impacts),
      context,
    ),
  }
}

/**
 * Joins the impacts of several faults. One that a check only expects adds nothing to an outage that a request has shown.
 * `allWebsites` lets the report say "all 5 websites".
 */
function joinImpacts(impacts: readonly ClientImpact[], { trees }: FaultContext): ClientImpact[] {
  const allWebsites = new Set(
    trees.flatMap(({ websites }) => websites.flatMap(({ names }) => names[0] ?? [])),
  )
  const seen = new Set(
    impacts.flatMap(({ isSeen, state, target }) => (isSeen && state === 'CRITICAL' ? target : [])),
  )
  return impacts
    .filter(({ isSeen, part, target }) => isSeen || part !== undefined || !seen.has(target))
    .map(impact => ({ ...impact, allWebsites }))
}
