/** Chooses the source of keepalived's log (a named file, the journal or the files of syslog), and adds the kernel's lines. */

import { basename, dirname, join } from 'node:path'
import type { Deadline } from '@lvs/plugin'
import { quote } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import { advisePermissions } from '#files/grant-access.ts'
import { listNames, readHostName } from '#files/text-file.ts'
import { fix } from '#findings/action.ts'
import { type Failure, failure, type Outcome, success, valueIfOk } from '#probes/outcome.ts'
import type { Probes } from '#probes/probes.ts'
import { readOutput } from '#probes/program-output.ts'
import { listSystems } from '#system/systems.ts'
import type { LogClock } from '../parse/clock.ts'
import type { LogGap, LogLine, LogReadResult, UnreadLogPart } from '../parse/event.ts'
import { findLoss } from '../parse/lost-lines.ts'
import { hasSeveralHosts, selectOwnHost } from '../parse/own-host.ts'
import { selectOwnLines } from '../parse/own-lines.ts'
import { parseDmesg } from '../parse/parse-text.ts'
import { findLastStart } from '../parse/reloads.ts'
import { type JournalEnd, readJournal } from './journal.ts'
import { type LogFileEnd, readLogFile } from './log-file.ts'
import { hasKeepalivedLines, type LogRequest } from './log-request.ts'

export type LogProbes = Pick<
  Probes,
  'command' | 'findProgram' | 'readFile' | 'readFileEnd' | 'listDirectory' | 'describeFile'
>

interface NeededProbes {
  readonly request: LogRequest
  readonly clock: LogClock
  readonly probes: LogProbes
  readonly deadline: Deadline
}

/** keepalived is often configured to write to this file. It contains no messages of other programs. */
const ownFile = '/var/log/keepalived.log'
const syslogFiles = listSystems().map(({ syslog }) => syslog)
const kernelFile = '/var/log/kern.log'

/** A syslog file without new messages for a day is no longer in use. */
const staleAfter = 86_400_000

/**
 * Reads the end of the log of keepalived and the kernel: from the requested file, or else from the journal, or else from
 * the usual files of syslog. A part that could not be read is in `unread`. If nothing could be read, the failure is `denied`
 * with the command that grants access. If this host has no log, it is `missing`.
 */
export async function readLog(
  request: LogRequest,
  probes: LogProbes,
  deadline: Deadline,
): Promise<Outcome<LogReadResult>> {
  const neededProbes = { request, clock: clockOf(request, deadline), probes, deadline }
  if (request.file !== undefined) {
    const file = await readNamed(request.file, neededProbes)
    if (!file.ok) return file
    const reading = ofFile(file.value, request)
    return request.isApart ? addKernel(reading, neededProbes) : success(reading)
  }
  // `filter`: journald drops the messages of keepalived, so only files count. A request for another journal directory
  // (`journal`) or for the entries of a container (`matches`) never falls back to files.
  if (request.filter !== undefined) return readOthers(failure('missing', request.filter.text), neededProbes)
  const journal = await readJournal(request, probes, deadline)
  if (request.journal !== undefined) return journal.ok ? success(ofJournal(journal.value, request)) : journal
  if (journal.ok && journal.value.knowsKeepalived)
    return addKernel(ofJournal(journal.value, request), neededProbes)
  if (request.matches !== undefined) return journal.ok ? success(ofJournal(journal.value, request)) : journal
  return readOthers(journal, neededProbes)
}

async function readNamed(path: string, probes: NeededProbes): Promise<Outcome<LogFileEnd>> {
  const read = async (each: string): Promise<Outcome<LogFileEnd>> => {
    const file = await readFile(each, probes)
    return file.ok ? success(await addOlder(file.value, probes)) : file
  }
  const file = await read(path)
  return file.ok ? addChildren(file.value, read, probes.probes) : file
}

async function readFile(path: string, probes: NeededProbes): Promise<Outcome<LogFileEnd>> {
  const file = await readLogFile(path, probes)
  return file.ok ? keepOwn(file.value, probes) : file
}

