/** Reads the last journal lines of a systemd unit, and finds the last or the most frequent error in them. */

import type { Deadline } from '@lvs/plugin'
import type { Probes } from '#probes/probes.ts'
import { looksLikeError, nameError, unknownError } from '#secrets/errors.ts'
import { readJournalValue } from '../parse/formats/fields.ts'
import { readFields } from '../parse/parse-journal.ts'

/** One journal line of a unit. */
export interface UnitLine {
  /** Milliseconds since the epoch. */
  readonly time: number
  readonly text: string
  /** True if this line is a notice of journald that it has dropped lines of the unit. */
  readonly isLoss: boolean
  readonly isError: boolean
}

/** The kind of an error that a program has logged. */
export interface LoggedError {
  readonly text: string
  /** The age of the last line with this error. */
  readonly seconds: number
  /** The pools whose servers these lines name, if they name any. */
  readonly pools?: readonly string[] | undefined
}

/**
 * Reads the last 300 journal lines of a unit, newest first. Returns none if this user may not read the journal.
 * With `isPrinted`, it reads only the standard output of the program, because a proxy sends each request to syslog.
 */
export async function readUnitLog(
  unit: string,
  isPrinted: boolean,
  probes: Pick<Probes, 'command'>,
  deadline: Deadline,
): Promise<UnitLine[]> {
  const argv: string[] = [
    ...['--no-pager', `_SYSTEMD_UNIT=${unit}`, ...(isPrinted ? ['_TRANSPORT=stdout'] : [])],
    ...['+', `OBJECT_SYSTEMD_UNIT=${unit}`, '_TRANSPORT=driver'],
    ...['--output=json', '--reverse', '--lines=300', '--output-fields=MESSAGE,PRIORITY,_TRANSPORT'],
  ]
  const answer = await probes.command('journalctl', argv, deadline)
  return (answer.ok ? answer.value.stdout.split('\n') : []).flatMap((row): UnitLine | [] => {
    const fields = readFields(row)
    const [text, time] = [readJournalValue(fields?.MESSAGE), Number(fields?.__REALTIME_TIMESTAMP) / 1000]
    if (fields === undefined || text === undefined || Number.isNaN(time)) return []
    const isLoss: boolean = fields._TRANSPORT === 'driver'
    const isError: boolean = Number(fields.PRIORITY) <= 3 || looksLikeError(text.slice(0, 1_000))
    return { time, text, isLoss, isError: isError && !isLoss }
  })
}

/**
 * Returns the error lines since a time, without summary lines and without errors that the checks cause.
 * A proxy that fails to start logs the reason first, and then a summary.
 */
export function selectErrors(lines: readonly UnitLine[], since: number): UnitLine[] {
  const isSummary =
    /Error\(s\) found|Fatal errors|Some protocols failed|test failed|still could not|Loading failure|exit-on-failure|Failed to load worker/
  // MariaDB logs this for each connection of a check.
  const isOurs = /Access denied for user ''@/
  return lines.filter(
    ({ isError, time, text }) => isError && time >= since && !isSummary.test(text) && !isOurs.test(text),
  )
}

/** Returns the last error since `since`. `declared` are names from the program's configuration, which its text may show. */
export function findLastError(
  lines: readonly UnitLine[],
  since: number,
  now: number,
  declared?: ReadonlySet<string>,
): LoggedError | undefined {
  return findFrequentError(selectErrors(lines, since).slice(0, 1), now, declared)
}

/** Only this many of the newest errors are counted, so that a new kind soon replaces an older one. */
export const maxErrors: number = 50

/**
 * Returns the most frequent kind of error, with the age of its last line.
 * Any known kind takes precedence over the unknown ones. `errors` must be sorted newest first.
 */
export function findFrequentError(
  errors: readonly Pick<UnitLine, 'time' | 'text'>[],
  now: number,
  declared?: ReadonlySet<string>,
): LoggedError | undefined {
  const kinds = [...Map.groupBy(errors.slice(0, maxErrors), ({ text }) => nameError(text, declared))]
  const weigh = ([kind, { length }]: (typeof kinds)[number]): number => (kind === unknownError ? 0 : length)
  const [text, [last] = []] = kinds.toSorted((one, other) => weigh(other) - weigh(one))[0] ?? []
  if (text === undefined || last === undefined) return undefined
  return { text, seconds: Math.max(0, Math.round((now - last.time) / 1000)) }
}
