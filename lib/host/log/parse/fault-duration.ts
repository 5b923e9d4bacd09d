/**
 * Decides whether an error from the log still lasts.
 * keepalived does not log the end of many errors, so this depends on how often it would repeat the message.
 */

import { isNewer } from '#keepalived-conf/version.ts'
import type { JudgedConfig } from './complaints.ts'
import type { LogLine, VrrpState } from './event.ts'
import { type LogErrorGroup, maxPauseMs } from './group-lines.ts'
import { instanceLinePattern } from './instance-line.ts'
import { findReloads } from './reloads.ts'
import { findTransitions } from './transitions.ts'

/** What the analysis needs besides the log: the current time, and facts from keepalived.conf. */
export interface LogAnalysisContext {
  /** Milliseconds since the epoch. */
  readonly now: number
  /** Seconds between the adverts of each instance. Default: 1. */
  readonly intervals?: ReadonlyMap<string, number>
  /** Tracked scripts that this version of keepalived may drop. */
  readonly droppableScripts?: ReadonlySet<string>
  /** Instances that get their own adverts, because unicast_peer lists this director among the others. */
  readonly selfAddressed?: ReadonlySet<string>
  /** The interface of each instance. */
  readonly interfaces?: ReadonlyMap<string, string | undefined>
  /** The first VIP of each instance. */
  readonly vips?: ReadonlyMap<string, string | undefined>
  readonly schedulers?: readonly string[]
  /** A health check has its own source, such as bindto. */
  readonly bindsChecks?: boolean
  /** The parser's verdicts on keepalived.conf. Without them, each complaint about a line counts. */
  readonly config?: JudgedConfig
}

/** Whether a log error still lasts. `unsure`: keepalived has logged its beginning, and would not log its end. */
type LogErrorStatus = 'lasts' | 'unsure' | 'over'

/**
 * Number of advert intervals without a new line after which an error is over. Two directors that are MASTER keep each other
 * from sending: each advert that arrives restarts the timer for the next own one, even if keepalived rejects it.
 * So one of them may be silent for several intervals.
 */
const maxSilentAdverts = 10
/** The shorter limit that applies after the instance has accepted an advert: the other MASTER should then be BACKUP. */
const maxSilentAdvertsAfterAccept = 3
/** Milliseconds that a line may be late. */
const slack = 2_000

/** Returns a function that decides whether a log error still lasts. */
export function createStatusResolver(
  lines: readonly LogLine[],
  present: LogAnalysisContext,
): (group: LogErrorGroup) => LogErrorStatus {
  let roles: ReadonlyMap<string, VrrpState> | undefined
  const version = findVersion(lines)
  const isSince233 = version === undefined ? undefined : !isNewer('2.3.3', version)
  return group => {
    const { kind, subject, sender } = group
    const instance = subject.split(' ')[0] ?? ''
    // keepalived logs the same line for a script that nothing tracks.
    if (kind.id === 'script-dropped' && present.droppableScripts?.has(subject) !== true) return 'over'
    if (kind.id === 'own-address' && present.selfAddressed?.has(instance) === true) return 'over'
    if (version !== undefined && isFalseAlarm(group, version, lines)) return 'over'
    // These kinds do not expire. Each other one is logged again while it lasts: with each advert, or within so many seconds.
    if (kind.lasts === undefined || kind.lasts === 'until ended') return 'lasts'
    if (!isSilent(group, kind.lasts, instance, present)) return 'lasts'
    // Since 2.3.3, keepalived logs a rejection only once in each role. If the version is unknown, a named sender counts as 2.3.3.
    if (kind.lasts !== 'rejected' || !(isSince233 ?? sender !== undefined)) return 'over'
    // A BACKUP logs it again each time that it becomes BACKUP, and it accepts the adverts of its MASTER.
    roles ??= new Map(findTransitions(lines).map(({ instance: name, to }) => [name, to]))
    if (roles.get(instance) === 'MASTER') return 'unsure'
    // But in a sync group it stays BACKUP even if it accepts none. With --log-detail, keepalived logs each timeout.
    const time = findTimeout(lines, instance)
    return isSilent({ ...group, time: time ?? group.time }, kind.lasts, instance, present) ? 'over' : 'lasts'
  }
}

/**
 * True for an error that keepalived 2.0 logs at each reload: it fails to start the sync daemon a second time, but the daemon
 * keeps running.
 */
function isFalseAlarm(
  { kind, groups, since = 0 }: LogErrorGroup,
  version: string,
  lines: readonly LogLine[],
): boolean {
  if (kind.id !== 'sync-daemon-failed' || groups[0] !== 'No such device' || !isNewer('2.1.0', version))
    return false
  return findReloads(lines).findLast(({ time = 0 }) => time <= since)?.kind === 'reload'
}

/**
 * True if keepalived would have logged the error again by now if it lasted.
 * An error that comes and goes may have longer pauses.
 */
function isSilent(
  { time, pause, eased }: LogErrorGroup,
  lasts: 'adverts' | 'rejected' | number,
  instance: string,
  { now, intervals }: LogAnalysisContext,
): boolean {
  if (time === undefined) return false
  const interval = intervals?.get(instance) ?? 1
  const usual = (typeof lasts === 'number' ? lasts : maxSilentAdverts * interval) * 1000 + slack
  if (pause > usual) return now - time > Math.min(maxPauseMs, 3 * pause)
  return now - time > (eased === true ? maxSilentAdvertsAfterAccept * interval * 1000 + slack : usual)
}

const timeout = instanceLinePattern('Receive advertisement timeout')

/** Returns when an instance last missed the adverts of its MASTER. */
function findTimeout(lines: readonly LogLine[], instance: string): number | undefined {
  return lines.findLast(({ text }) => timeout.exec(text)?.[1] === instance)?.time
}

const started = /^Starting Keepalived v(\d{1,3}\.\d{1,3}\.\d{1,3})/

/** The version of keepalived; undefined if the log does not contain its start. */
function findVersion(lines: readonly LogLine[]): string | undefined {
  const start = lines.findLast(({ source, text }) => source === 'keepalived' && started.test(text))
  return started.exec(start?.text ?? '')?.[1]
}