/** Removes the lines of other hosts and of other keepaliveds. */
async function keepOwn(file: LogFileEnd, probes: NeededProbes): Promise<Outcome<LogFileEnd>> {
  const ofHost = hasSeveralHosts(file.lines) ? await keepOwnHost(file, probes) : success(file.lines)
  if (!ofHost.ok) return ofHost
  const lines = selectOwnLines(ofHost.value, probes.request)
  return success({ ...file, lines, knowsKeepalived: hasKeepalivedLines(lines) })
}

async function keepOwnHost(
  file: LogFileEnd,
  { request, probes }: NeededProbes,
): Promise<Outcome<readonly LogLine[]>> {
  const name = await readHostName(probes)
  const lines = selectOwnHost(file.lines, { name, pids: request.lastRun?.pids ?? [] })
  if (lines !== undefined) return success(lines)
  const text = `${quote(file.path)} contains lines of several hosts, but none has the name of this host`
  return failure('malformed', text, [fix('Use --log with a file that contains only the lines of this host')])
}

/** If the file lacks the last start of keepalived, adds the older lines that begin or end a role or a fault. */
async function addOlder(file: LogFileEnd, neededProbes: NeededProbes): Promise<LogFileEnd> {
  const { request, probes, deadline } = neededProbes
  if (request.lastRun?.isSearched !== true || findLastStart(file.lines) !== undefined) return file
  if (file.place === undefined) return file
  const { readOlderStates } = await import('./log-older.ts')
  const older = await readOlderStates(file.place, probes, deadline)
  const longer = await keepOwn({ ...file, lines: [...older, ...file.lines] }, neededProbes)
  return longer.ok ? longer.value : file
}

/** If the journal has no messages of keepalived: reads files, then the journal with sudo. */
async function readOthers(
  journal: Outcome<JournalEnd>,
  neededProbes: NeededProbes,
): Promise<Outcome<LogReadResult>> {
  const { request, clock, probes, deadline } = neededProbes
  const files = await Promise.all([ownFile, ...syslogFiles].map(path => readFile(path, neededProbes)))
  const current = files.flatMap(file => (file.ok && !isStale(file.value, clock) ? [file.value] : []))
  const known = current.find(({ knowsKeepalived }) => knowsKeepalived)
  if (known !== undefined)
    return addKernel(ofFile(await addOlder(known, neededProbes), request), neededProbes)
  // A proxy may have filled the end of the file with its own lines.
  for (const file of current) {
    const longer = await addOlder(file, neededProbes)
    if (longer.knowsKeepalived) return addKernel(ofFile(longer, request), neededProbes)
  }
  // The lines of keepalived may be among those that the check has not understood.
  const unclear = current.find(({ gap }) => gap !== undefined)
  const malformed = files.find(file => !file.ok && file.kind === 'malformed')
  if (journal.ok || journal.kind === 'missing') {
    if (unclear !== undefined) return addKernel(ofFile(unclear, request), neededProbes)
    if (malformed?.ok === false) return malformed
  }
  if (journal.ok) return success(ofJournal(journal.value, request))
  if (journal.kind === 'denied') {
    // The rules for sudo allow only the default namespace.
    if (request.namespace !== undefined) return journal
    const sudo = await readJournal(request, probes, deadline, true)
    if (sudo.ok) return success(ofJournal(sudo.value, request))
    return sudo.kind === 'timeout' ? sudo : journal
  }
  const denied = files.find(file => !file.ok && file.kind !== 'missing' && file.hint !== undefined)
  if (denied?.ok === false) return denied
  if (journal.kind !== 'missing') return journal
  const [first] = current
  if (first !== undefined) return addKernel(ofFile(first, request), neededProbes)
  if (request.filter !== undefined)
    return failure(
      'missing',
      `the messages of keepalived do not reach it: ${journal.text}`,
      request.filter.hint,
    )
  return failure(
    'missing',
    `this host has no log of keepalived: ${journal.text}, and none of ${[ownFile, ...syslogFiles].join(', ')} is in use`,
    [fix('Install rsyslog'), fix('For another log, use --log FILE')],
  )
}

