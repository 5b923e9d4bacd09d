/**
 * Assigns new alarms to the main service and the numbered services (`--alarm`), so that each new problem causes one notification.
 * A key identifies one alarm across runs, and "levels" map keys to states. Index 0 of each list is the main service.
 * The state of the last run (`memory`) has the alarms that it has `seen`, those that each service has notified about (`told`),
 * and the keys that have `ended` since the last notification about an end.
 */

import type { State } from '@lvs/plugin'
import { uniq } from 'es-toolkit/array'
import type { Fault } from '#model/fault.ts'
import { findFailureLocation } from '#model/group/shared/losses.ts'
import { hasTrait } from '#rules/rule-index.ts'
import { alarmCount, type LostKey, type PreviousResults, type SavedAlarmState } from '#wire/alarm-state.ts'
import { type AlarmLevels, joinLevels, rankLevel, toLevels } from '#wire/levels.ts'
import { isFault, type LevelsByCause } from './causes.ts'

/** The alarms that the current run has found. */
export interface CurrentAlarms {
  readonly alarms: LevelsByCause
  readonly levels: AlarmLevels
  /** The keys of the faults that the service Clients reports instead. */
  readonly deferred?: readonly string[]
  /** Returns the service state that results from a subset of the levels. */
  stateOf(levels: AlarmLevels): State
  /** True if the run cannot tell whether the alarm with this key has ended. */
  isHidden(key: string): boolean
}

/**
 * What a numbered service must report.
 * `moved`: the service is needed for a new alarm, so the main service takes over its present one.
 */
export type NumberedServiceAction = 'idle' | 'alarm' | 'ended' | 'moved'

/** Which service reports which alarm, with the state to save for the next run. */
export interface AlarmAssignment extends Omit<SavedAlarmState, 'notices'> {
  /** The action of each numbered service. */
  readonly turns: readonly NumberedServiceAction[]
  /** The keys whose end the numbered services report. */
  readonly over: readonly string[]
}

/**
 * Decides which service notifies.
 * A monitoring system only notifies if a state changes, and an acknowledgement stops even that.
 * So each new alarm gets a service that is OK. A change counts once two runs in a row have seen it.
 */
export function assignAlarms(
  { alarms, levels, deferred = [], stateOf, isHidden }: CurrentAlarms,
  previous: PreviousResults,
  time: number,
): AlarmAssignment {
  const { memory, states } = previous
  const seenState = stateOf(levels)
  const known = listNotified(previous)
  const followed = followSharedCauses(alarms, known, memory?.lost ?? [], time)
  const seen = joinLevels([levels, toLevels(deferred, 'OK')])
  const now = { stamp: previous.stamp || (memory?.stamp ?? ''), seen, seenState, lost: followed.lost }
  const turns = Array<NumberedServiceAction>(alarmCount).fill('idle')
  // The main service has not notified yet, so its own change of state will cover all alarms.
  if (!previous.isHard || states[0] === 'OK')
    return { ...now, state: seenState, told: [], ended: [], turns: turns.slice(1), over: [] }

  const before = memory?.seen ?? new Map<string, State>()
  // An alarm only improves once two runs agree, so each key keeps its worse level of both.
  const lasting = joinLevels([before, levels])
  const notified = keepWorse(followed.told.map(each => lowerImprovedAlarms(each, lasting, isHidden)))
  const all = joinLevels(notified)
  const left = [...joinLevels(known).keys()].filter(key => !all.has(key))
  const ended = uniq([...(memory?.ended ?? []), ...left]).filter(key => !levels.has(key))

  const numbered = [...notified.keys()].slice(1)
  const isBusy = (at: number) => notified[at]?.size !== 0
  const hasNotified = (at: number) => states[at] !== 'OK'
  // Hands the alarms of a numbered service over to the main one.
  const release = (at: number, turn: NumberedServiceAction) => {
    notified[0] = joinLevels([notified[0], notified[at]])
    notified[at] = new Map()
    turns[at] = turn
  }
  for (const at of numbered) turns[at] = isBusy(at) ? 'alarm' : known[at]?.size ? 'ended' : 'idle'
  // If the alarms of the main service have ended, it takes over those of a numbered one, whose recovery reports that end.
  const successor = numbered.findLast(at => isBusy(at) && hasNotified(at))
  if (!isBusy(0) && ended.length > 0 && successor !== undefined) release(successor, 'ended')

  // Each change between two non-OK states notifies again, so it waits for a second run, unless it is to CRITICAL.
  const isCertain = seenState === 'CRITICAL' || seenState === memory?.seenState
  const state = isCertain ? seenState : (memory?.state ?? seenState)
  // While the state of the main service changes, no alarm is new: the next run knows whether that change has notified.
  const isNew = (key: string, level: State | undefined) =>
    state === memory?.state && rankLevel(level) > rankLevel(all.get(key))
  // If only a deferred fault remains, a numbered service must notify about it before it can report the end of the others.
  // The last run has seen that fault too, so it does not wait for another one.
  const keys = [...levels.keys()]
  const isConfirmed = keys.some(key => before.get(key) === 'OK') && !keys.some(key => all.has(key))
  const news = new Map(
    [...levels].filter(([key, level]) => isNew(key, level) && (isConfirmed || isNew(key, before.get(key)))),
  )
  const free = numbered.find(at => turns[at] === 'idle' && !hasNotified(at))
  if (news.size > 0 && free !== undefined) {
    notified[free] = news
    turns[free] = 'alarm'
  } else if (news.size > 0 && numbered.every(at => isBusy(at) && hasNotified(at))) release(1, 'moved')

  // `over` is reported in this run, and `open` later. A leftover fault notifies anyway, so the ended ones need no report then.
  const [over, open] = turns.includes('ended') ? [ended, []] : [[], followed.hasLeftover ? [] : ended]
  const isChanging = seen.size !== before.size || [...seen].some(([key, level]) => before.get(key) !== level)
  return {
    ...now,
    ...(isChanging && { isChanging }),
    state,
    told: notified,
    ended: open,
    turns: turns.slice(1),
    over,
  }
}

