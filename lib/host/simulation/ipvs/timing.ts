/** Computes how long the health checks of keepalived need to remove or to admit a real server. */

import type { DescribedChecker } from '#keepalived-conf/configuration.ts'
import type { SecondsRange } from '../cluster-state.ts'
import type { SimulatedServer } from './pool.ts'

/**
 * Returns how long the health checks need to find that these real servers are dead, or undefined if the times of a check are
 * unknown. A refused connection fails at once, a silent host only after the timeout.
 * `first` names the setting that gives the longest wait for the next run.
 */
export function timeToNotice(
  members: readonly SimulatedServer[],
  first: 'delayLoop' | 'warmup' = 'delayLoop',
): SecondsRange | undefined {
  let last: SecondsRange | undefined
  for (const { real } of members) {
    const times = (real?.checkers ?? []).flatMap(checker => timeToFail(checker, checker[first]) ?? [])
    if (times.length === 0) return undefined
    // The first check that fails removes a server, so both ends are minimums. Of several servers, the slowest counts.
    const min = times.reduce((all, time) => Math.min(all, time.least), Infinity)
    const max = times.reduce((all, time) => Math.min(all, time.most), Infinity)
    if (last === undefined || max > last.most) last = { least: min, most: max }
  }
  return last
}

function timeToFail(checker: DescribedChecker, wait: number | undefined): SecondsRange | undefined {
  const { timeout = 0, retry = 0, delayBeforeRetry = 0 } = checker
  if (wait === undefined) return undefined
  return { least: retry * delayBeforeRetry, most: wait + timeout + retry * (delayBeforeRetry + timeout) }
}

/** Returns how long it takes, with alpha, until the first of these real servers has passed all its health checks. */
export function timeToAdmit(
  members: readonly SimulatedServer[],
  first: 'delayLoop' | 'warmup',
): SecondsRange | undefined {
  const max = members.reduce((soonest, { real }) => {
    const wait = (real?.checkers ?? []).reduce((all, checker) => Math.max(all, checker[first] ?? Infinity), 0)
    return Math.min(soonest, wait)
  }, Infinity)
  return Number.isFinite(max) ? { least: 0, most: max } : undefined
}
