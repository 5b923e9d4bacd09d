import type {
  LogError,
  LogGap,
  LoggedCause,
  LoggingFailure,
  LogReadResult,
  PriorityChange,
  Reload,
  RepeatedLine,
  RoleChange,
  TrackingLog,
  UnreadLogPart,
  VrrpState,
} from '@lvs/host/log'

/** What check_lvs_director has found in the log of keepalived. */
export interface LogFacts {
  readonly from: string
  /** The namespace of the journal. */
  readonly namespace?: string
  readonly lines: number
  /** The time since which the log is complete, in milliseconds since the epoch. */
  readonly completeSince: number | undefined
  /** The log has lines before these times, but too many to read. */
  readonly cutAt?: LogReadResult['cutAt']
  readonly gap?: LogGap
  /** Set if the lines about roles and lasting faults are complete since the start of keepalived, although others may be missing. */
  readonly hasStart?: true
  /** Set for a log file. Unlike the journal, it does not show who has written a line. */
  readonly isFile?: true
  /** False if the log has no line of keepalived at all. */
  readonly knowsKeepalived: boolean
  readonly unread: readonly UnreadLogPart[]
  /** Why nobody writes the log any more. Then the log shows no states. */
  readonly silence?: LoggingFailure
  /** The log errors within --since. */
  readonly troubles: readonly LogError[]
  /** The repeated lines within --since. */
  readonly repeated?: readonly RepeatedLine[]
  /** Log errors that have not ended since keepalived was started, however old they are. */
  readonly lasting?: readonly LogError[]
  readonly instances: readonly InstanceLog[]
  readonly tracking?: TrackingLog
  readonly reloads: readonly Reload[]
  /** Hosts whose services were removed from the table more than once within --since, the most frequent one first. */
  readonly restless: readonly FlappingServer[]
}

/** What the log shows about the role and the priority of one VRRP instance. */
export interface InstanceLog {
  readonly instance: string
  /** Its last role since the start of keepalived. */
  readonly last: { readonly to: VrrpState; readonly time: number } | undefined
  /** Changes of role within --since, without the first role after a start. */
  readonly changes: number
  /** The last of these changes with their causes, oldest first. */
  readonly steps?: readonly RoleChange[]
  /** Set if the instance became MASTER in the first election after the start of keepalived, and has kept this role. */
  readonly isFirstMaster?: true
  /** Since when the instance has not been MASTER. undefined for a MASTER. */
  readonly idle?: IdleTime
  /** Its last change of priority since keepalived has loaded its configuration. */
  readonly priority?: PriorityChange
  /** Its tracked files, if the log shows that one of them may have an effect. */
  readonly files?: readonly TrackedFile[]
}

export interface TrackedFile {
  readonly name: string
  readonly path: string
  /** The number that it contains. */
  readonly value: number
  /** What it adds to the priority. */
  readonly offset: number
  /** Milliseconds since the epoch. */
  readonly modified: number
}

/** The period in which an instance has not been MASTER. */
export interface IdleTime {
  /** Milliseconds since the epoch. */
  readonly since: number
  /** True if the instance was MASTER until `since`. Otherwise it may have been idle for longer. */
  readonly isExact: boolean
  /** The step into its present role. */
  readonly last: RoleChange
}

export interface FlappingServer {
  readonly address: string
  /** How often it was removed from the same virtual server, at most. Between two removals, it was added again. */
  readonly removals: number
  /** The virtual servers, as keepalived names them in its log. */
  readonly virtualServers: readonly string[]
  /** The health checks that failed before these removals, the most frequent one first. */
  readonly causes?: readonly (LoggedCause & { readonly times: number })[]
}
