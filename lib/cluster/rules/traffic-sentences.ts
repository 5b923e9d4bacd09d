import type { TrafficSource } from '@lvs/balancers/traffic'
import { describeAge } from '@lvs/host/data'

/** Formats a recent period: `in the last minute`, `in the last 8 s`. */
export function describeWindow(seconds: number): string {
  if (seconds >= 50 && seconds <= 75) return 'in the last minute'
  return seconds < 1.5 ? 'in the last second' : `in the last ${describeAge(seconds)}`
}

/** Formats a duration: `4 ms`, `4.2 s`. */
export function describeWait(ms: number): string {
  return ms < 1_000 ? `${Math.max(1, Math.round(ms))} ms` : `${Number((ms / 1_000).toFixed(1))} s`
}

/** Returns the unit that a source counts. */
export function describeUnit(source: TrafficSource): 'request' | 'connection' | 'segment' {
  if (source === 'connections' || source === 'lifetimes' || source === 'handshakes') return 'connection'
  return source === 'segments' ? 'segment' : 'request'
}
