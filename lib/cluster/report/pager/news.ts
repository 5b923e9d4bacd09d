import { unique } from '@lvs/checks/core'
import type { State } from '@lvs/plugin'
import { joinLevels, type Levels, weigh } from '#wire/levels.ts'
import { alarmCount, type Memory, type Previous } from '#wire/memory.ts'
import type { LevelsByCause } from './causes.ts'
import { followSharedCauses } from './shared.ts'

/** What one run has found. */
export interface Present {
  readonly alarms: LevelsByCause
  readonly levels: Levels
  /** The state that some of these levels mean together. */
  stateOf(levels: Levels): State
  /** The run cannot tell whether this has ended. */
  isHidden(key: string): boolean
}

/** What a numbered service must do. `moved`: it is needed for news, so the main service takes over its alarm. */
export type Turn = 'idle' | 'alarm' | 'ended' | 'moved'

export interface News extends Omit<Memory, 'notices'> {
  /** For the numbered services. */
  readonly turns: readonly Turn[]
  /** The keys whose end they report. */
  readonly over: readonly string[]
}

/**
 * Decides which service notifies. A monitoring system only notifies if a state changes, and an acknowledgement stops even
 * that. So each piece of news gets a service that is OK. A change counts once two runs in a row have seen it.
 */
export function findNews(
  { alarms, levels, stateOf, isHidden }: Present,
  previous: Previous,
  time: number,
): News {
  const { memory, states } = previous
  const seenState = stateOf(levels)
  const known = listNotified(previous)
  const followed = followSharedCauses(alarms, known, memory?.lost ?? [], time)
  const now = { stamp: previous.stamp || (memory?.stamp ?? ''), seen: levels, seenState, lost: followed.lost }
  const turns = Array<Turn>(alarmCount).fill('idle')
  if (!previous.isHard || states[0] === 'OK')
    return { ...now, state: seenState, told: [], ended: [], turns: turns.slice(1), over: [] }

  const before = memory?.seen ?? new Map<string, State>()
  const lasting = joinLevels([before, levels])
  const told = keepWorse(followed.told.map(each => relax(each, lasting, isHidden)))
  const all = joinLevels(told)
  const left = [...joinLevels(known).keys()].filter(key => !all.has(key))
  const ended = unique([...(memory?.ended ?? []), ...left]).filter(key => !levels.has(key))

  const numbered = [...told.keys()].slice(1)
  const isBusy = (at: number) => told[at]?.size !== 0
  const hasNotified = (at: number) => states[at] !== 'OK'
  const release = (at: number, turn: Turn) => {
    told[0] = joinLevels([told[0], told[at]])
    told[at] = new Map()
    turns[at] = turn
  }
  for (const at of numbered) turns[at] = isBusy(at) ? 'alarm' : known[at]?.size ? 'ended' : 'idle'
  // The main service stays in alarm while anything fails, so a numbered one reports the end of the first outage.
  const successor = numbered.findLast(at => isBusy(at) && hasNotified(at))
  if (!isBusy(0) && ended.length > 0 && successor !== undefined) release(successor, 'ended')

  // Each change between two states of a problem notifies again.
  const isCertain = seenState === 'CRITICAL' || seenState === memory?.seenState
  const state = isCertain ? seenState : (memory?.state ?? seenState)
  // The next run knows whether the main service has sent the news with its new state.
  const isNew = (key: string, level: State | undefined) =>
    state === memory?.state && weigh(level) > weigh(all.get(key))
  const news = new Map([...levels].filter(([key, level]) => isNew(key, level) && isNew(key, before.get(key))))
  const free = numbered.find(at => turns[at] === 'idle' && !hasNotified(at))
  if (news.size > 0 && free !== undefined) {
    told[free] = news
    turns[free] = 'alarm'
  } else if (news.size > 0 && numbered.every(at => isBusy(at) && hasNotified(at))) release(1, 'moved')

  // The mail about a fault that has stayed is enough: it no longer names the others.
  const [over, open] = turns.includes('ended') ? [ended, []] : [[], followed.hasLeftover ? [] : ended]
  const isChanging =
    levels.size !== before.size || [...levels].some(([key, level]) => before.get(key) !== level)
  return { ...now, ...(isChanging && { isChanging }), state, told, ended: open, turns: turns.slice(1), over }
}

/** What each service has notified about. Without a memory nothing is known, so everything is news. */
export function listNotified({ memory, stamp, isHard, states }: Previous): Levels[] {
  const told = Array.from({ length: alarmCount }, (_, at): Levels => memory?.told[at] ?? new Map())
  if (memory === undefined || !isHard || states[0] === 'OK') return told
  const [[change], [earlier, ...repeats]] = [stamp.split('/'), memory.stamp.split('/')]
  const hasReachedAll = change !== '' && change !== earlier && !repeats.includes(`${states[0]}`)
  if (memory.told.length > 0 && !hasReachedAll) return told
  const others = joinLevels(told.slice(1))
  const own = [...memory.seen].filter(([key, state]) => weigh(state) > weigh(others.get(key)))
  return told.with(0, joinLevels([told[0], own]))
}

/** A numbered service is done with a key once the main one has told as much. */
function keepWorse(told: readonly Levels[]): Levels[] {
  const isWorse = ([key, level]: readonly [string, State]) => weigh(level) > weigh(told[0]?.get(key))
  return told.map((each, at) => (at === 0 ? each : new Map([...each].filter(isWorse))))
}

/** Lowers or removes what has become better, so that it is news if it comes back. */
function relax(told: Levels, lasting: Levels, isHidden: Present['isHidden']): Levels {
  return new Map(
    [...told].flatMap(([key, state]): [string, State][] => {
      const now = lasting.get(key)
      if (isHidden(key) || now === 'UNKNOWN' || weigh(now) >= weigh(state)) return [[key, state]]
      return now === undefined ? [] : [[key, now]]
    }),
  )
}
