/** Reads the timeouts of HAProxy, and computes how long its health checks need to notice a dead server. */

import { findValue, type HaproxyLine, select } from './sections.ts'

/** `timeout connect` and `timeout check`, in seconds. */
export type Timeouts = Readonly<Record<'connect' | 'check', number | undefined>>

export function readTimeouts(lines: readonly HaproxyLine[]): Timeouts {
  const read = (name: string): number | undefined => readSeconds(select(lines, 'timeout', name).at(-1)?.[0])
  return { connect: read('connect'), check: read('check') }
}

/** Returns the seconds between two health checks, from the options of a server. HAProxy's default is 2. */
export function readInterval(options: HaproxyLine): number {
  return readSeconds(findValue(options, 'inter')) ?? 2
}

/**
 * Returns the longest time in seconds until HAProxy marks a server whose host is silent as down (configuration.txt of
 * HAProxy: `inter`, `fall` and `timeout check`). Infinity without a health check of its own.
 */
export function timeToNotice(options: HaproxyLine, { connect, check }: Timeouts): number {
  if (options.lastIndexOf('check') <= options.lastIndexOf('no-check')) return Infinity
  const interval: number = readInterval(options)
  const afterFailure: number = readSeconds(findValue(options, 'fastinter')) ?? interval
  const failures: number = Number(findValue(options, 'fall')) || 3
  const timeout: number = check && connect ? Math.min(interval, connect) : interval
  return Math.ceil(interval + timeout + (failures - 1) * (afterFailure + timeout))
}

/** Converts a time of haproxy.cfg to seconds. Without a unit, it is in milliseconds. */
function readSeconds(time: string = ''): number | undefined {
  const [, number, unit = 'ms'] = /^(\d{1,9})(us|ms|s|m|h|d)?$/.exec(time) ?? []
  const factor: number = { us: 1e-6, s: 1, m: 60, h: 3_600, d: 86_400 }[unit] ?? 1e-3
  return number === undefined ? undefined : Number(number) * factor
}