function isStale({ path, modified }: LogFileEnd, { now }: LogClock): boolean {
  return path !== ownFile && now - modified > staleAfter
}

function ofJournal(journal: JournalEnd, request: LogRequest): LogReadResult {
  const { kernel, keepalived, completeSince, knowsKeepalived } = journal
  const { since, started } = findRun(keepalived, request)
  return {
    from: 'the journal',
    namespace: request.namespace,
    cutAt: journal.cutAt,
    lines: merge(keepalived, valueIfOk(kernel) ?? [], since),
    completeSince,
    gap: findNewestGap(keepalived, undefined, request),
    knowsKeepalived,
    unread: kernel.ok ? [] : [unreadKernel(kernel)],
    pids: listPids(keepalived),
    started,
  }
}

function ofFile(file: LogFileEnd, request: LogRequest): LogReadResult {
  const { since, started } = findRun(file.lines, request)
  const { path, modified, from, completeSince, knowsKeepalived } = file
  const lines = file.lines.filter(({ source }) => request.kernel || source !== 'kernel')
  return {
    from,
    lines: merge(lines, [], since),
    completeSince,
    knowsKeepalived,
    unread: [],
    pids: listPids(file.lines),
    started,
    file: { path, modified },
    cutAt: { keepalived: file.cutAt },
    gap: findNewestGap(file.lines, file.gap, request),
  }
}

function findNewestGap(
  lines: readonly LogLine[],
  unclear: LogGap | undefined,
  request: LogRequest,
): LogGap | undefined {
  const loss = findLoss(lines, [...listPids(lines), ...(request.lastRun?.pids ?? [])])
  const isNewer = loss !== undefined && loss.until > (unclear?.until ?? request.since)
  return isNewer && unclear?.isLast !== true ? loss : unclear
}

/**
 * Returns the time from which lines are relevant, and when the last run of keepalived began.
 * Process ids are safer than times, because the clock may have been set since the start.
 */
function findRun(
  lines: readonly LogLine[],
  { since, lastRun }: LogRequest,
): { readonly since: number; readonly started?: number } {
  const start = lastRun && findLastStart(lines)
  const logged = listPids(lines.slice(start === undefined ? 0 : lines.indexOf(start)))
  if (lastRun === undefined || !lastRun.pids.every(pid => logged.includes(pid))) return { since }
  // Without its start, the lines may be those of several runs. That only matters if keepalived is running (it has `pids`).
  const begins = start?.time ?? (lastRun.pids.length === 0 ? lastRun.since : since)
  return { since: Math.min(since, Math.max(begins, lastRun.since)), started: start?.time }
}

function listPids(lines: readonly LogLine[]): number[] {
  const own = lines.flatMap(({ source, pid }) => (source === 'keepalived' && pid !== undefined ? [pid] : []))
  return uniq(own)
}

/** Adds the kernel's messages if they are unread, or if the log is keepalived's own file or a container's (`isApart`). */
async function addKernel(reading: LogReadResult, probes: NeededProbes): Promise<Outcome<LogReadResult>> {
  const { kernel, since } = probes.request
  const isElsewhere =
    reading.unread.length > 0 || reading.file?.path === ownFile || (probes.request.isApart && reading.file)
  if (!kernel || !isElsewhere || reading.lines.some(isOfKernel)) return success(reading)
  const found = await readKernelLog(probes)
  if (!found.ok) return success({ ...reading, unread: [unreadKernel(found)] })
  return success({
    ...reading,
    lines: merge(
      reading.lines,
      found.value.filter(({ time = since }) => time >= since),
      0,
    ),
    unread: [],
  })
}

async function readKernelLog(probes: NeededProbes): Promise<Outcome<readonly LogLine[]>> {
  const dmesg = await readDmesg(probes.clock, probes.probes, probes.deadline)
  if (dmesg.ok) return dmesg
  const files = await Promise.all([kernelFile, ...syslogFiles].map(path => readFile(path, probes)))
  const file = files.find(file => file.ok)
  return file?.ok === true ? success(file.value.lines.filter(isOfKernel)) : dmesg
}

