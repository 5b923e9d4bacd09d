/** Chooses what happens next. */
import type { Event, TrackerRef } from '../../../lib/host/simulation/cluster-state.ts'
import { keyOfTracker, listTracked } from '../../../lib/host/simulation/vrrp/trackers.ts'
import type { Cluster, Setting } from './cluster.ts'
import { edit } from './edits.ts'
import { locateVip } from './render.ts'
import { type Actor, createTrackers, listFailing, type Stage, writeFile } from './stage.ts'

export const roundKinds = [
  'trackers',
  'reloads',
  'dies',
  'starts',
  'trackers',
  'link',
  'link',
  'reloads',
  'stops',
  'trackers',
  'starts',
] as const
export type RoundKind = (typeof roundKinds)[number]

/** What happens to one cluster. Clusters share an event that concerns a whole director. */
export interface Case {
  readonly cluster: Cluster
  readonly event: Event
  readonly text: string
}

export async function chooseCases(
  stage: Stage,
  kind: RoundKind,
  setting: Setting,
  version: string,
): Promise<Case[]> {
  const { actors, clusters } = stage
  const { random } = setting
  const running = actors.filter(({ keepalived }) => keepalived === 'running')
  const stopped = actors.filter(each => !running.includes(each))
  const forAll = (event: Event): Case[] =>
    clusters.map(cluster => ({ cluster, event, text: describe(event) }))
  if (stopped.length > 0 && (kind === 'starts' || running.length === 0))
    return forAll({ kind: 'starts', director: random.pick(stopped).name })
  const actor = random.pick(running)
  if (kind === 'dies' || kind === 'stops') return forAll({ kind, director: actor.name })
  if (kind === 'link') {
    const links = actors.flatMap(each =>
      each.real.place.interfaces.map(name => ({
        owner: each,
        tracker: { kind: 'interface', name } as const,
      })),
    )
    const used = links.filter(({ owner, tracker }) =>
      listTracked(owner).some(({ name }) => name === tracker.name),
    )
    const { owner, tracker } = used.find(each => isFailing(each.owner, each.tracker)) ?? random.pick(used)
    return forAll(toggle(owner, tracker))
  }
  if (kind === 'reloads') {
    const at = actors.indexOf(actor)
    const edits = clusters.map(cluster => edit(cluster, at, setting))
    const model = writeFile(stage.testbed, clusters, at, version)
    await createTrackers(actor, model, random)
    const event: Event = { kind, director: actor.name, model }
    return clusters.map((cluster, index) => ({ cluster, event, text: `${describe(event)}: ${edits[index]}` }))
  }
  return clusters.flatMap(cluster => {
    const own = running.flatMap(owner =>
      listTracked(owner).flatMap(tracker =>
        tracker.name.slice(1).startsWith(`${cluster.id}x`) ? { owner, tracker } : [],
      ),
    )
    const failing = own.filter(({ owner, tracker }) => isFailing(owner, tracker))
    // A failure on a MASTER is the usual question.
    const ofMasters = own.filter(({ owner }) => holdsVip(stage, owner, cluster))
    const pool = random.pick([failing, failing, ofMasters, ofMasters, own])
    if (own.length === 0) return []
    const { owner, tracker } = random.pick(pool.length > 0 ? pool : own)
    const event = toggle(owner, tracker)
    return { cluster, event, text: describe(event) }
  })
}

function holdsVip({ testbed }: Stage, { name }: Actor, { id }: Cluster): boolean {
  return (
    testbed.bindings.findLast(({ director, vip }) => director === name && locateVip(vip)?.cluster === id)
      ?.isBound === true
  )
}

function isFailing(actor: Actor, tracker: TrackerRef): boolean {
  return listFailing(actor).some(each => keyOfTracker(each) === keyOfTracker(tracker))
}

function toggle(actor: Actor, tracker: TrackerRef): Event {
  return { kind: isFailing(actor, tracker) ? 'recovers' : 'fails', director: actor.name, tracker }
}

function describe(event: Event): string {
  return 'tracker' in event
    ? `${keyOfTracker(event.tracker)} ${event.kind} on ${event.director}`
    : `${event.director} ${event.kind}`
}
