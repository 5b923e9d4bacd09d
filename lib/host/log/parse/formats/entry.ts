import type { LogChild, LogLine } from '../event.ts'

/** A message of a log, without its format. */
export interface LogEntry {
  /** Milliseconds since the epoch, computed on demand. */
  readonly time: () => number | undefined
  /** The name of the program; undefined if the format has none. */
  readonly tag?: string
  readonly host?: string
  readonly pid?: number
  readonly priority?: number
  /** undefined if the entry has no readable message. */
  readonly text: string | undefined
  /** True if the message began with the time that keepalived writes with --log-console and --log-file. */
  readonly isConsole?: boolean
}

/** The raw text of one entry, and the parsed entry. `entry` is undefined if the format is unknown. */
export interface RawLogEntry {
  readonly raw: string
  readonly entry: LogEntry | undefined
}

const levels = ['emerg', 'alert', 'crit', 'err', 'warn', 'notice', 'info', 'debug']

/** Parses a priority such as `3`, `err` or `ERROR` to 0 to 7, as in syslog(3). */
export function readPriority(word: string | undefined): number | undefined {
  if (word === undefined) return undefined
  if (/^[0-7]$/.test(word)) return Number(word)
  const found = levels.findIndex(level => word.toLowerCase().startsWith(level))
  return found < 0 ? undefined : found
}

export function readPid(word: string | undefined): number | undefined {
  return word !== undefined && /^\d{1,10}$/.test(word) ? Number(word) : undefined
}

export function withoutColours(text: string): string {
  return text.includes('\u001b') ? text.replace(/\u001b\[[\d;]{0,30}[mK]/g, '') : text
}

const children: Readonly<Record<string, LogChild>> = { vrrp: 'vrrp', healthcheckers: 'checkers', bfd: 'bfd' }

/** Matches the syslog tag of keepalived. `journalctl -o with-unit` shows the unit instead of the tag. */
const keepalivedTag =
  /^(?:\/\S{0,100}\/)?[Kk]eepalived(?:_(?<child>vrrp|healthcheckers|bfd))?(?:_(?<instance>[\w.-]{1,130})|(?:@\S{1,60})?\.service)?$/

/** The process and the instance that a tag of keepalived names; undefined for the tag of another program. */
export function readTag(tag: string): Pick<LogLine, 'child' | 'instance'> | undefined {
  const groups = keepalivedTag.exec(tag)?.groups
  return groups && { child: children[groups.child ?? ''], instance: groups.instance }
}
