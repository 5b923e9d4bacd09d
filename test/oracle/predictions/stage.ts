/** A testbed with its clusters. It keeps the situation that the agents would report, and makes events happen. */
import { setTimeout as sleep } from 'node:timers/promises'
import type { DescribedModel } from '../../../lib/host/keepalived-conf/configuration.ts'
import { readConfig } from '../../../lib/host/keepalived-conf/read.ts'
import type {
  Event,
  SimulatedCluster,
  SimulatedDirector,
  TrackerRef,
} from '../../../lib/host/simulation/cluster-state.ts'
import { findTrackers, keyOfTracker } from '../../../lib/host/simulation/vrrp/trackers.ts'
import { sourcesOf } from '../../support/config-sources.ts'
import type { Cluster } from './cluster.ts'
import type { Random } from './random.ts'
import { locateVip, pathOf, renderFile } from './render.ts'
import type { RealDirector, Testbed } from './testbed.ts'

export interface Stage {
  readonly testbed: Testbed
  readonly clusters: readonly Cluster[]
  readonly actors: readonly Actor[]
}

export interface Actor {
  readonly name: string
  readonly real: RealDirector
  readonly deafTo: readonly string[]
  model: DescribedModel
  keepalived: Exclude<SimulatedDirector['keepalived'], 'unknown'>
  /** The real state of each tracker, by keyOf(): the content of a file, or 0 for success and 1 for an error. */
  readonly readings: Map<string, number>
}

/** Writes the file of a director, and reads that very text with our parser. */
export function writeFile(
  { directors }: Testbed,
  clusters: readonly Cluster[],
  director: number,
  version: string,
): DescribedModel {
  const text = renderFile(
    clusters,
    director,
    directors.map(({ place }) => place),
    version,
  )
  directors[director]?.write(text)
  return readConfig(sourcesOf(text), { configId: 'director', version }).model
}

/** Creates the trackers of a model that do not exist yet. Some fail from the start. */
export async function createTrackers(actor: Actor, model: DescribedModel, random: Random): Promise<void> {
  const { interfaces } = actor.real.place
  const known = findTrackers(actor.model)
  const lines = [...findTrackers(model)].flatMap(([key, { tracked, healthy, failed }]) => {
    const isNew = !actor.readings.has(key)
    if (interfaces.includes(tracked.name) || (!isNew && known.has(key))) return []
    const create =
      isNew && tracked.kind === 'interface'
        ? [
            `ip link add ${tracked.name} type veth peer name ${tracked.name}p`,
            `ip link set ${tracked.name}p up`,
          ]
        : []
    return [...create, setReading(actor, tracked, random.chance(0.1) ? failed : healthy)]
  })
  await actor.real.act(lines)
}

/** Returns the line of bash that does it. */
function setReading({ readings }: Actor, tracked: TrackerRef, reading: number): string {
  const { kind, name } = tracked
  readings.set(keyOfTracker(tracked), reading)
  if (kind === 'interface') return `ip link set ${name} ${reading === 0 ? 'up' : 'down'}`
  return kind === 'script' && reading !== 0 ? `: >${pathOf(name)}` : `echo ${reading} >${pathOf(name)}`
}

/** @param next the model of a reload, for its new trackers */
export function listFailing({ model, readings }: Actor, next = model): TrackerRef[] {
  const all = new Map([...findTrackers(next), ...findTrackers(model)])
  return [...all].flatMap(([key, { tracked, healthy }]) =>
    (readings.get(key) ?? healthy) === healthy ? [] : tracked,
  )
}

/** Now and then it hides the state of a tracker, as a missing log does. */
export async function readSituation(
  { actors }: Stage,
  random: Random,
  events: readonly Event[],
): Promise<SimulatedCluster> {
  const states = await Promise.all(
    actors.map(each => (each.keepalived === 'running' ? each.real.readStates() : {})),
  )
  const directors = actors.map((actor, at): SimulatedDirector => {
    const { name, model, keepalived, deafTo, real } = actor
    const next = events.find(each => each.kind === 'reloads' && each.director === name)
    const unseen = [...findTrackers(model).values()].flatMap(({ tracked }) =>
      tracked.kind !== 'interface' && keepalived === 'running' && random.chance(0.04) ? tracked : [],
    )
    const failing = listFailing(actor, next?.kind === 'reloads' ? next.model : model).filter(
      each => !unseen.includes(each),
    )
    return {
      name,
      model,
      addresses: real.addresses,
      keepalived,
      instances: states[at] ?? {},
      failing,
      unseen,
      deafTo,
    }
  })
  return { directors }
}

/** Returns the moment of each event. */
export async function happen({ actors }: Stage, events: readonly Event[]): Promise<number[]> {
  const times: number[] = []
  for (const event of events)
    times.push(await cause(actors.find(({ name }) => name === event.director) as Actor, event))
  return times
}

function cause(actor: Actor, event: Event): Promise<number> {
  const { real } = actor
  switch (event.kind) {
    case 'dies':
      actor.keepalived = 'host down'
      return real.die()
    case 'stops':
      actor.keepalived = 'stopped'
      return real.stop()
    case 'starts':
      actor.keepalived = 'running'
      return real.start()
    case 'reloads':
      actor.model = event.model
      return real.reload()
    case 'fails':
    case 'recovers': {
      const known = findTrackers(actor.model).get(keyOfTracker(event.tracker))
      const line = setReading(
        actor,
        event.tracker,
        (event.kind === 'fails' ? known?.failed : known?.healthy) ?? 0,
      )
      const network = real.place.interfaces.indexOf(event.tracker.name)
      return network < 0 ? real.act([line]) : real.setLink(network, event.kind === 'recovers')
    }
  }
}

/** Returns a test that later events do not change. */
export function findReach({ actors }: Stage): (director: string, vip: string) => boolean {
  const usable = new Set(
    actors.flatMap(({ name, keepalived, readings, real }) =>
      real.place.interfaces.flatMap((device, network) =>
        keepalived === 'host down' || readings.get(`interface ${device}`) ? [] : `${name} ${network}`,
      ),
    ),
  )
  return (director, vip) => usable.has(`${director} ${locateVip(vip)?.network}`)
}

/**
 * A reload can leave two things that a situation cannot describe: a MASTER that has lost a VIP, and a file whose content
 * fits its old weight. An administrator would fix both.
 */
export async function tidyUp({ testbed }: Stage, actor: Actor, seconds: number): Promise<void> {
  const states = await actor.real.readStates()
  const isBound = (vip: string) =>
    testbed.bindings.findLast(each => each.vip === vip && each.director === actor.name)?.isBound
  const lost = actor.model.instances.flatMap(({ name, vips, ownInterface, interface: device }) =>
    vips.flatMap(({ address }) =>
      states[name]?.role !== 'MASTER' || isBound(address)
        ? []
        : `ip address add ${address} dev ${ownInterface ?? device?.value} || :`,
    ),
  )
  const files = [...findTrackers(actor.model)].flatMap(([key, { tracked, healthy, failed }]) =>
    [healthy, failed].includes(actor.readings.get(key) ?? healthy) ? [] : setReading(actor, tracked, failed),
  )
  await actor.real.act([...lost, ...files])
  await sleep(files.length > 0 ? seconds * 1000 : 100)
}
