/**
 * Extracts past events of a director (state transitions, reloads, removed real servers) from its log, for the response of
 * its agent.
 */

import type { LocalDirectorFacts } from '@lvs/checks/facts'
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
import type { LogEvent, LogHistory } from '#wire/answer.ts'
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
