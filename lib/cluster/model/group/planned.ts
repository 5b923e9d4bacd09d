import { hasTrait } from '#rules/rule-index.ts'
import { findRole } from '../hosts.ts'
import type { Director, Parts } from '../parts.ts'
import type { Problem } from '../problem.ts'

/** Returns the test for problems that follow from planned work. It does not ask whether clients are hurt. */
export function expectPlanned(parts: Parts): (problem: Problem) => boolean {
  const { directors, planned: names, isOneHost, instances } = parts
  const usesVrrp = instances.length > 0 || directors.some(each => each.instances.or([]).length > 0)
  const [able = [], unknown = [], absent = []] = [true, undefined, false].map(ability =>
    directors.flatMap(each => (canHold(each, usesVrrp) === ability ? each.name : [])),
  )
  // No downtime excuses the last director. One host alone does not know the others.
  const [last, ...others] = able.length > 0 ? able : unknown
  const planned = new Set(names.filter(name => name !== last || others.length > 0 || isOneHost))
  const isAnyPlanned = (...names: readonly (string | undefined)[]) =>
    names.some(name => planned.has(name ?? ''))
  return ({ rule, host, peer, place, servers, values }) => {
    if (values.downtime !== undefined) return true
    if (hasTrait(rule, 'unexpected role')) return isAnyPlanned(...able, ...unknown, ...absent)
    // Each restart of a director changes the roles of the others, but its absence does not.
    if (rule === 'flapping' && isAnyPlanned(...able)) return true
    const isOwn = (place === 'director' || place === 'real server') && isAnyPlanned(host, peer)
    // Other hosts report a real server too, for example its weight 0.
    return isOwn || servers?.isSubsetOf(planned) === true
  }
}

/** Whether a director can hold a VIP. undefined if that is unknown. */
function canHold({ instances, isUp }: Director, usesVrrp: boolean): boolean | undefined {
  const known = instances.or(undefined)
  if (known === undefined) return isUp.or(true) ? undefined : false
  return !usesVrrp || known.map(findRole).some(role => role !== 'stopped' && role !== 'FAULT')
}
