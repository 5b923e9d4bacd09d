/**
 * Assigns new alarms to the main service and the numbered services (`--alarm`), so that each new problem causes one notification.
 * A key identifies one alarm across runs, and "levels" map keys to states. Index 0 of each list is the main service.
 * The state of the last run (`memory`) has the alarms that it has `seen`, those that each service has notified about (`told`),
 * and the keys that have `ended` since the last notification about an end.
 * `states` are the present states of the services in the monitoring system. Only a HARD state (`isHard`) has notified.
 */

import type { State } from '@lvs/plugin'
import { uniq } from 'es-toolkit/array'
import { alarmCount, type PreviousResults, type SavedAlarmState } from '#wire/alarm-state.ts'
import { type AlarmLevels, joinLevels, rankLevel, toLevels } from '#wire/levels.ts'
import type { LevelsByCause } from './causes.ts'
import { followSharedCauses } from './shared-causes.ts'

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
 * Decides which service notifies. A monitoring system only notifies if a state changes, and an acknowledgement stops even that.
 * So each new alarm gets a service that is OK. A change counts once two runs in a row have seen it. The steps:
 * 1. Remove the alarms that have improved from what was notified. A numbered service without any alarm recovers.
 * 2. Choose the state of the main service.
 * 3. Give all new or worse alarms to one free numbered service. If all are busy, free the first one for a later run.
 */
export function assignAlarms(
  { alarms, levels, deferred = [], stateOf, isHidden }: CurrentAlarms,
  previous: PreviousResults,
  time: number,
): AlarmAssignment {
  const { memory, states } = previous
  const seenState = stateOf(levels)
  const notifiedBefore = listNotified(previous)
  const sharedCauses = followSharedCauses(alarms, notifiedBefore, memory?.lost ?? [], time)
  // A deferred fault is saved with the level OK. An empty `stamp`, as during an acknowledgement, keeps the saved one.
  const seen = joinLevels([levels, toLevels(deferred, 'OK')])
  const toSave = { stamp: previous.stamp || (memory?.stamp ?? ''), seen, seenState, lost: sharedCauses.lost }
  const turns = Array<NumberedServiceAction>(alarmCount).fill('idle')
  // The main service has not notified yet, so its own change of state will cover all alarms.
  if (!previous.isHard || states[0] === 'OK')
    return { ...toSave, state: seenState, told: [], ended: [], turns: turns.slice(1), over: [] }

  const seenBefore = memory?.seen ?? new Map<string, State>()
  // An alarm only improves once two runs agree, so each key keeps its worse level of both.
  const lasting = joinLevels([seenBefore, levels])
  const notified = keepWorse(sharedCauses.told.map(each => lowerImprovedAlarms(each, lasting, isHidden)))
  const allNotified = joinLevels(notified)
  const dropped = [...joinLevels(notifiedBefore).keys()].filter(key => !allNotified.has(key))
  const ended = uniq([...(memory?.ended ?? []), ...dropped]).filter(key => !levels.has(key))

  // The indexes of the numbered services. A service is busy while it has an alarm, which it may not have reported yet.
  const numbered = [...notified.keys()].slice(1)
  const isBusy = (at: number) => notified[at]?.size !== 0
  const hasNotified = (at: number) => states[at] !== 'OK'
  // Hands the alarms of a numbered service over to the main one.
  const release = (at: number, action: NumberedServiceAction) => {
    notified[0] = joinLevels([notified[0], notified[at]])
    notified[at] = new Map()
    turns[at] = action
  }
  for (const at of numbered) turns[at] = isBusy(at) ? 'alarm' : notifiedBefore[at]?.size ? 'ended' : 'idle'
  // If the alarms of the main service have ended, it takes over those of a numbered one, whose recovery reports that end.
  const successor = numbered.findLast(at => isBusy(at) && hasNotified(at))
  if (!isBusy(0) && ended.length > 0 && successor !== undefined) release(successor, 'ended')

  // Each change between two non-OK states notifies again, so it waits for a second run, unless it is to CRITICAL.
  const isStateConfirmed = seenState === 'CRITICAL' || seenState === memory?.seenState
  const state = isStateConfirmed ? seenState : (memory?.state ?? seenState)
  // While the state of the main service changes, no alarm is new: the next run knows whether that change has notified.
  const isNew = (key: string, level: State | undefined) =>
    state === memory?.state && rankLevel(level) > rankLevel(allNotified.get(key))
  // A new alarm waits for a second run, with one exception: no notified alarm remains, and the last run has seen one of the
  // present faults as deferred (OK). A numbered service must notify about that fault before it can report the end of the others.
  const keys = [...levels.keys()]
  const isImmediate =
    keys.some(key => seenBefore.get(key) === 'OK') && !keys.some(key => allNotified.has(key))
  const newAlarms = new Map(
    [...levels].filter(
      ([key, level]) => isNew(key, level) && (isImmediate || isNew(key, seenBefore.get(key))),
    ),
  )
  const free = numbered.find(at => turns[at] === 'idle' && !hasNotified(at))
  if (newAlarms.size > 0 && free !== undefined) {
    notified[free] = newAlarms
    turns[free] = 'alarm'
  } else if (newAlarms.size > 0 && numbered.every(at => isBusy(at) && hasNotified(at))) release(1, 'moved')

  // A service that recovers reports all ended keys (`over`). Otherwise they are saved for a later run, unless a leftover of a
  // shared cause notifies anyway.
  const [over, unsent] = turns.includes('ended') ? [ended, []] : [[], sharedCauses.hasLeftover ? [] : ended]
  const isChanging =
    seen.size !== seenBefore.size || [...seen].some(([key, level]) => seenBefore.get(key) !== level)
  return {
    ...toSave,
    ...(isChanging && { isChanging }),
    state,
    told: notified,
    ended: unsent,
    turns: turns.slice(1),
    over,
  }
}

