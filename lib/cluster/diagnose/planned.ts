import type { Statement } from '../model/problems/statements.ts'
import type { Look } from '../wire/look.ts'

/** Returns the test for statements that follow from planned work. It does not ask whether clients are hurt. */
export function expectPlanned(facts: Look): (statement: Statement) => boolean {
  const {
    able = [],
    unknown = [],
    absent = [],
  } = Object.groupBy(
    facts.layout.directors.map(({ name }) => name),
    name => findAbility(name, facts),
  )
  // No downtime excuses the last director. One host alone does not know the others.
  const [last, ...others] = able.length > 0 ? able : unknown
  const planned = new Set(
    facts.planned?.filter(name => name !== last || others.length > 0 || facts.layout.isOneHost),
  )
  const isAnyPlanned = (...names: readonly (string | undefined)[]) =>
    names.some(name => planned.has(name ?? ''))
  return ({ rule, host, peer, place, servers }) => {
    if (rule === 'role-unexpected' || rule === 'unexpected-owner')
      return isAnyPlanned(...able, ...unknown, ...absent)
    // Each restart of a director changes the roles of the others, but its absence does not.
    if (rule === 'flapping' && isAnyPlanned(...able)) return true
    const isOwn = (place === 'director' || place === 'real server') && isAnyPlanned(host, peer)
    // Other hosts report a real server too, for example its weight 0.
    return isOwn || servers?.isSubsetOf(planned) === true
  }
}

/** Whether a director can hold a VIP. */
function findAbility(name: string, { layout, views, reports }: Look): 'able' | 'unknown' | 'absent' {
  const instances = views.find(({ host }) => host === name)?.instances
  if (instances === undefined) {
    const isDown = reports.some(
      ({ host, problems }) => host === name && problems.some(({ rule }) => rule === 'host-down'),
    )
    return isDown ? 'absent' : 'unknown'
  }
  const usesVrrp = [layout, ...views].some(each => each.instances?.length)
  return !usesVrrp || instances.some(({ role }) => role !== 'stopped' && role !== 'FAULT') ? 'able' : 'absent'
}
