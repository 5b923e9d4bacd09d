/** Groups the log lines of one kind of error and one subject, and turns each group into a `LogError`. */

import type { LogErrorKind, LogHintContext } from './error-kind.ts'
import type { LogError, LogLine } from './event.ts'
import { instanceLinePattern, sender } from './instance-line.ts'

export type Groups = readonly (string | undefined)[]

/** What a line says about a log error. */
export interface LogErrorMatch {
  readonly kind: LogErrorKind
  readonly groups: Groups
  readonly sender: string | undefined
  /** The line with possible secrets removed, if it quotes the configuration or a command. */
  readonly admitted?: string
}

/** Lines of one kind about one subject. Times in milliseconds since the epoch. */
export interface LogErrorGroup extends LogErrorMatch {
  readonly subject: string
  readonly count: number
  /** Identities that were counted already. */
  readonly seen: ReadonlySet<string>
  readonly since: number | undefined
  readonly time: number | undefined
  /** The longest time between two lines. */
  readonly pause: number
  /** Set if the instance has accepted an advert since the last line. The sender of that advert may be another host. */
  readonly eased?: true
}

/** The longest pause within one error that keepalived logs repeatedly. After a longer pause it counts as a new error. */
export const maxPauseMs = 900_000

/** Maximum number of identities to keep. Beyond it, a repeated line may be counted twice. */
const maxSeen = 500

export function subjectOf({ kind, groups }: LogErrorMatch): string {
  return kind.subject === undefined ? (groups[0] ?? '') : kind.subject(...groups)
}

/** Adds a line to `known`, the group of the earlier lines with the same kind and subject, or starts a new group. */
export function addLine(
  known: LogErrorGroup | undefined,
  match: LogErrorMatch,
  { time }: LogLine,
): LogErrorGroup {
  const { kind, groups, sender } = match
  const passed = time === undefined || known?.time === undefined ? 0 : time - known.time
  const isRepeated = kind.lasts !== undefined && kind.lasts !== 'until ended'
  if (known === undefined || (isRepeated && passed > maxPauseMs)) {
    const seen = new Set([kind.identity?.(...groups) ?? []].flat())
    return { ...match, subject: subjectOf(match), count: 1, seen, since: time, time, pause: 0 }
  }
  // Lines with the same identity, such as a process id, count once. With `keepsFirst`, later ones fill in the empty groups.
  const identity = kind.identity?.(...groups)
  const isNew = identity === undefined || !known.seen.has(identity)
  const isSame = identity !== undefined && identity === kind.identity?.(...known.groups)
  const first = isSame ? known.groups.map((group, index) => group || groups[index]) : known.groups
  return {
    ...known,
    eased: undefined,
    groups: kind.keepsFirst === true ? first : groups,
    sender: sender ?? known.sender,
    count: known.count + (isNew ? 1 : 0),
    seen:
      isNew && identity !== undefined && known.seen.size < maxSeen
        ? new Set([...known.seen, identity])
        : known.seen,
    time: time ?? known.time,
    pause: Math.max(known.pause, passed),
  }
}

/** True if another error causes this one. `explainedBy` says when: always (`*`), with the `same` subject, or `at once`. */
export function isExplained(errorGroup: LogErrorGroup, all: readonly LogErrorGroup[]): boolean {
  return Object.entries(errorGroup.kind.explainedBy ?? {}).some(([id, whose]) =>
    all.some(other => {
      if (other.kind.id !== id) return false
      return whose === 'at once'
        ? isAtOnce(errorGroup, other)
        : whose === '*' || other.subject === errorGroup.subject
    }),
  )
}

const atOnce = 10_000

/** True if all lines of the error are within `atOnce` milliseconds of the other error. */
function isAtOnce(errorGroup: LogErrorGroup, other: LogErrorGroup): boolean {
  const times = [errorGroup.since, errorGroup.time, other.since, other.time]
  if (times.includes(undefined)) return false
  const [since = 0, time = 0, otherSince = 0, otherTime = 0] = times
  return since >= otherSince - atOnce && time <= otherTime + atOnce
}

export function toLogError(
  errorGroup: LogErrorGroup,
  configured: LogHintContext = { device: 'any', vip: undefined, modules: [] },
): LogError {
  const { kind, subject, groups, sender, count, since, time } = errorGroup
  const hint = typeof kind.hint === 'function' ? kind.hint(...groups) : kind.hint
  const named = [subject, ...subject.split(' '), sender]
  const logged = groups.flatMap(group => (group && !named.includes(group) ? [group] : []))
  return {
    id: kind.id,
    subject: subject === '' ? undefined : subject,
    sender,
    state: count >= (kind.criticalFrom ?? Infinity) ? 'critical' : kind.state,
    text: kind.text(...groups),
    logged: logged.length === 0 ? undefined : logged,
    hint: hint?.map(action => (typeof action === 'function' ? action(configured) : action)),
    count,
    lasts: kind.lasts === undefined ? undefined : true,
    since,
    time,
  }
}

/** Matches a line that names the sender of an advert. With --log-detail, a BACKUP logs it even if it rejects the advert. */
const received = instanceLinePattern(
  String.raw`(?:Master received advert from|master set to|master changed from \S{1,60} to) ${sender}`,
)

/**
 * Updates the time of errors about rejected adverts if the line shows another advert of the same sender.
 * Such an error lasts as long as the adverts arrive.
 */
export function refreshRejections(
  errorGroups: Map<string, LogErrorGroup>,
  { source, text, time }: LogLine,
): void {
  const found = errorGroups.size === 0 || source !== 'keepalived' ? null : received.exec(text)
  if (found === null || time === undefined) return
  for (const [key, errorGroup] of errorGroups) {
    const isMeant = errorGroup.kind.lasts === 'rejected' && errorGroup.subject.split(' ')[0] === found[1]
    if (isMeant && errorGroup.sender === found.groups?.sender) errorGroups.set(key, { ...errorGroup, time })
  }
}

/** Maximum milliseconds between two lines about the same advert. */
const sameAdvert = 3_000

/**
 * Returns the last host that sent adverts to an instance.
 * Undefined if no line since the start of the error names it: an older line may be about another MASTER.
 */
export function findMaster(
  lines: readonly LogLine[],
  { subject, since }: Pick<LogErrorGroup, 'subject' | 'since'>,
): string | undefined {
  for (const { source, text, time } of lines.toReversed()) {
    if (since !== undefined && time !== undefined && time < since - sameAdvert) return undefined
    const found = source === 'keepalived' ? received.exec(text) : null
    if (found?.[1] === subject) return found.groups?.sender
  }
  return undefined
}
