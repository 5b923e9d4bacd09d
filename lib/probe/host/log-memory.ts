/**
 * keepalived logs the state of a tracker only when it changes, and journald deletes old lines. A script that still fails
 * would then look healthy. So the check keeps the lines that begin or end a state.
 */

import type { LogLine, LogReading } from '../../parsers/log/event.ts'
import { stateLine } from '../../parsers/log/state-lines.ts'
import { admitLine } from '../../parsers/log/troubles.ts'
import type { Probes } from '../probes.ts'
import type { Keepalived } from './keepalived-process.ts'

type Asking = Pick<Probes, 'remember' | 'recall'>

interface Stored {
  /** The process id and the start of keepalived. */
  readonly run: string
  /** The check has seen each line until then, in milliseconds since the epoch. */
  readonly until: number
  /** As in LogReading. */
  readonly started: number | undefined
  readonly lines: readonly LogLine[]
}

const mostLines = 200
/** Milliseconds after which the check stores unchanged lines again. */
const renewal = 60_000

/**
 * Adds the stored lines that the journal has deleted, and stores the present ones. If the journal has also deleted lines that
 * no check has seen, the stored ones prove nothing.
 * @param started start of keepalived, in milliseconds since the epoch
 * @param now a time before the journal was read
 */
export async function addDeletedLines(
  journal: LogReading,
  running: Keepalived,
  started: number,
  now: number,
  probes: Asking,
): Promise<LogReading> {
  const name = nameInCache(running)
  const run = `${running.parent.pid} ${running.parent.started}`
  const stored = await recallLines(name, probes)
  const isUnbroken = stored?.run === run && stored.until >= (journal.completeSince ?? now)
  const whole = isUnbroken && journal.started === undefined ? prependLines(stored, journal) : journal
  const states = selectStates(whole.lines, Math.min(started, whole.started ?? started))
  const lines = states.slice(-mostLines).map(line => ({ ...line, text: admitLine(line) }))
  const isCurrent =
    isUnbroken && Math.abs(now - stored.until) < renewal && stored.lines.at(-1)?.time === lines.at(-1)?.time
  if (!isCurrent && lines.length > 0) {
    const next: Stored = {
      run,
      until: now,
      started: states.length > mostLines ? undefined : whole.started,
      lines,
    }
    await probes.remember(name, JSON.stringify(next))
  }
  return whole
}

/** Each user has a file: root does not trust that of the agent, and would replace it with a shorter one. */
function nameInCache({ arguments: { config }, namespace, instance }: Keepalived): string {
  const parts = [process.getuid?.(), config, namespace, instance].filter(each => each !== undefined)
  return `states-of-keepalived-${encodeURIComponent(parts.join(' ')).slice(0, 200)}`
}

async function recallLines(name: string, probes: Asking): Promise<Stored | undefined> {
  const found = await probes.recall(name)
  if (!found.ok || found.value.isForeign) return undefined
  try {
    const stored = JSON.parse(found.value.text) as Stored
    const isLine = ({ text, time }: LogLine): boolean => typeof text === 'string' && typeof time === 'number'
    return stored.lines.every(isLine) && typeof (stored.started ?? 0) === 'number' ? stored : undefined
  } catch {
    return undefined
  }
}

function prependLines({ lines, started }: Stored, journal: LogReading): LogReading {
  const first = journal.lines.find(({ source }) => source === 'keepalived')?.time ?? Number.POSITIVE_INFINITY
  const deleted = lines.filter(({ time = first }) => time < first)
  return { ...journal, lines: [...deleted, ...journal.lines], started, knowsKeepalived: true }
}

/** Of equal lines, only the last one decides a state. */
function selectStates(lines: readonly LogLine[], started: number): LogLine[] {
  // The start of a process is exact to a tick, and the clock may have drifted.
  const states = lines.filter(
    ({ source, time = 0, text }) =>
      source === 'keepalived' && time >= started - 2_000 && stateLine.test(text),
  )
  const last = new Map(states.map(line => [line.text, line]))
  return states.filter(line => last.get(line.text) === line)
}
