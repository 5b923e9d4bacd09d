/** Compares the course that the model has predicted with that which the kernels have seen. */
import type { SecondsRange } from '../../../lib/host/simulation/cluster-state.ts'
import type { VipFailoverResult } from '../../../lib/host/simulation/vrrp/failover-result.ts'
import type { Binding } from './testbed.ts'

export interface Window {
  readonly start: number
  readonly end: number
  /** Whether clients can reach a VIP on a director, before the event and after it. */
  readonly isReachable: (director: string, vip: string, isAfter: boolean) => boolean
}

export interface Observed {
  readonly before: readonly string[]
  /** Each new list of holders, with the seconds since the event. */
  readonly changes: readonly { readonly time: number; readonly holders: readonly string[] }[]
}

export function observe(
  vip: string,
  bindings: readonly Binding[],
  { start, end, isReachable }: Window,
): Observed {
  const own = bindings
    .filter(each => each.vip === vip && each.time <= end)
    .sort((one, other) => one.time - other.time)
  const bound = new Set<string>()
  const apply = ({ director, isBound }: Binding) => (isBound ? bound.add(director) : bound.delete(director))
  const listHolders = (isAfter: boolean): string[] =>
    [...bound].filter(each => isReachable(each, vip, isAfter)).sort()
  // The stamps of `ip` are cut to milliseconds.
  const isEarlier = ({ time }: Binding): boolean => time < start - 0.001
  for (const each of own.filter(isEarlier)) apply(each)
  const before = listHolders(false)
  const changes: Observed['changes'][number][] = []
  const note = (time: number): void => {
    const holders = listHolders(true)
    if (String(holders) !== String(changes.at(-1)?.holders ?? before)) changes.push({ time, holders })
  }
  note(0)
  for (const each of own.filter(one => !isEarlier(one))) {
    apply(each)
    note(Math.max(0, each.time - start))
  }
  return { before, changes }
}

export interface Comparison {
  readonly mistakes: readonly string[]
  /** How far the worst time is outside of the predicted range, in advert intervals. */
  readonly deviation: number
}

/** @param quiet only a restless VIP moves later than so many seconds after the event */
export function compare(
  course: VipFailoverResult,
  { before, changes }: Observed,
  interval: number,
  quiet: number,
): Comparison {
  const after = changes.at(-1)?.holders ?? before
  const last = changes.at(-1)?.time
  if (course.isRestless) {
    const strangers = changes
      .flatMap(({ time, holders }) => (time > quiet ? holders : []))
      .filter(each => !course.after.includes(each))
    const isRight = (last ?? 0) > quiet && strangers.length === 0
    return { mistakes: isRight ? [] : [`it does not keep moving between ${course.after}`], deviation: 0 }
  }
  if (String(after) !== String(course.after.toSorted()))
    return { mistakes: [`the owners are [${after}], not [${course.after}]`], deviation: 0 }
  const sum = (isCounted: (holders: readonly string[]) => boolean): number =>
    isCounted(after)
      ? 0
      : changes.reduce(
          (total, { time }, at) =>
            total + (isCounted(changes[at - 1]?.holders ?? before) ? time - (changes[at - 1]?.time ?? 0) : 0),
          0,
        )
  const times: [string, number, SecondsRange | undefined][] = [
    ['settled', last ?? 0, course.settled],
    ['vacant', sum(holders => holders.length === 0), course.vacant],
    ['shared', sum(holders => holders.length > 1), course.shared],
  ]
  const deviations = times.map(([name, seen, { least, most } = { least: 0, most: 0 }]) => ({
    text: `${name} is ${seen.toFixed(2)} s, not ${least} to ${most} s`,
    size: Math.max(0, least - seen, seen - most) / interval,
  }))
  return {
    mistakes: deviations.filter(({ size }) => size > 1).map(({ text }) => text),
    deviation: Math.max(...deviations.map(({ size }) => size)),
  }
}
