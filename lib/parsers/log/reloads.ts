import type { LogLine, Reload } from './event.ts'

/** Lines of the parent process; its children only log `Reloading`. */
const kinds: readonly (readonly [RegExp, Reload['kind']])[] = [
  [/^Starting Keepalived v/, 'start'],
  [/^Reloading \.\.\.$/, 'reload'],
  [/^Stopp(?:ed|ing) Keepalived v/, 'stop'],
]

/** keepalived loads its configuration again. */
export const newConfiguration = /^(?:Reloading \.\.\.$|Starting Keepalived v)/
/** A trouble that lasts as long as this configuration is loaded. */
export const untilReload = { lasts: 'until ended', endedBy: newConfiguration } as const
/** keepalived starts again. */
export const newProcess = /^Starting Keepalived v/

export function findReloads(lines: readonly LogLine[]): readonly Reload[] {
  return lines.flatMap(line => {
    const kind = reloadOf(line)
    return kind === undefined ? [] : [{ time: line.time, kind }]
  })
}

export function reloadOf({ source, text }: LogLine): Reload['kind'] | undefined {
  if (source !== 'keepalived') return undefined
  return kinds.find(([pattern]) => pattern.test(text))?.[1]
}
