import type { Phrase } from '@lvs/plugin/text'
import type { Action } from '#core/action.ts'
import type { About } from '#core/finding.ts'
import type { LogChild, LogError, LogLine } from './event.ts'

/** Makes a value from the groups of a pattern. They are safe and short enough for the output. */
type Describe<T = string> = (...groups: (string | undefined)[]) => T

/** What keepalived.conf adds to a line of the log, as words for the shell. */
export interface Configured {
  /** The interface of its instance, or `any`. */
  readonly device: string
  readonly vip: string | undefined
  /** The modules of all schedulers. */
  readonly modules: readonly string[]
}

export type LogAction = Action | ((configured: Configured) => Action)

/** How to recognize a log error in the log, and how to report it. */
export interface LogErrorKind {
  readonly id: string
  readonly state: LogError['state']
  /** Its lines may name a line of keepalived.conf. Then the rules for that file decide whether it is a log error. */
  readonly isComplaint?: true
  /** Default: keepalived. */
  readonly source?: LogLine['source']
  /** Only lines of this process of keepalived. A line without a known process counts as VRRP. */
  readonly child?: LogChild
  /**
   * A line must match one of them. Anchored or limited in length, so that each runs in linear time. A group that may quote
   * keepalived.conf needs the name `said`, or `command` for a script. Only its known parts are then shown.
   */
  readonly patterns: readonly RegExp[]
  readonly text: Describe<Phrase>
  readonly hint?: readonly LogAction[] | Describe<readonly LogAction[]>
  /** The instance, interface or script concerned: each subject is its own log error. Default: the first group. */
  readonly subject?: Describe
  /** What its subject names. Without this, the log error concerns the whole director. */
  readonly about?: (subject: string) => About
  /** Lines with the same identity count once and complete each other, for example two lines about the end of a process. */
  readonly identity?: Describe
  /** Fewer lines than this are not reported. */
  readonly atLeast?: number
  /**
   * The line only counts if such a line of the same source follows within two seconds. If a second VRRP process logs
   * something at that time, it is the cause.
   */
  readonly confirmedBy?: RegExp
  /** From this number of lines on, the log error is critical. */
  readonly criticalFrom?: number
  /**
   * After such a line of the same source or of keepalived, the log error is over. If the pattern has a group, only for that
   * subject. If it has a group `sender`, only for adverts of that sender.
   */
  readonly endedBy?: RegExp
  /**
   * The log error is a state: it is reported until it is over, however old its lines are. Without this it is an event, and
   * counts within --since.
   * `until ended`: keepalived logs when it begins, and `endedBy` when it ends.
   * A number: keepalived logs it again within so many seconds while it lasts.
   * `adverts`: the same, but the time depends on advert_int.
   * `rejected`: the same until 2.3.2. Since 2.3.3 keepalived logs it only once in each role.
   */
  readonly lasts?: 'until ended' | 'adverts' | 'rejected' | number
  /** The first line contains the cause, so the sentence uses it instead of the last line. */
  readonly keepsFirst?: boolean
  /**
   * Ids of log errors that cause this one, which is then not reported. `same`: if they have the same subject. `*`: always.
   * `at once`: if they happened at the same time.
   */
  readonly explainedBy?: Readonly<Record<string, 'same' | '*' | 'at once'>>
}
