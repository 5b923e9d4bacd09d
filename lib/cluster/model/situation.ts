/** Turns what the agents have answered into the situation from which the model starts. */

import type { InstanceState, Director as Simulated, Situation, Tracked } from '../../simulation/situation.ts'
import type { Instance, TrackerState } from '../wire/answer.ts'
import type { Director, Parts } from './parts.ts'
import type { Statement } from './problem.ts'

export function makeSituation(parts: Parts, problems: readonly Statement[]): Situation {
  return { directors: parts.directors.map(each => readDirector(each, parts, problems)) }
}

function readDirector(director: Director, parts: Parts, problems: readonly Statement[]): Simulated {
  const { name, model, description, keepalived, isUp } = director
  const own = problems.filter(({ host }) => host === name)
  const instances = director.instances.or([])
  const runs = keepalived.or(undefined)
  const table = director.table.or(undefined)
  const failing = listFailing(instances, own)
  const deafTo = listUnheard(name, parts, problems)
  return {
    name,
    model,
    addresses: description?.addresses ?? [],
    keepalived: runs === undefined ? (isUp.or(true) ? 'unknown' : 'host down') : runs ? 'running' : 'stopped',
    instances: Object.fromEntries(instances.flatMap(each => readInstance(each, own))),
    failing,
    unseen: keepDistinct(instances.flatMap(each => (each.past ? [] : listUnlogged(each)))).filter(
      tracker => !failing.some(each => each.name === tracker.name),
    ),
    ...(deafTo.length > 0 && { deafTo }),
    table: table && [...table.values()],
    kernel: director.kernel.or(undefined),
    links: director.links,
  }
}

function readInstance(
  { name, role, standing }: Instance,
  own: readonly Statement[],
): [string, InstanceState][] {
  if (role === 'stopped' || role === 'unknown') return []
  // If a script has failed since the start, the log does not mention the FAULT state.
  const isBarred =
    standing?.trackers.some(each => each.state === 'fails' && each.weight === 0) ||
    own.some(({ rule, instances }) => rule === 'instance-stuck' && instances?.has(name))
  return [
    [name, { role: role === 'BACKUP' && isBarred ? 'FAULT' : role, priority: standing?.effectivePriority }],
  ]
}

function listFailing(instances: readonly Instance[], own: readonly Statement[]): Tracked[] {
  const logged = instances.flatMap(
    ({ standing }) => standing?.trackers.filter(each => each.state === 'fails') ?? [],
  )
  const reported = own.flatMap(({ rule, about: { trackers = [], interfaces = [] } }): Tracked[] => {
    if (rule === 'interface-down') return interfaces.map(name => ({ kind: 'interface', name }))
    return rule === 'script-failed' || rule === 'no-takeover'
      ? trackers.map(name => ({ kind: 'script', name }))
      : []
  })
  return keepDistinct([...logged, ...reported])
}

/**
 * The trackers of which the log shows neither a success nor a failure. After a failure without weight, the instance would not be
 * MASTER. The check reads the state of an interface from the kernel.
 */
export function listUnlogged({ role, standing }: Instance): TrackerState[] {
  return (standing?.trackers ?? []).filter(
    ({ state, kind, weight, ignoredFor }) =>
      state === 'unknown' && kind !== 'interface' && !ignoredFor && (weight !== 0 || role === 'BACKUP'),
  )
}

function keepDistinct(trackers: readonly Tracked[]): Tracked[] {
  return [...new Map(trackers.map(({ kind, name }) => [`${kind} ${name}`, { kind, name }])).values()]
}

/** The directors whose adverts a packet filter keeps from this one. */
function listUnheard(name: string, { directors }: Parts, problems: readonly Statement[]): string[] {
  const others = directors.flatMap(each => (each.name === name ? [] : each.name))
  // The report does not name the sender, so only a pair is certain.
  if (others.length !== 1) return []
  const isLost = problems
    .filter(filtersAdverts)
    .some(({ host, values }) => values.direction === (host === name ? 'in' : 'out'))
  return isLost ? others : []
}

export function filtersAdverts({ rule, variant }: Statement): boolean {
  return variant === 'adverts' && (rule === 'firewall' || rule === 'firewall-refuses')
}
