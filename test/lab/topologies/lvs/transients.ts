import type { Transient } from '../../runner/scenario.ts'

/** The state depends on how many requests or packets of a check are lost. */
export const statesOfLoss = ['WARNING', 'CRITICAL'] as const

/** Seconds until the directors have removed a failed real server: until then clients still reach it. */
export const removedWithin = 12

/** Clients of a real server whose service was stopped, until its health checks have failed. */
export const untilRemoved: readonly Transient[] = (
  [
    ['vip-failed', ['web IPv4']],
    ['connections-failed', ['web IPv4', 'web IPv6', 'persistent', 'with sorry server', 'by tunnel']],
    ['refused', ['by mark', 'TLS']],
    ['broken-off', ['by mark', 'TLS']],
  ] as const
).flatMap(([rule, by]) =>
  statesOfLoss.map(state => ({
    by,
    rule,
    state,
    atMost: removedWithin,
    why: 'clients are refused until the directors have noticed that the service was stopped',
  })),
)

/** The reports of the directors about a real server that is missing as planned. */
export function isMissing(atMost: number, why: string): readonly Transient[] {
  return (['real-server-missing', 'real-server-inhibited'] as const).map(rule => ({
    by: ['drift d1', 'drift d2'],
    rule,
    state: 'WARNING',
    atMost,
    why,
  }))
}

/** The check that compares both copies reads a new one and an old one. */
export const copiesDiffer: readonly Transient[] = (
  ['pair-setting', 'pair-real-server', 'pair-virtual-server'] as const
).map(rule => ({
  by: ['pair'],
  rule,
  state: 'WARNING',
  atMost: 5,
  why: 'the copies of both files are replaced one after the other, and the check read them in between',
}))