/**
 * Returns the alarms that each service has notified about. Without saved state, every alarm is new.
 * `stamp` changes with each notification of the main service, which then has covered all alarms of the last run.
 * A suffix such as `/CRITICAL` in the saved stamp means that some user does not get the next notification with that state.
 */
export function listNotified({ memory, stamp, isHard, states }: PreviousResults): AlarmLevels[] {
  const notified = Array.from({ length: alarmCount }, (_, at): AlarmLevels => memory?.told[at] ?? new Map())
  if (memory === undefined || !isHard || states[0] === 'OK') return notified
  const [[stampNow], [stampBefore, ...missedStates]] = [stamp.split('/'), memory.stamp.split('/')]
  const hasReachedAll = stampNow !== '' && stampNow !== stampBefore && !missedStates.includes(`${states[0]}`)
  // An empty `told` means that the main service was OK or SOFT in the last run. It is HARD in this one, so it has notified since.
  if (memory.told.length > 0 && !hasReachedAll) return notified
  const ofNumbered = joinLevels(notified.slice(1))
  const ofMain = [...memory.seen].filter(([key, state]) => rankLevel(state) > rankLevel(ofNumbered.get(key)))
  return notified.with(0, joinLevels([notified[0], ofMain]))
}

/** Removes a key from a numbered service once the main service has notified about it at the same or a worse level. */
function keepWorse(notified: readonly AlarmLevels[]): AlarmLevels[] {
  const isWorse = ([key, level]: readonly [string, State]) =>
    rankLevel(level) > rankLevel(notified[0]?.get(key))
  return notified.map((each, at) => (at === 0 ? each : new Map([...each].filter(isWorse))))
}

/**
 * Lowers or removes the notified alarms that have improved, so that they notify again if they come back.
 * `lasting` has the worse level of the last two runs. An alarm that is hidden or UNKNOWN was not tested, and keeps its level.
 */
function lowerImprovedAlarms(
  notified: AlarmLevels,
  lasting: AlarmLevels,
  isHidden: CurrentAlarms['isHidden'],
): AlarmLevels {
  return new Map(
    [...notified].flatMap(([key, state]): [string, State][] => {
      const level = lasting.get(key)
      if (isHidden(key) || level === 'UNKNOWN' || rankLevel(level) >= rankLevel(state)) return [[key, state]]
      return level === undefined ? [] : [[key, level]]
    }),
  )
}