function isOfKernel({ source }: LogLine): boolean {
  return source === 'kernel'
}

function unreadKernel({ kind, text, hint }: Failure): UnreadLogPart {
  return { what: "the kernel's log", kind, text, hint }
}

/** Merges two lists to the lines since a time, oldest first. It omits notices about dropped messages, which have become a gap. */
function merge(lines: readonly LogLine[], others: readonly LogLine[], since: number): readonly LogLine[] {
  const recent = [...lines, ...others].filter(
    ({ source, time = since }) => source !== 'logger' && time >= since,
  )
  if (others.length === 0) return recent
  return recent.toSorted((one, other) => (one.time ?? 0) - (other.time ?? 0))
}

/** Returns the clock for log times without a zone. They need the offset of the local time, which may have changed since `since`. */
function clockOf({ since }: LogRequest, deadline: Deadline): LogClock {
  const now = deadline.today()
  const offsets = [now, since].map(time => -new Date(time).getTimezoneOffset())
  return { now, offsets: uniq(offsets) }
}

/** The messages of the kernel. Every user may read them, unless kernel.dmesg_restrict is 1. */
async function readDmesg(
  clock: LogClock,
  probes: Pick<Probes, 'command'>,
  deadline: Deadline,
): Promise<Outcome<readonly LogLine[]>> {
  const answer = await probes.command('dmesg', ['--time-format', 'iso'], deadline)
  if (!answer.ok) return answer
  if (answer.value.exitCode !== 0 && /not permitted|denied/.test(answer.value.stderr)) {
    return failure('denied', 'cannot run dmesg: permission denied', advisePermissions())
  }
  const output = readOutput('dmesg', answer.value)
  return output.ok ? success(parseDmesg(output.value, clock)) : output
}

const child = /_(vrrp|check|bfd)(?=[_.]|$)/
const children = { vrrp: 'vrrp', check: 'checkers', bfd: 'bfd' } as const
const nameLimit = 5_000

/**
 * Adds the log files of keepalived's child processes.
 * With --log-file, each process writes its own file: the roles are in `keepalived_vrrp.log`.
 */
async function addChildren(
  parent: LogFileEnd,
  read: (path: string) => Promise<Outcome<LogFileEnd>>,
  probes: Pick<Probes, 'listDirectory'>,
): Promise<Outcome<LogFileEnd>> {
  if (parent.lines.some(line => line.pid !== undefined || line.child !== undefined)) return success(parent)
  const names = await listNames(dirname(parent.path), nameLimit, probes)
  const files = [parent]
  for (const name of names) {
    const kind = child.exec(name)?.[1] as keyof typeof children | undefined
    if (kind === undefined || name.replace(child, '') !== basename(parent.path)) continue
    const file = await read(join(dirname(parent.path), name))
    if (!file.ok) return file
    files.push({ ...file.value, lines: file.value.lines.map(line => ({ ...line, child: children[kind] })) })
  }
  return success(files.length === 1 ? parent : joinFiles(parent, files))
}

function joinFiles(parent: LogFileEnd, files: readonly LogFileEnd[]): LogFileEnd {
  const cuts = files.flatMap(({ cutAt }) => cutAt ?? [])
  const gaps = files.flatMap(({ gap }) => gap ?? []).toSorted((one, other) => one.until - other.until)
  return {
    ...parent,
    from: `${parent.from} and the files of its child processes`,
    lines: files.flatMap(({ lines }) => lines).toSorted((one, other) => (one.time ?? 0) - (other.time ?? 0)),
    completeSince: Math.max(...files.map(({ completeSince = 0 }) => completeSince)),
    cutAt: cuts.length === 0 ? undefined : Math.max(...cuts),
    gap: gaps.at(-1),
    knowsKeepalived: files.some(({ knowsKeepalived }) => knowsKeepalived),
    modified: Math.max(...files.map(({ modified }) => modified)),
  }
}
