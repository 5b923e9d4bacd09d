import type { DescribedChecker } from '../../parsers/keepalived/configuration.ts'
import type { Seconds } from '../situation.ts'
import type { Member } from './pool.ts'

/**
 * How long the health checks need to find that these real servers are dead. A refused connection fails at once, a silent host
 * only after the timeout. undefined if the times of a check are unknown.
 * @param first the longest wait for the next run
 */
export function timeToNotice(
  members: readonly Member[],
  first: 'delayLoop' | 'warmup' = 'delayLoop',
): Seconds | undefined {
  return findLast(members, checkers => {
    const times = checkers.flatMap(each => timeToFail(each, each[first]) ?? [])
    if (times.length === 0) return undefined
    return {
      least: times.reduce((all, { least }) => Math.min(all, least), Infinity),
      most: times.reduce((all, { most }) => Math.min(all, most), Infinity),
    }
  })
}

function timeToFail(checker: DescribedChecker, wait: number | undefined): Seconds | undefined {
  const { timeout = 0, retry = 0, delayBeforeRetry = 0 } = checker
  if (wait === undefined) return undefined
  return { least: retry * delayBeforeRetry, most: wait + timeout + retry * (delayBeforeRetry + timeout) }
}

function findLast(
  members: readonly Member[],
  timeOf: (checkers: readonly DescribedChecker[]) => Seconds | undefined,
): Seconds | undefined {
  let last: Seconds | undefined
  for (const { real } of members) {
    const time = timeOf(real?.checkers ?? [])
    if (time === undefined) return undefined
    if (last === undefined || time.most > last.most) last = time
  }
  return last
}

/** With alpha: how long it takes until the first of these real servers has passed all its health checks. */
export function timeToAdmit(members: readonly Member[], first: 'delayLoop' | 'warmup'): Seconds | undefined {
  const most = members.reduce((soonest, { real }) => {
    const waits = (real?.checkers ?? []).map(each => each[first] ?? Infinity)
    return Math.min(
      soonest,
      waits.reduce((all, each) => Math.max(all, each), 0),
    )
  }, Infinity)
  return Number.isFinite(most) ? { least: 0, most } : undefined
}
