import type { Phrase } from '@lvs/plugin/text'
import type { Action } from '#findings/action.ts'
import type { ProblemSubjects } from '#findings/subjects.ts'
import type { LogChild, LogError, LogLine } from './event.ts'

/** Computes a value from the groups of a matched pattern. The groups are already safe and short enough for the output. */
type Describe<T = string> = (...groups: (string | undefined)[]) => T

/** Values from keepalived.conf that the hints of a log error need, as words for the shell. */
export interface LogHintContext {
  /** The interface of the instance in the log line, or `any`. */
  readonly device: string
  readonly vip: string | undefined
  /** The kernel modules of all configured schedulers. */
  readonly modules: readonly string[]
  /** A health check has its own source, such as bindto. */
  readonly bindsChecks?: boolean
}

export type LogAction = Action | ((configured: LogHintContext) => Action)

/** One kind of error in the log: how to recognize its lines, how long it lasts, and how to report it. */
export interface LogErrorKind {
  readonly id: string
  readonly state: LogError['state']
  /** Set if the log lines may name a line of keepalived.conf. The rules for that file then decide whether it is an error. */
  readonly isComplaint?: true
  /** The program that logs it. Default: keepalived. */
  readonly source?: LogLine['source']
  /** Only lines of this process of keepalived. A line without a known process counts as VRRP. */
  readonly child?: LogChild
  /**
   * The patterns of which a line must match one. Each is anchored or limited in length, so that it runs in linear time.
   * A group that may quote keepalived.conf needs the name `said`, or `command` for a script.
   * Only the known parts of such a group are printed.
   */
  readonly patterns: readonly RegExp[]
  readonly text: Describe<Phrase>
  readonly hint?: readonly LogAction[] | Describe<readonly LogAction[]>
  /** The instance, interface or script concerned: each subject is its own log error. Default: the first group. */
  readonly subject?: Describe
  /** Maps the subject to the part of the cluster that it names. Without this, the log error concerns the whole director. */
  readonly about?: (subject: string) => ProblemSubjects
  /** Lines with the same identity count once and complete each other, for example two lines about the end of a process. */
  readonly identity?: Describe
  /** Minimum number of lines for a report. */
  readonly atLeast?: number
  /**
   * A line only counts if a line of the same source with this pattern follows within two seconds.
   * It does not count if a second VRRP process logs something at that time, because that process is then the cause.
   */
  readonly confirmedBy?: RegExp
  /** From this number of lines on, the log error is critical. */
  readonly criticalFrom?: number
  /**
   * Matches a line, of the same source or of keepalived, that ends the log error.
   * If the pattern has a group, it ends it only for that subject.
   * If it has a group `sender`, only for adverts of that sender.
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
  /** True if the first line contains the cause, so that the message uses it instead of the last line. */
  readonly keepsFirst?: boolean
  /**
   * Ids of log errors that cause this one, which is then not reported. `same`: if they have the same subject. `*`: always.
   * `at once`: if they happened at the same time.
   */
  readonly explainedBy?: Readonly<Record<string, 'same' | '*' | 'at once'>>
}
