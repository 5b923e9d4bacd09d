/**
 * The model of keepalived's VRRP. It runs the timers of all instances that an event concerns, from the state that the directors
 * report. It repeats that for each guess about what is unknown: a result is only certain if all runs agree.
 */
import type { Director, Event, InstanceState, Situation, Tracked } from '../situation.ts'
import type { Course, VipCourse } from './course.ts'
import { type Arena, type ArenaLayout, findLayout } from './layout.ts'
import { leaveAlone, type Resolved, resolve } from './resolve.ts'
import { dropSecondaries } from './secondaries.ts'
import { findTrackers, isSameTracker, keyOf } from './trackers.ts'
import { findReports, type World } from './world.ts'

export function play(situation: Situation, event: Event): Course {
  const { directors } = situation
  const own = directors.find(({ name }) => name === event.director)
  const next = own !== undefined && event.kind === 'reloads' ? { ...own, model: event.model } : undefined
  const layout = findLayout(directors, next)
  const reports = findReports(situation)
  const resolved = new Map(listConcerned(layout, event).map(arena => [arena, resolve(arena, reports, event)]))
  const idle = findIdle(reports, event.director)
  const vips: VipCourse[] = []
  for (const arena of layout.arenas)
    for (const course of resolved.get(arena)?.vips ?? idle(arena)) vips.push(course)
  const changed = directors.map(each => (each === own ? apply(each, event) : each))
  const after = { ...situation, directors: addStates(changed, resolved.values()) }
  return dropSecondaries(situation, { after, vips })
}

function listConcerned({ arenas, users }: ArenaLayout, event: Event): Arena[] {
  if (event.kind === 'fails' || event.kind === 'recovers')
    return [...(users.get(event.director)?.get(keyOf(event.tracker)) ?? [])]
  return arenas.filter(({ seats }) => seats.some(({ director }) => director === event.director))
}

const idles = new WeakMap<World['reports'], Map<string, WeakMap<Arena, readonly VipCourse[]>>>()

/** All failures of a director share the courses of the arenas that they do not touch. */
function findIdle(reports: World['reports'], director: string): (arena: Arena) => readonly VipCourse[] {
  const known = idles
    .getOrInsertComputed(reports, () => new Map())
    .getOrInsertComputed(director, () => new WeakMap())
  const make = (arena: Arena): readonly VipCourse[] => leaveAlone(arena, reports, director)
  return arena => known.getOrInsertComputed(arena, make)
}

/** Changes all but the roles. */
function apply(director: Director, event: Event): Director {
  switch (event.kind) {
    case 'dies':
      return { ...director, keepalived: 'host down', instances: {} }
    case 'stops':
      return director.keepalived === 'host down'
        ? director
        : { ...director, keepalived: 'stopped', instances: {} }
    case 'starts':
      return { ...director, keepalived: 'running' }
    case 'fails':
    case 'recovers': {
      const isOther = (each: Tracked): boolean => !isSameTracker(each, event.tracker)
      const failing = [
        ...director.failing.filter(isOther),
        ...(event.kind === 'fails' ? [event.tracker] : []),
      ]
      return { ...director, failing, unseen: director.unseen.filter(isOther) }
    }
    case 'reloads':
      return {
        ...director,
        model: event.model,
        instances: {},
        failing: translateFailing(director, event.model),
      }
  }
}

/** With a new `reverse`, the same result of a tracker has the opposite meaning. */
function translateFailing({ model, failing }: Director, next: Director['model']): Tracked[] {
  const [old, fresh] = [findTrackers(model), findTrackers(next)]
  const failed = new Set(failing.map(keyOf))
  const isKept = (key: string): boolean => old.has(key) && fresh.has(key)
  const kept = [...fresh].filter(
    ([key, { healthy }]) => isKept(key) && old.get(key)?.[failed.has(key) ? 'failed' : 'healthy'] !== healthy,
  )
  return [...failing.filter(each => !isKept(keyOf(each))), ...kept.map(([, { tracked }]) => tracked)]
}

export function addStates(directors: readonly Director[], resolved: Iterable<Resolved>): Director[] {
  const changes = new Map<string, [string, InstanceState][]>()
  const known = new Map(directors.map(({ name, instances }) => [name, instances]))
  for (const { states } of resolved) {
    for (const [{ director, instance }, state] of states) {
      const old = known.get(director)?.[instance.name]
      if (old?.role !== state.role || old.priority !== state.priority)
        changes.getOrInsert(director, []).push([instance.name, state])
    }
  }
  return directors.map(each => {
    const own = changes.get(each.name)
    return own === undefined
      ? each
      : { ...each, instances: { ...each.instances, ...Object.fromEntries(own) } }
  })
}
