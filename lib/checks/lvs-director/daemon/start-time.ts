import type { LocalFacts } from '../facts.ts'

/** When keepalived was started, in milliseconds since the epoch; undefined if it does not run or its start is unknown. */
export function findStartTime({
  now,
  uptime,
  keepalived,
}: Pick<LocalFacts, 'now' | 'uptime' | 'keepalived'>): number | undefined {
  if (!uptime.ok || !keepalived.ok || keepalived.value.running === undefined) return undefined
  return now - (uptime.value - keepalived.value.running.parent.started) * 1000
}
