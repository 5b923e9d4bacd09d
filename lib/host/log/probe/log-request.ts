import type { LoggingFailure, LogLine } from '../parse/event.ts'
import type { KeepalivedLogPids } from '../parse/own-lines.ts'

/** Which lines of keepalived and the kernel to read, and where to find them. */
export interface LogRequest {
  /** Milliseconds since the epoch: older lines are ignored. */
  readonly since: number
  /** Lines since then are worth reading even if they are very many. */
  readonly needed?: number
  /** Also reads the lines since the last start of keepalived, however old they are. */
  readonly lastRun?: LastRun
  /** The only file to read: of syslog, or of --log-file of keepalived. */
  readonly file?: string
  /** Whether to read the messages of the kernel too. */
  readonly kernel: boolean
  /** The unit of keepalived in systemd; `keepalived.service` by default. */
  readonly unit?: string
  /** What this keepalived appends to its tags. Lines with other tags are ignored. */
  readonly instance?: string
  /** Its processes, if other keepaliveds may log with the same tag. */
  readonly family?: KeepalivedLogPids
  /** Reads only these entries of the journal: alternatives, each with all its fields. */
  readonly matches?: readonly (readonly string[])[]
  /** Set if `file` has no messages of the kernel. */
  readonly isApart?: true
  /** A directory with journal files, instead of this host's journal. */
  readonly journal?: string
  /** The namespace of the journal to which keepalived logs. */
  readonly namespace?: string
  /** The parent process of the running keepalived. */
  readonly parent?: number
  /** Why the journal does not get the messages of keepalived. Then only files count. */
  readonly filter?: LoggingFailure
}

/** The current or last run of keepalived, whose lines are read however old they are. */
export interface LastRun {
  /** Its process ids. If the log shows others after the last start, the older lines are ignored. */
  readonly pids: readonly number[]
  /** Milliseconds since the epoch: even older lines are ignored. */
  readonly since: number
  /** If the log is long, searches its older part for the lines that begin or end a state. */
  readonly isSearched: boolean
}

export function hasKeepalivedLines(lines: readonly LogLine[]): boolean {
  return lines.some(({ source }) => source === 'keepalived')
}
