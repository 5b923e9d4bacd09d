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
  /** It began with the time that keepalived writes with --log-console and --log-file. */
  readonly isConsole?: boolean
}

/** The rows of one entry, and what they mean; no entry if their format is unknown. */
export interface Row {
  readonly raw: string
  readonly entry: LogEntry | undefined
}

const levels = ['emerg', 'alert', 'crit', 'err', 'warn', 'notice', 'info', 'debug']

/** `3`, `err` or `ERROR`: 0 to 7, as in syslog(3). */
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
