/** Finds the starts, reloads and stops of keepalived in its log. */

import type { LogLine, Reload } from './event.ts'

/** Lines of the parent process; its children only log `Reloading`. */
const kinds: readonly (readonly [RegExp, Reload['kind']])[] = [
  [/^Starting Keepalived v/, 'start'],
  [/^Reloading \.\.\.$/, 'reload'],
  [/^Stopp(?:ed|ing) Keepalived v/, 'stop'],
]

/** Matches a line with which keepalived loads its configuration: a reload or a start. */
export const newConfiguration = /^(?:Reloading \.\.\.$|Starting Keepalived v)/
/** Settings for a log error that lasts as long as this configuration is loaded. */
export const untilReload = { lasts: 'until ended', endedBy: newConfiguration } as const
/** Matches the line with which keepalived starts. */
export const newProcess = /^Starting Keepalived v/

/** Returns the starts, reloads and stops of keepalived in these log lines. */
export function findReloads(lines: readonly LogLine[]): readonly Reload[] {
  return lines.flatMap(line => {
    const kind = reloadOf(line)
    return kind === undefined ? [] : [{ time: line.time, kind }]
  })
}

/** Returns whether a log line shows a start, a reload or a stop of keepalived. */
export function reloadOf({ source, text }: LogLine): Reload['kind'] | undefined {
  if (source !== 'keepalived') return undefined
  return kinds.find(([pattern]) => pattern.test(text))?.[1]
}

/** Removes the start lines of a second keepalived that finds the first one running and exits. Such a start ends no error. */
export function withoutAbortedStarts(lines: readonly LogLine[]): readonly LogLine[] {
  const vain = new Set<LogLine>()
  let start: LogLine | undefined
  for (const line of lines) {
    if (reloadOf(line) === 'start') start = line
    else if (start !== undefined && line.pid === start.pid && line.text === 'daemon is already running')
      vain.add(start)
  }
  return vain.size === 0 ? lines : lines.filter(line => !vain.has(line))
}

/** The line with which the last keepalived has started. */
export function findLastStart(lines: readonly LogLine[]): LogLine | undefined {
  return withoutAbortedStarts(lines).findLast(line => reloadOf(line) === 'start')
}
