import type { LocalFacts } from '../../checks/lvs-director/facts.ts'
import { isOfNamesake } from '../../checks/lvs-director/log/gather.ts'
import { spell } from '../../core/phrase.ts'
import { shorten } from '../../core/text.ts'
import type { LogLine, Reload } from '../../parsers/log/event.ts'
import { findReloads } from '../../parsers/log/reloads.ts'
import { findServerChanges } from '../../parsers/log/server-changes.ts'
import { findTransitions } from '../../parsers/log/transitions.ts'
import { listOutbreaks } from '../../parsers/log/troubles.ts'
import { readLogOf } from '../../probe/host/keepalived-log.ts'
import type { History, LogEvent } from '../wire/answer.ts'
import { logNotes } from '../wire/write-answer.ts'
import type { Context } from './run-check.ts'

const mostEvents = 1_000
/** Milliseconds. keepalived logs the same change of a real server once for each of its virtual servers. */
const atOnce = 10_000

/** What has happened on this director within so many seconds. */
export async function readHistory(
  seconds: number,
  director: LocalFacts,
  file: string | undefined,
  { probes, deadline }: Context,
): Promise<History> {
  const since = deadline.today() - seconds * 1000
  const { keepalived, manager } = director
  const owner = { running: keepalived.ok ? keepalived.value.running : undefined, manager }
  const log = await readLogOf(owner, { since, needed: since, kernel: true, file }, probes, deadline)
  const lines = log.ok ? log.value.lines.filter(line => !isOfNamesake(line, log.value)) : []
  const all = [...listKnown(director), ...listLogged(lines)]
    .filter(({ time }) => time >= since)
    .toSorted((one, other) => one.time - other.time)
  const events = all.slice(-mostEvents)
  if (!log.ok) return { events, problem: shorten(log.text, 300) }
  const begins = all.length > mostEvents ? events[0]?.time : log.value.completeSince
  return { events, begins: begins !== undefined && begins > since ? begins : undefined }
}

/** What check_lvs_director knows without the log. */
function listKnown({ now, uptime, expected }: LocalFacts): LogEvent[] {
  const newest = expected.ok ? expected.value.newest : undefined
  return [
    ...(uptime.ok ? [note(now - uptime.value * 1000, logNotes.boot)] : []),
    ...(newest === undefined ? [] : [note(newest.modified, `${newest.path} was changed`)]),
  ].flat()
}

const reloads: Readonly<Record<Reload['kind'], string>> = {
  start: logNotes.start,
  reload: 'keepalived reloaded its configuration',
  stop: logNotes.stop,
}

/** The events in a log. Causes come before their effects, because a log may be exact only to a second. */
export function listLogged(lines: readonly LogLine[]): LogEvent[] {
  const roles = findTransitions(lines).flatMap(({ time, instance, to, initial }) =>
    time === undefined || (initial && to === 'BACKUP')
      ? []
      : { time, kind: to, subject: shorten(instance, 100) },
  )
  return [
    ...withoutRepeats(findReloads(lines).flatMap(({ time, kind }) => note(time, reloads[kind]))),
    ...listOutbreaks(lines).flatMap(({ time, text }) => note(time, spell(text))),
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

function withoutRepeats(events: readonly LogEvent[]): LogEvent[] {
  const last = new Map<string, LogEvent>()
  return events.filter(event => {
    const key = event.kind === 'note' ? '' : event.subject
    const before = last.get(key)
    last.set(key, event)
    return (
      before?.kind !== event.kind || before.subject !== event.subject || event.time - before.time > atOnce
    )
  })
}

function note(time: number | undefined, text: string): LogEvent[] {
  return time === undefined ? [] : [{ time, kind: 'note', subject: shorten(text, 300) }]
}
