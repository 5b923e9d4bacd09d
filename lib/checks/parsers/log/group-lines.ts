import type { Configured, LogErrorKind } from './error-kind.ts'
import type { LogError, LogLine } from './event.ts'
import { ofInstance, sender } from './instance-line.ts'

export type Groups = readonly (string | undefined)[]

/** What a line says about a log error. */
export interface LogErrorMatch {
  readonly kind: LogErrorKind
  readonly groups: Groups
  readonly sender: string | undefined
  /** The line without what it quotes, if it quotes something. */
  readonly admitted?: string
}

/** Lines of one kind about one subject. Times in milliseconds since the epoch. */
export interface Bundle extends LogErrorMatch {
  readonly subject: string
  readonly count: number
  /** Identities that were counted already. */
  readonly seen: ReadonlySet<string>
  readonly since: number | undefined
  readonly time: number | undefined
  /** The longest time between two lines. */
  readonly pause: number
  /** Since the last line, the instance has accepted an advert. Its sender may be another host. */
  readonly eased?: true
}

/** A log error that is logged while it lasts is a new one if it comes back after a longer time. */
export const maxPauseMs = 900_000

/** After so many different lines, a repeated one may be counted twice. */
const maxSeen = 500

export function subjectOf({ kind, groups }: LogErrorMatch): string {
  return kind.subject === undefined ? (groups[0] ?? '') : kind.subject(...groups)
}

/** @param known the lines of the same kind and subject until now */
export function addLine(known: Bundle | undefined, match: LogErrorMatch, { time }: LogLine): Bundle {
  const { kind, groups, sender } = match
  const passed = time === undefined || known?.time === undefined ? 0 : time - known.time
  const isRepeated = kind.lasts !== undefined && kind.lasts !== 'until ended'
  if (known === undefined || (isRepeated && passed > maxPauseMs)) {
    const seen = new Set([kind.identity?.(...groups) ?? []].flat())
    return { ...match, subject: subjectOf(match), count: 1, seen, since: time, time, pause: 0 }
  }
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

export function isExplained(bundle: Bundle, all: readonly Bundle[]): boolean {
  return Object.entries(bundle.kind.explainedBy ?? {}).some(([id, whose]) =>
    all.some(other => {
      if (other.kind.id !== id) return false
      return whose === 'at once' ? isAtOnce(bundle, other) : whose === '*' || other.subject === bundle.subject
    }),
  )
}

const atOnce = 10_000

/** All its lines are within seconds of the other log error. */
function isAtOnce(bundle: Bundle, other: Bundle): boolean {
  const times = [bundle.since, bundle.time, other.since, other.time]
  if (times.includes(undefined)) return false
  const [since = 0, time = 0, otherSince = 0, otherTime = 0] = times
  return since >= otherSince - atOnce && time <= otherTime + atOnce
}

export function describe(
  bundle: Bundle,
  configured: Configured = { device: 'any', vip: undefined, modules: [] },
): LogError {
  const { kind, subject, groups, sender, count, since, time } = bundle
  const hint = typeof kind.hint === 'function' ? kind.hint(...groups) : kind.hint
  const named = [subject, ...subject.split(' '), sender]
  const logged = groups.flatMap(each => (each && !named.includes(each) ? [each] : []))
  return {
    id: kind.id,
    subject: subject === '' ? undefined : subject,
    sender,
    state: count >= (kind.criticalFrom ?? Number.POSITIVE_INFINITY) ? 'critical' : kind.state,
    text: kind.text(...groups),
    logged: logged.length === 0 ? undefined : logged,
    hint: hint?.map(action => (typeof action === 'function' ? action(configured) : action)),
    count,
    lasts: kind.lasts === undefined ? undefined : true,
    since,
    time,
  }
}

/** With --log-detail a BACKUP logs who sends adverts, even if it rejects them. */
const received = ofInstance(
  String.raw`(?:Master received advert from|master set to|master changed from \S{1,60} to) ${sender}`,
)

/** A log error with the adverts of a host lasts as long as they arrive. */
export function refresh(bundles: Map<string, Bundle>, { source, text, time }: LogLine): void {
  const found = bundles.size === 0 || source !== 'keepalived' ? null : received.exec(text)
  if (found === null || time === undefined) return
  for (const [key, bundle] of bundles) {
    const isMeant = bundle.kind.lasts === 'rejected' && bundle.subject.split(' ')[0] === found[1]
    if (isMeant && bundle.sender === found.groups?.sender) bundles.set(key, { ...bundle, time })
  }
}

/** Lines about the same advert have nearly the same time. */
const sameAdvert = 3_000

/**
 * The last host that sent adverts to an instance. undefined if the log does not name it: an older line may be about another
 * MASTER.
 */
export function findMaster(
  lines: readonly LogLine[],
  { subject, since }: Pick<Bundle, 'subject' | 'since'>,
): string | undefined {
  for (const { source, text, time } of lines.toReversed()) {
    if (since !== undefined && time !== undefined && time < since - sameAdvert) return undefined
    const found = source === 'keepalived' ? received.exec(text) : null
    if (found?.[1] === subject) return found.groups?.sender
  }
  return undefined
}
