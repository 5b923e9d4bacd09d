/** The pools of a shared cause fall and recover one by one. That sends no mail, but a fault that stays after the repair does. */

import type { Fault } from '#model/fault.ts'
import { findManner } from '#model/group/shared/losses.ts'
import { hasTrait } from '#rules/rule-index.ts'
import { joinLevels, type Levels, weigh } from '#wire/levels.ts'
import type { LostKey } from '#wire/memory.ts'
import { isFault, type LevelsByCause } from './causes.ts'

/** The slowest pool may need so long to follow the first one, down or up. */
const maxLagMs: number = 120_000

export interface Followed {
  /** What each service counts as notified. */
  readonly told: Levels[]
  readonly lost: readonly LostKey[]
  /** A fault has stayed after the repair of a shared cause. Its keys have left `told`, so they are news. */
  readonly hasLeftover: boolean
}

/** @param before from the last run */
export function followSharedCauses(
  alarms: LevelsByCause,
  notified: readonly Levels[],
  before: readonly LostKey[],
  now: number,
): Followed {
  const faults = [...alarms].flatMap(([fault, levels]) => (isFault(fault) ? { fault, levels } : []))
  const owners = Map.groupBy(
    faults.flatMap(({ fault, levels }) => [...levels.keys()].map(key => ({ key, fault }))),
    ({ key }) => key,
  )
  const known = new Map(before.map(each => [each.key, each]))
  const repaired = new Set(before.flatMap(({ key, part }) => (owners.has(key) ? [] : (part ?? []))))
  const all: Levels = joinLevels(notified)
  const lost = new Map<string, LostKey>()
  for (const [key, own] of owners) {
    const parts: string[] = own.flatMap(({ fault }) => identifyPart(fault) ?? [])
    const old: LostKey | undefined = known.get(key)
    if (old === undefined && !own.some(({ fault }) => findManner(fault.cause) === 'way' || fault.shared))
      continue
    const { began, part, left }: Partial<LostKey> = old ?? { began: all.has(key) ? undefined : now }
    const hasLeft: boolean =
      part !== undefined && !parts.includes(part) && (left !== undefined || repaired.has(part))
    lost.set(key, hasLeft ? { key, began, part, left: left ?? now } : { key, began, part: parts[0] ?? part })
  }

  let told: Levels[] = [...notified]
  let hasLeftover: boolean = false
  for (const { fault, levels } of faults) {
    // The websites of a service share its key.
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

/** A server that answers with an error has a fault of its own. Any other failure may only be late. */
function isLeftover({ cause }: Fault, traces: readonly (LostKey | undefined)[], now: number): boolean {
  if (hasTrait(cause.rule, 'of traffic') || !traces.some(each => each?.began !== undefined)) return false
  const manner = findManner(cause)
  const answers: boolean =
    (manner === 'port' || manner === 'program' || cause.rule === 'service-down') &&
    cause.values.defect !== 'recovering'
  return traces.every(each => each?.left !== undefined && (answers || now - each.left >= maxLagMs))
}

/** The service that has just notified about one of the fresh keys takes the others too, unless they are worse. */
function addFollowers(told: readonly Levels[], levels: Levels, fresh: readonly string[]): Levels[] {
  const all: Levels = joinLevels(told)
  const first: Levels | undefined = told.find(each => fresh.some(key => each.has(key)))
  const max: number = fresh.reduce((worst, key) => Math.max(worst, weigh(first?.get(key))), 0)
  const followers = [...levels].filter(([key, level]) => !all.has(key) && weigh(level) <= max)
  return told.map(each => (each === first ? joinLevels([each, followers]) : each))
}
