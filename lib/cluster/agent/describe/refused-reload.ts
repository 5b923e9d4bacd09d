import type { LogLine } from '../../../parsers/log/event.ts'
import { reloadOf } from '../../../parsers/log/reloads.ts'
import type { Description } from '../../wire/description/description.ts'

interface Refusal {
  readonly reason: NonNullable<Description['refusedFor']>
  /** When keepalived last accepted a configuration, in milliseconds since the epoch. 0 if the log does not show it. */
  readonly lastLoad: number
}

/** A time in the log is exact to a second. */
const tolerance = 2_000

/**
 * Whether keepalived has refused its last reload. It logs `Reloading ...` before it finds a setting that it cannot change.
 * @param modified the time of the newest file: an earlier refusal was about other files
 */
export function findRefusal(lines: readonly LogLine[], modified: number): Refusal | undefined {
  const loads: number[] = []
  let last: { readonly reason: Refusal['reason']; readonly time: number } | undefined
  let isReloading = false
  for (const line of lines) {
    const { source, text, time = 0 } = line
    const kind = reloadOf(line)
    if (kind === 'start' || kind === 'reload') {
      loads.push(time)
      last = undefined
      isReloading = kind === 'reload'
    } else if (source === 'keepalived' && /^Cannot change .{1,60} at a reload/.test(text)) {
      if (isReloading) loads.pop()
      isReloading = false
      last = { reason: 'setting', time }
    } else if (source === 'keepalived' && text.startsWith('New config failed validation')) {
      last = { reason: 'test', time }
    }
  }
  if (last === undefined || last.time + tolerance < modified) return undefined
  return { reason: last.reason, lastLoad: loads.at(-1) ?? 0 }
}
