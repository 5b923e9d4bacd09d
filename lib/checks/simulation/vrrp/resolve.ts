/** Plays an event in one arena under all assumptions, and says what is certain. */
import type { InstanceState, Seconds } from '../situation.ts'
import { assemble } from './assemble.ts'
import { findBlindSpot, findEarlyReturn, findReplay, listBefores, listBootBefores } from './assumptions.ts'
import { type Before, findBefore, noChance } from './before.ts'
import type { Doubt, VipCourse } from './course.ts'
import type { Arena, Lot, Seat } from './layout.ts'
import { type Ending, findUses, listObstacles } from './obstacles.ts'
import { type Happening, makePlan, stanceOf } from './steps.ts'
import { type Fate, findTrials, listHolders, type Trial } from './trial.ts'
import { stateOf, type World } from './world.ts'

export interface Resolved {
  readonly vips: readonly VipCourse[]
  /** The instances that run afterwards, unless their state stays unknown. */
  readonly states: ReadonlyMap<Seat, InstanceState>
}

interface Played {
  readonly ending: Ending
  readonly trials: readonly Trial[]
}

export function resolve(arena: Arena, reports: World['reports'], event: Happening): Resolved {
  const uses = findUses(arena.seats, event)
  const playIn = (before: Before): Played => {
    const plan = makePlan(before, event)
    const trials = findTrials(arena, before, plan, event.kind === 'all start')
    return { ending: { before, plan, machine: (trials[0] as Trial).machine, event, uses }, trials }
  }
  const befores = listBefores(arena, reports)
  const best = befores[0] as Before
  const boots = event.kind === 'starts' || event.kind === 'reloads' || event.kind === 'all start'
  const all = [...befores, ...(boots ? listBootBefores(arena, best) : [])].map(playIn)
  const director = best.ties.guessedFor
  // With files alone, either winner of a tie gives a healthy start.
  if (director !== undefined && event.kind !== 'all start') {
    const assumption = {
      ...best.world.assumption,
      lastWinsTies: true,
      doubt: { director, kind: 'address unknown' },
    } as const
    all.push(playIn(findBefore(arena, { reports, assumption })))
  }
  const blindSpot = findBlindSpot(arena, event) ?? findReplay(best) ?? findEarlyReturn(best, event)
  const { ending } = all[0] as Played
  const trials = all.flatMap(each => each.trials)
  const vips = arena.lots.map((lot, at): VipCourse => {
    const fate = trials[0]?.fates[at] as Fate
    const alike = trials.map(each => each.fates[at] as Fate).filter(each => isSameFate(each, fate))
    const doubt = blindSpot ?? (alike.length < trials.length ? findDoubt(all, at) : undefined)
    const isTracked = lot.claims.some(({ seat }) => uses.has(seat.unit))
    return {
      vips: lot.vips,
      instance: nameLot(lot, event.director),
      before: listHolders(lot, best),
      after: fate.after,
      ...joinTimes(alike),
      ...(fate.isRestless && { isRestless: true }),
      ...(isTracked && { isTracked }),
      obstacles: listObstacles(lot, fate, ending),
      ...(doubt && { doubt }),
    }
  })
  return { vips, states: listStates(ending, boots) }
}

/** An arena that an event on this director does not touch. */
export function leaveAlone(arena: Arena, reports: World['reports'], director: string): readonly VipCourse[] {
  const before = listBefores(arena, reports)[0] as Before
  const event: Happening = { kind: 'nothing' }
  if (before.isUnsettled || findReplay(before) !== undefined) {
    const { vips } = resolve(arena, reports, event)
    return vips.map((course, at) => ({ ...course, instance: nameLot(arena.lots[at] as Lot, director) }))
  }
  const machine = assemble(before, noChance)
  const ending: Ending = { before, plan: makePlan(before, event), machine, event, uses: new Map() }
  return arena.lots.map(lot => {
    const after = listHolders(lot, before)
    const obstacles = listObstacles(lot, { after, isRestless: false }, ending)
    return { vips: lot.vips, instance: nameLot(lot, director), before: after, after, obstacles }
  })
}

function nameLot({ claims }: Lot, director: string | undefined): string {
  return (claims.findLast(({ seat }) => seat.director === director) ?? claims[0])?.seat.instance.name ?? ''
}

function keyOfFate({ after, isRestless }: Fate): string {
  return isRestless ? `${after.join('\0')}\0` : after.join('\0')
}

function isSameFate(one: Fate, { after, isRestless }: Fate): boolean {
  return (
    one.isRestless === isRestless &&
    one.after.length === after.length &&
    one.after.every((name, at) => name === after[at])
  )
}

/** @param lot the place of a lot whose trials differ */
function findDoubt(all: readonly Played[], lot: number): Doubt {
  const fates = all.map(({ trials }) => trials.map(each => each.fates[lot] as Fate))
  const outcomes = new Map(fates.flat().map(each => [keyOfFate(each), each]))

  const own = new Set(fates[0]?.map(keyOfFate))
  const differing = all.find((_, at) => fates[at]?.some(each => !own.has(keyOfFate(each))))
  const [one = [], other = []] = outcomes.values().map(({ after }) => after)
  const director =
    [...other, ...one].find(name => one.includes(name) !== other.includes(name)) ?? one[0] ?? ''
  const doubt = differing?.ending.before.world.assumption.doubt ?? { director, kind: 'race' }
  const isListable = !outcomes.values().some(({ isRestless }) => isRestless)
  return isListable ? { ...doubt, outcomes: [...outcomes.values().map(({ after }) => after)] } : doubt
}

function joinTimes(fates: readonly Fate[]): Pick<VipCourse, 'settled' | 'vacant' | 'shared'> {
  const join = (name: 'settled' | 'vacant' | 'shared'): Seconds => {
    let [least, max] = [Number.POSITIVE_INFINITY, 0]
    for (const fate of fates) {
      least = Math.min(least, fate[name]?.least ?? 0)
      max = Math.max(max, fate[name]?.most ?? 0)
    }
    return { least: Math.round(least * 100) / 100, most: Math.round(max * 100) / 100 }
  }
  const [vacant, shared] = [join('vacant'), join('shared')]
  return {
    ...(fates.some(({ settled }) => settled !== undefined) && { settled: join('settled') }),
    ...(vacant.most > 0 && { vacant }),
    ...(shared.most > 0 && { shared }),
  }
}

function listStates({ before, machine, event, plan }: Ending, boots: boolean): Resolved['states'] {
  const states = new Map<Seat, InstanceState>()
  for (const { seat, role, condition } of machine.nodes) {
    const reported = stateOf(before.world.reports, plan.forebears?.get(seat) ?? seat)
    if (role === 'off' || reported === undefined) continue
    // A computed priority must not pass for one that a log has shown, except where the trackers cannot imply it.
    const isBooted = boots && seat.director === event.director
    const isKnown =
      (reported !== 'off' && reported.priority !== undefined) ||
      (isBooted && condition.priority !== stanceOf(before, seat).condition.priority)
    states.set(seat, isKnown ? { role, priority: condition.priority } : { role })
  }
  return states
}
