import type { Alarm } from '../../runner/scenario.ts'
import { directors } from './network.ts'

/** Smallest first. */
const losses = [
  'real-server-inhibited',
  'real-server-missing',
  'sorry-server-active',
  'quorum-lost',
  'no-real-server',
]

/** The same report for the IPVS tables of both directors: each runs its own health checks. */
export function inBothTables(seen: Omit<Alarm, 'by'>): readonly Alarm[] {
  // Health checks fail one after the other, in any order. So each smaller loss can be reported first.
  const earlier = losses.slice(0, Math.max(0, losses.indexOf(seen.rule)))
  return directors.map(name => ({
    by: `drift ${name}`,
    ...seen,
    before: [...(seen.before ?? []), ...earlier],
  }))
}

/** keepalived of d1 has logged that the braces do not match. */
export const bracesLogged: Alarm = {
  by: 'director d1',
  rule: 'log-errors',
  state: 'CRITICAL',
  names: ['brace'],
  within: 5,
}

/** The log of d1 gets no new messages. */
export const silent: Alarm = {
  by: 'director d1',
  rule: 'log-silent',
  state: 'UNKNOWN',
  names: ['log'],
  within: 5,
}