/**
 * Returns the alarms that each service has notified about. Without saved state, every alarm is new.
 * `stamp` changes with each notification of the main service, which then has covered all alarms of the last run.
 * A suffix such as `/CRITICAL` means that some user did not get a notification with that state.
 */
export function listNotified({ memory, stamp, isHard, states }: PreviousResults): AlarmLevels[] {
  const notified = Array.from({ length: alarmCount }, (_, at): AlarmLevels => memory?.told[at] ?? new Map())
  if (memory === undefined || !isHard || states[0] === 'OK') return notified
  const [[change], [earlier, ...repeats]] = [stamp.split('/'), memory.stamp.split('/')]
  const hasReachedAll = change !== '' && change !== earlier && !repeats.includes(`${states[0]}`)
  if (memory.told.length > 0 && !hasReachedAll) return notified
  const others = joinLevels(notified.slice(1))
  const own = [...memory.seen].filter(([key, state]) => rankLevel(state) > rankLevel(others.get(key)))
  return notified.with(0, joinLevels([notified[0], own]))
}

/** Removes a key from a numbered service once the main service has notified about it at the same or a worse level. */
function keepWorse(notified: readonly AlarmLevels[]): AlarmLevels[] {
  const isWorse = ([key, level]: readonly [string, State]) =>
    rankLevel(level) > rankLevel(notified[0]?.get(key))
  return notified.map((each, at) => (at === 0 ? each : new Map([...each].filter(isWorse))))
}

/** Lowers or removes the notified alarms that have improved, so that they notify again if they come back. */
function lowerImprovedAlarms(
  notified: AlarmLevels,
  lasting: AlarmLevels,
  isHidden: CurrentAlarms['isHidden'],
): AlarmLevels {
  return new Map(
    [...notified].flatMap(([key, state]): [string, State][] => {
      const now = lasting.get(key)
      if (isHidden(key) || now === 'UNKNOWN' || rankLevel(now) >= rankLevel(state)) return [[key, state]]
      return now === undefined ? [] : [[key, now]]
    }),
  )
}

/**
 * The maximum time by which the slowest pool of a shared cause follows the first one, down or up.
 * Pools that fall and recover one by one send no notification, but a fault that stays after the repair does.
 */
const maxLagMs: number = 120_000

interface SharedCauseTracking {
  /** What each service counts as notified. */
  readonly told: AlarmLevels[]
  readonly lost: readonly LostKey[]
  /** True if a fault remains after the repair of a shared cause. Its keys are removed from `told`, so they notify again. */
  readonly hasLeftover: boolean
}

