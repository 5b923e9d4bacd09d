import type { LogLine } from '#parsers/log/event.ts'
import type { Present } from '#parsers/log/fault-duration.ts'
import { followRoles, type RoleHistory, type Step } from '#parsers/log/role-history.ts'
import { findTransitions } from '#parsers/log/transitions.ts'
import type { IdleTime, InstanceLog } from './facts.ts'

/** Of all instances together. */
const keptSteps = 2_000
/** Milliseconds: the log is exact to a second. */
const slack = 2_000

/**
 * Reads the whole log to know the first role of each instance. Changes without a time do not count.
 * @param from the beginning of --since
 */
export function digestRoles(
  lines: readonly LogLine[],
  from: number,
  started: number,
  { intervals }: Present,
): InstanceLog[] {
  const found = new Map<string, InstanceLog>()
  for (const { instance, to, time = 0, initial } of findTransitions(lines)) {
    if (time < Math.min(from, started - slack)) continue
    const known = found.get(instance)
    found.set(instance, {
      instance,
      last: time >= started - slack ? { to, time } : known?.last,
      changes: (known?.changes ?? 0) + (initial || time < from ? 0 : 1),
    })
  }
  const histories = followRoles(lines, intervals)
  const max = Math.max(10, Math.floor(keptSteps / histories.size))
  for (const [instance, { steps }] of histories)
    if (steps.at(-1)?.to === 'stopped') found.getOrInsert(instance, { instance, last: undefined, changes: 0 })
  return [...found.values()].map(each => {
    const { steps = [], priority }: Partial<RoleHistory> = histories.get(each.instance) ?? {}
    const recent = steps.filter(({ time, isInitial, isUpset }) => time >= from && (isUpset || !isInitial))
    const last = steps.findLast(({ to }) => to !== undefined)
    return {
      ...each,
      steps: recent.slice(-max),
      ...(last?.to === 'MASTER' && last.cause.kind === 'start' && { isFirstMaster: true as const }),
      idle: findIdle(steps),
      priority: priority !== undefined && priority.time >= started - slack ? priority : undefined,
    }
  })
}

function findIdle(steps: readonly Step[]): IdleTime | undefined {
  const roles = steps.filter(({ to }) => to !== undefined)
  const at = roles.findLastIndex(({ to }) => to === 'MASTER')
  const [first, last] = [roles[at + 1], roles.at(-1)]
  if (first === undefined || last === undefined) return undefined
  // A keepalived that was killed has logged nothing at its end.
  return { since: first.time, isExact: at >= 0 && first.cause.kind !== 'crash', last }
}
