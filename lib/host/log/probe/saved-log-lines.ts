/**
 * Saves the log lines that begin or end a state of keepalived.
 * keepalived logs a state only when it changes, and logrotate, journald and people delete old lines.
 * A script that still fails would then look healthy.
 */

import type { Keepalived } from '#keepalived/probe/process.ts'
import { valueIfOk } from '#probes/outcome.ts'
import type { Probes } from '#probes/probes.ts'
import { findFormerLogKey } from '#state/migrate/state-directory.ts'
import { openStored, type StateFileProbes, type StoredFile } from '#state/stored-file.ts'
import { storedFiles } from '#state/stored-files.ts'
import { isRejection, redactLogLine } from '../parse/errors.ts'
import type { LogLine, LogReadResult } from '../parse/event.ts'
import { reloadOf } from '../parse/reloads.ts'
import { stateLine } from '../parse/state-lines.ts'
import { findTransitions } from '../parse/transitions.ts'

/** The content of the state file. */
interface SavedLogLines {
  /** The process id and the start of keepalived. */
  readonly run: string
  /** The check has seen each line until then, in milliseconds since the epoch. */
  readonly until: number
  /** When this keepalived logged its start, as in `LogReadResult`. */
  readonly started: number | undefined
  /** The instances that had VIPs then. */
  readonly holders?: readonly string[]
  readonly lines: readonly LogLine[]
}

/** A VRRP instance, as the addresses of this host show it. */
export interface SeenInstance {
  readonly name: string
  readonly hasVip: boolean
  /** The names of its tracked scripts, files, processes and interfaces. */
  readonly trackers: readonly string[]
}

/** The running keepalived. Times are in milliseconds since the epoch. */
export interface KeepalivedRun {
  readonly running: Keepalived
  readonly started: number
  /** A time before the log was read. */
  readonly now: number
  readonly instances: readonly SeenInstance[]
  /** The file of --log. */
  readonly file?: string
}

const maxLines = 2_000
/** Milliseconds after which the check saves unchanged lines again. */
const renewal = 60_000
/** The tolerance for times, in milliseconds. The log is exact to a second, and the clock may have drifted. */
const slack = 2_000

/** Adds the saved lines that the log has lost, and saves the current ones. */
export async function addDeletedLines(
  log: LogReadResult,
  keepalived: KeepalivedRun,
  probes: StateFileProbes & Pick<Probes, 'describeFile'>,
): Promise<LogReadResult> {
  const { running, now, instances } = keepalived
  const open = (key: string): StoredFile<SavedLogLines> => openStored(storedFiles.logLines, key, probes)
  const namespace = valueIfOk(await probes.describeFile('/proc/self/ns/net'))?.inode
  const key: string = makeKey(keepalived, namespace)
  const file = open(key)
  const run = `${running.parent.pid} ${running.parent.started}`
  const loaded = (await file.load()) ?? (await open(findFormerLogKey(key, namespace)).load())
  // Lines of an earlier keepalived process do not count.
  const stored = loaded?.run === run ? loaded : undefined
  const whole = stored === undefined ? log : restoreLines(log, stored, keepalived)
  const since: number = Math.min(
    keepalived.started,
    whole.started ?? Infinity,
    stored?.lines[0]?.time ?? Infinity,
  )
  const states = selectStates(whole.lines, since)
  const lines = states.slice(-maxLines)
  const holders: string[] = instances.flatMap(({ name, hasVip }) => (hasVip ? name : []))
  const isCurrent =
    stored !== undefined &&
    Math.abs(now - stored.until) < renewal &&
    `${stored.holders}` === `${holders}` &&
    stored.lines.at(-1)?.time === lines.at(-1)?.time &&
    stored.lines.at(-1)?.text === lines.at(-1)?.text
  if (!isCurrent && (lines.length > 0 || stored !== undefined)) {
    const started = states.length > maxLines ? undefined : whole.started
    await file.save({ run, until: now, started, holders, lines })
  }
  return whole
}

/**
 * Returns the key of the state file.
 * Each user has a file: root does not trust that of the agent, and would replace it with a shorter one.
 * Each network namespace has one too: their keepaliveds may share the state directory.
 */
function makeKey({ running, file }: KeepalivedRun, namespace: number | string | undefined): string {
  const parts = [
    process.getuid?.(),
    namespace,
    running.arguments.config,
    running.namespace,
    running.instance,
    file,
  ]
  return encodeURIComponent(parts.filter(each => each !== undefined).join(' ')).slice(0, 200)
}

/** Inserts the saved lines that the log has lost, except those that may be outdated. */
function restoreLines(log: LogReadResult, stored: SavedLogLines, keepalived: KeepalivedRun): LogReadResult {
  const secondOf = ({ time = 0 }: LogLine): number => Math.floor(time / 1000)
  const present = new Map(selectStates(log.lines, 0).map(line => [line.text, secondOf(line)]))
  const deleted = stored.lines.filter(line => (present.get(line.text) ?? -1) < secondOf(line))
  if (deleted.length === 0) return log
  // Lines that no check has seen may be lost too: at the beginning of the log, or after the start of keepalived.
  const hasHole: boolean = stored.until < (log.completeSince ?? keepalived.now) || log.started !== undefined
  const moved: SeenInstance[] = hasHole ? listMovedUnseen(log, stored, keepalived.instances) : []
  const names = new Set(moved.flatMap(({ name, trackers }) => [name, ...trackers]))
  // At a reload, keepalived logs each FAULT state again, but no other role.
  const reloaded: number = log.lines.findLast(line => reloadOf(line) === 'reload')?.time ?? 0
  const isOutdated = (line: LogLine): boolean =>
    line.text.split(/[\s()]+/).some(word => names.has(word)) ||
    ((line.time ?? 0) < reloaded && findTransitions([line])[0]?.to === 'FAULT')
  return {
    ...log,
    lines: insertLines(
      log.lines,
      deleted.filter(line => !isOutdated(line)),
    ),
    started: hasHole ? log.started : stored.started,
    knowsKeepalived: true,
  }
}

/** Lists the instances that have gained or lost their VIPs since the last check, although the log does not show that. */
function listMovedUnseen(
  log: LogReadResult,
  { holders, until }: SavedLogLines,
  instances: readonly SeenInstance[],
): SeenInstance[] {
  const logged = findTransitions(log.lines).filter(({ time = 0 }) => time >= until - slack)
  return instances.filter(
    ({ name, hasVip }) => holders?.includes(name) !== hasVip && !logged.some(each => each.instance === name),
  )
}

/** Inserts older lines by their times. The lines of the log keep their order, because the clock may have been set. */
function insertLines(lines: readonly LogLine[], older: readonly LogLine[]): LogLine[] {
  const all: LogLine[] = []
  let next: number = 0
  for (const line of lines) {
    const from: number = next
    while ((older[next]?.time ?? Infinity) <= (line.time ?? 0)) next++
    all.push(...older.slice(from, next), line)
  }
  return [...all, ...older.slice(next)]
}

/** Selects the lines that begin or end a state, without secrets. Of equal lines, only the last one decides a state. */
function selectStates(lines: readonly LogLine[], since: number): LogLine[] {
  const own = lines.filter(({ source, time = -Infinity }) => source === 'keepalived' && time >= since - slack)
  const last = new Map(own.map(line => [line.text, line]))
  return own
    .filter(line => last.get(line.text) === line && (stateLine.test(line.text) || isRejection(line)))
    .map(line => ({ ...line, text: redactLogLine(line) }))
}
