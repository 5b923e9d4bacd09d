/**
 * Extracts past events of a director (state transitions, reloads, removed real servers) from its log, for the response of
 * its agent.
 */

import type { InstanceLog, LocalDirectorFacts } from '@lvs/checks/facts'
import { orderBy } from '@lvs/host/data'
import {
  findReloads,
  findServerChanges,
  findTransitions,
  isCrashOfOtherProgram,
  type LogLine,
  listLogErrorOnsets,
  type Reload,
  readLogOf,
} from '@lvs/host/log'
import { valueIfOk } from '@lvs/host/probes'
import { formatPhrase, shorten } from '@lvs/plugin/text'
import { externalCauseKinds } from '#rules/cluster.ts'
import type { InstanceHistory, LogEvent, LogHistory } from '#wire/answer.ts'
import { logNotes } from '#wire/write-answer.ts'
import type { Context } from './run-check.ts'

const maxEvents = 1_000
/**
 * Equal events within this many milliseconds count as one.
 * keepalived logs the same change of a real server once for each of its virtual servers.
 */
const repeatWindowMs = 10_000

/** Returns the events on this director in the last `seconds`. `begins` is set if they are only known from that later time. */
export async function readHistory(
  seconds: number,
  director: LocalDirectorFacts,
  file: string | undefined,
  { probes, deadline }: Context,
): Promise<LogHistory> {
  const since = deadline.today() - seconds * 1000
  const { keepalived, manager } = director
  const owner = { running: valueIfOk(keepalived)?.running, manager }
  const log = await readLogOf(owner, { since, needed: since, kernel: true, file }, probes, deadline)
  const lines = log.ok ? log.value.lines.filter(line => !isCrashOfOtherProgram(line, log.value)) : []
  const all = [...listEventsWithoutLog(director), ...listLogged(lines)]
    .filter(({ time }) => time >= since)
    .toSorted(orderBy(each => each.time))
  const events = all.slice(-maxEvents)
  if (!log.ok) return { events, problem: shorten(log.text, 300) }
  const begins = all.length > maxEvents ? events[0]?.time : log.value.completeSince
  return { events, begins: begins !== undefined && begins > since ? begins : undefined }
}

/** Returns the events that check_lvs_director knows without the log: the boot, and the last change of a configuration file. */
function listEventsWithoutLog({ now, uptime, expected }: LocalDirectorFacts): LogEvent[] {
  const newest = valueIfOk(expected)?.newest
  return [
    ...(uptime.ok ? [note(now - uptime.value * 1000, logNotes.boot)] : []),
    ...(newest === undefined ? [] : [note(newest.modified, `${newest.path} was changed`)]),
  ].flat()
}

const reloads: Readonly<Record<Reload['kind'], string>> = {
  start: logNotes.start,
  reload: logNotes.reload,
  stop: logNotes.stop,
}

/** Returns the events in a log. Causes come before their effects, because a log may be exact only to a second. */
export function listLogged(lines: readonly LogLine[]): LogEvent[] {
  // BACKUP as the first role after a start or a reload (`initial`) is no event.
  const roles = findTransitions(lines).flatMap(({ time, instance, to, initial }) =>
    time === undefined || (initial && to === 'BACKUP')
      ? []
      : { time, kind: to, subject: shorten(instance, 100) },
  )
  return [
    ...withoutRepeats(findReloads(lines).flatMap(({ time, kind }) => note(time, reloads[kind]))),
    ...listLogErrorOnsets(lines).flatMap(({ time, text }) => note(time, formatPhrase(text))),
    ...roles,
    ...withoutRepeats(lines.flatMap(listChanges)),
  ]
}

function listChanges(line: LogLine): LogEvent[] {
  const { time } = line
  return findServerChanges([line]).flatMap(({ isRemoval, server }) => {
    const subject = shorten(/^\[([^\]]+)\]/.exec(server)?.[1] ?? server, 100)
    return time === undefined ? [] : { time, kind: isRemoval ? 'removed' : 'added', subject }
  })
}

/** Drops each event that repeats the previous one about its subject within `repeatWindowMs`. All notes count as one subject. */
function withoutRepeats(events: readonly LogEvent[]): LogEvent[] {
  const last = new Map<string, LogEvent>()
  return events.filter(event => {
    const key = event.kind === 'note' ? '' : event.subject
    const before = last.get(key)
    last.set(key, event)
    return (
      before?.kind !== event.kind ||
      before.subject !== event.subject ||
      event.time - before.time > repeatWindowMs
    )
  })
}

function note(time: number | undefined, text: string): LogEvent[] {
  return time === undefined ? [] : [{ time, kind: 'note', subject: shorten(text, 300) }]
}

/** The maximum number of disruptions for all instances together. The response of an agent must stay short. */
const maxDisruptions = 200

/**
 * Summarizes what the log of this director shows about an instance. Returns undefined if the check cannot rely on the log:
 * nobody writes it any more (`silence`), or it has no line of keepalived.
 * `upsets` are the disruptions, `idle` is the time since the instance was last MASTER, and `master` is how it became that.
 */
export function describePast(
  name: string,
  { log, now, keepalived }: LocalDirectorFacts,
): InstanceHistory | undefined {
  if (log?.ok !== true || log.value.silence !== undefined || !log.value.knowsKeepalived) return undefined
  const { instances, completeSince } = log.value
  const own = instances.find(({ instance }) => instance === name)
  const { steps = [], idle } = own ?? {}
  const ago = (time: number): number => Math.max(0, Math.round((now - time) / 1000))
  const disruptions = steps.flatMap(({ time, cause, isUpset: isDisruption }, at) => {
    // A disruption with a cause on another host, such as missing adverts, lasts until the next change of the state.
    const end = externalCauseKinds.includes(cause.kind) ? steps.slice(at + 1).find(({ to }) => to) : steps[at]
    return isDisruption ? { ...cause, seconds: ago(time), ended: ago(end?.time ?? now) } : []
  })
  const isStopped = keepalived.ok && keepalived.value.running === undefined
  // The idle time only counts if the log and the process agree on whether keepalived runs: the log does not show a kill.
  const isCurrent = idle !== undefined && isStopped === (idle.last.to === 'stopped')
  return {
    // The instances share `maxDisruptions`. Each gets at least three, and at most half.
    upsets: disruptions.slice(-Math.max(3, Math.floor(maxDisruptions / Math.max(2, instances.length)))),
    idle: isCurrent
      ? {
          seconds: ago(idle.since),
          isExact: idle.isExact,
          last: idle.last.to === 'BACKUP' ? undefined : { ...idle.last.cause, seconds: ago(idle.last.time) },
        }
      : undefined,
    master: isStopped ? undefined : describeTakeover(own, completeSince),
  }
}

/**
 * Returns when and how the instance became MASTER, or undefined if its last logged role is another one.
 * Without any logged role, it has had its present one since before the log. `isFirstMaster`: it won the first election.
 */
function describeTakeover(
  log: InstanceLog | undefined,
  completeSince: number | undefined,
): InstanceHistory['master'] {
  if (log?.last === undefined)
    return completeSince === undefined ? undefined : { since: completeSince, kind: 'before the log' }
  const { to, time } = log.last
  return to === 'MASTER' ? { since: time, kind: log.isFirstMaster ? 'start' : 'failover' } : undefined
}