/**
 * Tracks the pools of a shared cause, which fail and recover one by one. That sends no notification, but a fault that remains
 * after the repair does. `before` is the result of the last run. For each key, `began` is when it was first seen, `part` names
 * its shared cause, and `left` is since when it has outlasted that cause.
 */
function followSharedCauses(
  alarms: LevelsByCause,
  notified: readonly AlarmLevels[],
  before: readonly LostKey[],
  now: number,
): SharedCauseTracking {
  const faults = [...alarms].flatMap(([fault, levels]) => (isFault(fault) ? { fault, levels } : []))
  const owners = Map.groupBy(
    faults.flatMap(({ fault, levels }) => [...levels.keys()].map(key => ({ key, fault }))),
    ({ key }) => key,
  )
  const known = new Map(before.map(key => [key.key, key]))
  const repaired = new Set(before.flatMap(({ key, part }) => (owners.has(key) ? [] : (part ?? []))))
  const all: AlarmLevels = joinLevels(notified)
  const lost = new Map<string, LostKey>()
  for (const [key, own] of owners) {
    const parts: string[] = own.flatMap(({ fault }) => identifyPart(fault) ?? [])
    const old: LostKey | undefined = known.get(key)
    if (
      old === undefined &&
      !own.some(({ fault }) => findFailureLocation(fault.cause) === 'way' || fault.shared)
    )
      continue
    const { began, part, left }: Partial<LostKey> = old ?? { began: all.has(key) ? undefined : now }
    const hasLeft: boolean =
      part !== undefined && !parts.includes(part) && (left !== undefined || repaired.has(part))
    lost.set(key, hasLeft ? { key, began, part, left: left ?? now } : { key, began, part: parts[0] ?? part })
  }

  let told: AlarmLevels[] = [...notified]
  let hasLeftover: boolean = false
  for (const { fault, levels } of faults) {
    // Skip the keys that several faults have, as the websites of one service do.
    const keys: string[] = [...levels.keys()].filter(key => owners.get(key)?.length === 1)
    const traces = keys.map(key => (lost.get(key)?.left === undefined ? undefined : known.get(key)))
    if (isLeftover(fault, traces, now)) {
      told = told.map(each => new Map([...each].filter(([key]) => !keys.includes(key))))
      for (const key of keys) lost.delete(key)
      hasLeftover = true
    } else if (fault.shared !== undefined) {
      const fresh: string[] = keys.filter(key => now - (lost.get(key)?.began ?? 0) <= maxLagMs)
      told = addFollowers(told, levels, fresh)
    }
  }
  return { told, lost: [...lost.values()], hasLeftover }
}

function identifyPart({ shared }: Fault): string | undefined {
  return shared && `${shared.kind} ${shared.name}`
}

/**
 * True if the fault remains after the repair of its shared cause.
 * A server that responds with an error has a fault of its own.
 * Any other failure counts after `maxLagMs`, because its recovery may only be late.
 */
function isLeftover({ cause }: Fault, traces: readonly (LostKey | undefined)[], now: number): boolean {
  if (hasTrait(cause.rule, 'of traffic') || !traces.some(trace => trace?.began !== undefined)) return false
  const location = findFailureLocation(cause)
  const answers: boolean =
    (location === 'port' || location === 'program' || hasTrait(cause.rule, 'no socket')) &&
    cause.values.defect !== 'recovering'
  return traces.every(trace => trace?.left !== undefined && (answers || now - trace.left >= maxLagMs))
}

/**
 * Adds the other alarms of a shared cause to the service that has just notified about one of the `fresh` keys, unless they
 * are worse.
 */
function addFollowers(
  notified: readonly AlarmLevels[],
  levels: AlarmLevels,
  fresh: readonly string[],
): AlarmLevels[] {
  const all: AlarmLevels = joinLevels(notified)
  const first: AlarmLevels | undefined = notified.find(each => fresh.some(key => each.has(key)))
  const max: number = fresh.reduce((worst, key) => Math.max(worst, rankLevel(first?.get(key))), 0)
  const followers = [...levels].filter(([key, level]) => !all.has(key) && rankLevel(level) <= max)
  return notified.map(each => (each === first ? joinLevels([each, followers]) : each))
}
