/** Types for what is read from the log of keepalived, the kernel and systemd: lines, role changes, reloads and errors. */

import type { Phrase } from '@lvs/plugin/text'
import type { Action, Hint } from '#findings/action.ts'

/** The cause of a change, as the log shows it before that change. Plain JSON: an agent sends it to the monitoring host. */
export interface LoggedCause {
  /** The kind of cause, such as `script` or `link`. A later agent may send kinds that this version does not have. */
  readonly kind: string
  /** The cause in words, such as `the tracked script chk failed`. A number of times and a host may follow. */
  readonly text: string
  /** The tracker, interface or address that the text names. */
  readonly name?: string
  /** The words in parentheses: `exited with status 1`. */
  readonly detail?: string
}

export type LogChild = 'vrrp' | 'checkers' | 'bfd'

/** A line that keepalived, the kernel or systemd has logged, from a journal or a file. */
export interface LogLine {
  /** Milliseconds since the epoch; undefined if the line has no readable time. */
  readonly time: number | undefined
  /** `systemd`: a line about keepalived.service. `logger`: journald or rsyslog has dropped messages. */
  readonly source: 'keepalived' | 'kernel' | 'systemd' | 'logger'
  /** The host name, as written in the log file. */
  readonly host?: string
  readonly pid: number | undefined
  /** The process of keepalived, if its name in the log shows it. */
  readonly child?: LogChild
  /** The rest of its tag: the network namespace and the `instance` of this keepalived, joined by an underscore. */
  readonly instance?: string
  /** 0 (emerg) to 7 (debug), as in syslog(3); undefined in most files. */
  readonly priority: number | undefined
  /** The message without time, host and process. */
  readonly text: string
}

/** A part of the log that could not be read. */
export interface UnreadLogPart {
  /** The name of the part, such as `the kernel's log`. */
  readonly what: string
  /** The reason, as in a Failure. */
  readonly kind?: string
  readonly text: string
  readonly hint?: Hint
}

/** Lines that may be from keepalived, but that the check could not read or understand. */
export interface LogGap {
  readonly text: string
  readonly hint?: Hint
  /** The latest possible time of these lines, in milliseconds since the epoch. */
  readonly until: number
  /** Set if the check has understood no line after these lines. */
  readonly isLast?: true
}

/** The reason why new messages of keepalived do not reach the log, which then only shows the past. */
export interface LoggingFailure {
  readonly cause: 'read-only' | 'full' | 'no syslog' | 'no messages' | 'filtered'
  readonly text: string
  readonly hint: readonly Action[]
}

/** The lines that were read from a log, and how complete they are. */
export interface LogReadResult {
  /** The source in words: `the journal`, `/var/log/syslog`, `/var/log/syslog and /var/log/syslog.1`. */
  readonly from: string
  /** Oldest first. */
  readonly lines: readonly LogLine[]
  /**
   * The time since which `lines` is complete, in milliseconds since the epoch.
   * This is later than requested if the log begins later, was too long or was rotated. Undefined if unknown.
   */
  readonly completeSince: number | undefined
  /** The log has older lines than these times, but too many to read. */
  readonly cutAt?: { readonly keepalived?: number; readonly kernel?: number }
  /** The newest gap in the log. */
  readonly gap?: LogGap
  /** False if the log contains no line of keepalived at all: keepalived may write to another log. */
  readonly knowsKeepalived: boolean
  readonly unread: readonly UnreadLogPart[]
  /** The namespace of the journal. */
  readonly namespace?: string
  /** A setting of systemd that keeps the messages of keepalived from this log. */
  readonly filter?: LoggingFailure
  /** Set if the log is the output of a container, not a file of syslog. */
  readonly isOfContainer?: true
  /** Process ids of keepalived in the log, also in lines that are older than requested. */
  readonly pids?: readonly number[]
  /** When the requested run of keepalived has logged its start. From then on, `lines` contain all roles and lasting faults. */
  readonly started?: number
  /** The file with the newest lines, and its last change in milliseconds since the epoch; undefined for the journal. */
  readonly file?: { readonly path: string; readonly modified: number }
}

/** The role of a VRRP instance. */
export type VrrpState = 'MASTER' | 'BACKUP' | 'FAULT'

/** An instance has changed its role. */
export interface Transition {
  readonly time: number | undefined
  readonly instance: string
  readonly to: VrrpState
  /** True for the first role after a start or reload of keepalived. */
  readonly initial: boolean
}

/** A start, a reload or a stop of keepalived in its log. */
export interface Reload {
  readonly time: number | undefined
  readonly kind: 'start' | 'reload' | 'stop'
}

/** keepalived has added a real server to a virtual server or removed it. */
export interface ServerChange {
  /** Milliseconds since the epoch, or 0 if the line has no time. */
  readonly time: number
  readonly isRemoval: boolean
  /** `[192.0.2.11]:tcp:80`. */
  readonly server: string
  /** `[192.0.2.10]:tcp:80`, `FWM 1`. */
  readonly virtualServer: string
  /** The health check that has failed before a removal. */
  readonly cause?: LoggedCause
}

/** One or more log lines about the same problem. Plain JSON, so that it can be part of the facts. */
export interface LogError {
  /** The id of its kind, such as `vrid-taken`, `passwords-differ` or `child-died`. */
  readonly id: string
  /** The instance, interface or script concerned: see aboutLogError(). */
  readonly subject?: string
  readonly state: 'advice' | 'warning' | 'critical'
  /** The address of the host that it concerns, if the line contains it. */
  readonly sender?: string
  /** A sentence with its subject. */
  readonly text: Phrase
  /** The other values in the log line, apart from the subject and the sender. */
  readonly logged?: readonly string[]
  readonly hint?: readonly Action[]
  readonly count: number
  /** Set if the error is a state that has not ended, not an event. */
  readonly lasts?: true
  /** Set if keepalived would not log the end of the error, so that it may be over. */
  readonly unsure?: true
  /** Times of the first and of the last line. */
  readonly since: number | undefined
  readonly time: number | undefined
}
