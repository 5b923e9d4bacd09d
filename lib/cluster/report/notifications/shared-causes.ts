/** Tracks the alarms of a shared cause from run to run. A key identifies one alarm, and "levels" map keys to states. */

import type { Fault } from '#model/fault.ts'
import { findFailureLocation } from '#model/group/shared/losses.ts'
import { hasTrait } from '#rules/rule-index.ts'
import type { LostKey } from '#wire/alarm-state.ts'
import { type AlarmLevels, joinLevels, rankLevel } from '#wire/levels.ts'
import { isFault, type LevelsByCause } from './causes.ts'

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
 * Tracks the pools of a shared cause (such as one unreachable subnet), which fail and recover one by one. That sends no
 * notification, but a fault that remains after the repair does. It first updates the record of each key, and then `told`.
 * `before` has the records of the last run: `began` is when a key was first seen, or undefined if it was notified already.
 * `part` names its shared cause, and `left` is since when it has outlasted that cause.
 */
export function followSharedCauses(
  alarms: LevelsByCause,
  notified: readonly AlarmLevels[],
  before: readonly LostKey[],
  now: number,
): SharedCauseTracking {
  const faults = [...alarms].flatMap(([fault, levels]) => (isFault(fault) ? { fault, levels } : []))
  const faultsByKey = Map.groupBy(
    faults.flatMap(({ fault, levels }) => [...levels.keys()].map(key => ({ key, fault }))),
    ({ key }) => key,
  )
  const recordsBefore = new Map(before.map(key => [key.key, key]))
  // The shared causes of which at least one key has ended since the last run.
  const repaired = new Set(before.flatMap(({ key, part }) => (faultsByKey.has(key) ? [] : (part ?? []))))
  const allNotified: AlarmLevels = joinLevels(notified)
  const lost = new Map<string, LostKey>()
  for (const [key, own] of faultsByKey) {
    const parts: string[] = own.flatMap(({ fault }) => identifyPart(fault) ?? [])
    // A key gets a record if its fault has a shared cause, or lies on the network path to the servers (`way`).
    const old: LostKey | undefined = recordsBefore.get(key)
    if (
      old === undefined &&
      !own.some(({ fault }) => findFailureLocation(fault.cause) === 'way' || fault.shared)
    )
      continue
    const { began, part, left }: Partial<LostKey> = old ?? { began: allNotified.has(key) ? undefined : now }
    const hasLeft: boolean =
      part !== undefined && !parts.includes(part) && (left !== undefined || repaired.has(part))
    lost.set(key, hasLeft ? { key, began, part, left: left ?? now } : { key, began, part: parts[0] ?? part })
  }

  let told: AlarmLevels[] = [...notified]
  let hasLeftover: boolean = false
  for (const { fault, levels } of faults) {
    // Skip the keys that several faults have, as the websites of one service do.
    const keys: string[] = [...levels.keys()].filter(key => faultsByKey.get(key)?.length === 1)
    // For each key that outlasts its shared cause, its record of the last run. Otherwise undefined.
    const records = keys.map(key => (lost.get(key)?.left === undefined ? undefined : recordsBefore.get(key)))
    if (isLeftover(fault, records, now)) {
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
 * True if two runs have seen that all keys of the fault outlast its shared cause. Never for a fault that was measured in client
 * traffic, or whose keys were all notified before that cause (no `began`).
 * It counts at once if the host of the server responds: with a closed port, with an error, or without a listening program.
 * Any other failure counts after `maxLagMs`, because its recovery may only be late. So does a server that is `recovering`.
 */
function isLeftover({ cause }: Fault, records: readonly (LostKey | undefined)[], now: number): boolean {
  if (hasTrait(cause.rule, 'of traffic') || !records.some(each => each?.began !== undefined)) return false
  const location = findFailureLocation(cause)
  const responds: boolean =
    (location === 'port' || location === 'program' || hasTrait(cause.rule, 'no socket')) &&
    cause.values.defect !== 'recovering'
  return records.every(each => each?.left !== undefined && (responds || now - each.left >= maxLagMs))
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
  const notifying: AlarmLevels | undefined = notified.find(each => fresh.some(key => each.has(key)))
  const max: number = fresh.reduce((worst, key) => Math.max(worst, rankLevel(notifying?.get(key))), 0)
  const followers = [...levels].filter(([key, level]) => !all.has(key) && rankLevel(level) <= max)
  return notified.map(each => (each === notifying ? joinLevels([each, followers]) : each))
}
