/**
 * Saves the log lines that begin or end a state of keepalived.
 * keepalived logs the state of a tracker only when it changes, and journald deletes old lines.
 * A script that still fails would then look healthy.
 */

import { redactLogLine } from '#parsers/log/errors.ts'
import type { LogLine, LogReadResult } from '#parsers/log/event.ts'
import { stateLine } from '#parsers/log/state-lines.ts'
import { openStored, type StateFileProbes } from '../files/stored-file.ts'
import { storedFiles } from '../files/stored-files.ts'
import type { Keepalived } from './keepalived-process.ts'

/** The content of the state file. */
interface SavedLogLines {
  /** The process id and the start of keepalived. */
  readonly run: string
  /** The check has seen each line until then, in milliseconds since the epoch. */
  readonly until: number
  /** When this keepalived logged its start, as in `LogReadResult`. */
  readonly started: number | undefined
  readonly lines: readonly LogLine[]
}

const maxLines = 200
/** Milliseconds after which the check saves unchanged lines again. */
const renewal = 60_000

/**
 * Adds the saved lines that the journal has deleted, and saves the current ones.
 * If the journal has also deleted lines that no check has seen, the saved ones prove nothing.
 * `started` is the start of keepalived, in milliseconds since the epoch. `now` is a time before the journal was read.
 */
export async function addDeletedLines(
  journal: LogReadResult,
  running: Keepalived,
  started: number,
  now: number,
  probes: StateFileProbes,
): Promise<LogReadResult> {
  const file = openStored<SavedLogLines>(storedFiles.logLines, makeKey(running), probes)
  const run = `${running.parent.pid} ${running.parent.started}`
  const stored = await file.load()
  const isUnbroken = stored?.run === run && stored.until >= (journal.completeSince ?? now)
  const whole = isUnbroken && journal.started === undefined ? prependLines(stored, journal) : journal
  const states = selectStates(whole.lines, Math.min(started, whole.started ?? started))
  const lines = states.slice(-maxLines).map(line => ({ ...line, text: redactLogLine(line) }))
  const isCurrent =
    isUnbroken && Math.abs(now - stored.until) < renewal && stored.lines.at(-1)?.time === lines.at(-1)?.time
  if (!isCurrent && lines.length > 0) {
    const next: SavedLogLines = {
      run,
      until: now,
      started: states.length > maxLines ? undefined : whole.started,
      lines,
    }
    await file.save(next)
  }
  return whole
}

/**
 * Returns the key of the state file.
 * Each user has a file: root does not trust that of the agent, and would replace it with a shorter one.
 */
function makeKey({ arguments: { config }, namespace, instance }: Keepalived): string {
  const parts = [process.getuid?.(), config, namespace, instance].filter(each => each !== undefined)
  return encodeURIComponent(parts.join(' ')).slice(0, 200)
}

function prependLines({ lines, started }: SavedLogLines, journal: LogReadResult): LogReadResult {
  const first = journal.lines.find(({ source }) => source === 'keepalived')?.time ?? Infinity
  const deleted = lines.filter(({ time = first }) => time < first)
  return { ...journal, lines: [...deleted, ...journal.lines], started, knowsKeepalived: true }
}

/** Selects the lines that begin or end a state since the start of keepalived. Of equal lines, only the last one decides a state. */
function selectStates(lines: readonly LogLine[], started: number): LogLine[] {
  // The start of a process is exact to a tick, and the clock may have drifted.
  const states = lines.filter(
    ({ source, time = 0, text }) =>
      source === 'keepalived' && time >= started - 2_000 && stateLine.test(text),
  )
  const last = new Map(states.map(line => [line.text, line]))
  return states.filter(line => last.get(line.text) === line)
}
