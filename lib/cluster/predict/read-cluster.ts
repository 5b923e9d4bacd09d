/** Turns what the agents have answered into the situation from which the model starts. */
import type { Director, InstanceState, Tracked } from '../../simulation/situation.ts'
import type { Gathered } from '../agent/run-check.ts'
import type { Director as Source } from '../site/directors.ts'
import type { Instance, TrackerState, View } from '../wire/answer.ts'
import type { Cluster } from './cluster.ts'
import { listTroubles, type Trouble } from './troubles.ts'

export function makeCluster(
  directors: readonly Source[],
  facts: Gathered,
  preferences: readonly string[],
): Cluster {
  const situation = { directors: directors.map(each => readDirector(each, facts)) }
  return { situation, directors, facts, isFilesOnly: false, preferences }
}

function readDirector({ name, model, description }: Source, facts: Gathered): Director {
  const view = facts.views.find(({ host }) => host === name)
  const own = listTroubles(facts).filter(({ host }) => host === name)
  const { instances = [] } = view ?? {}
  const failing = listFailing(instances, own)
  const deafTo = listUnheard(name, facts)
  return {
    name,
    model,
    addresses: description?.addresses ?? [],
    keepalived: findKeepalived(view, own),
    instances: Object.fromEntries(instances.flatMap(readInstance)),
    failing,
    unseen: keepDistinct(instances.flatMap(each => (each.past ? [] : listUnlogged(each)))).filter(
      tracker => !failing.some(each => each.name === tracker.name),
    ),
    ...(deafTo.length > 0 && { deafTo }),
    table: view?.table,
    kernel: view?.kernel,
  }
}

function findKeepalived(view: View | undefined, own: readonly Trouble[]): Director['keepalived'] {
  if (view?.instances === undefined)
    return view === undefined && own.some(({ rule }) => rule === 'host-down') ? 'host down' : 'unknown'
  const isStopped =
    view.instances.some(({ role }) => role === 'stopped') ||
    own.some(({ rule }) => rule === 'keepalived-not-running')
  return isStopped ? 'stopped' : 'running'
}

function readInstance({ name, role, standing }: Instance): [string, InstanceState][] {
  if (role === 'stopped' || role === 'unknown') return []
  // If a script has failed since the start, the log does not mention the FAULT state.
  const isBarred = standing?.trackers.some(each => each.state === 'fails' && each.weight === 0)
  return [
    [name, { role: role === 'BACKUP' && isBarred ? 'FAULT' : role, priority: standing?.effectivePriority }],
  ]
}

function listFailing(instances: readonly Instance[], own: readonly Trouble[]): Tracked[] {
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
function listUnheard(name: string, facts: Gathered): string[] {
  const others = facts.layout.directors.flatMap(each => (each.name === name ? [] : each.name))
  // The report does not name the sender, so only a pair is certain.
  if (others.length !== 1) return []
  const isLost = listFilteredAdverts(facts).some(
    ({ host, values }) => values.direction === (host === name ? 'in' : 'out'),
  )
  return isLost ? others : []
}

export function listFilteredAdverts(facts: Gathered): Trouble[] {
  return listTroubles(facts).filter(
    ({ rule, variant }) => variant === 'adverts' && (rule === 'firewall' || rule === 'firewall-refuses'),
  )
}
