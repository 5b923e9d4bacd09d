/** Reads the ends of the access logs: a little of each, and more only where that shows too little. */

import { posix } from 'node:path'
import { limits } from '@lvs/host/data'
import type { FileEnd } from '@lvs/host/files'
import type { Probes } from '@lvs/host/probes'
import { sumBy } from 'es-toolkit/math'
import type { NoteSource } from '#pools/source.ts'
import { bucketRangeSeconds, defaultFailureThreshold, freshSeconds } from '#traffic/traffic.ts'
import { compileFormat, type FormatProblem } from './compile.ts'
import { type AccessLine, type LineFormat, readLines } from './format.ts'
import type { LogFormat } from './layout.ts'
import type { AccessLog, NginxSite } from './sites.ts'
import { reportLog } from './sources.ts'

export interface UsableLog extends AccessLog {
  readonly lineFormat: LineFormat
  /** The log as the locations refer to it, for comparisons by identity. */
  readonly origin: AccessLog
  /** The websites that it has. */
  readonly sites: readonly NginxSite[]
}

export interface EndsRequest {
  readonly logs: readonly UsableLog[]
  /** A process that writes them. */
  readonly worker: number
  readonly noteSource: NoteSource
}

export interface LogEnd {
  readonly log: UsableLog
  readonly lines: readonly AccessLine[]
  /** The time since which `lines` has all requests. */
  readonly since: number
  /** The bytes that were read, if the log has more lines of the last minutes. */
  readonly cutAt: number | undefined
}

/** The run needs the lines between these times, in milliseconds since the epoch. */
interface Span {
  readonly start: number
  readonly now: number
}

const maxLogs: number = 500
const maxDescriptors: number = 5_000
const minBytes: number = 4_096
/** The seconds that a run reads of the busiest log (`least`), and of one with failures (`most`). */
const reach = { least: 2, most: 65 }
/** The minimum of free bytes on the disk of a log. With less, nginx may have lost lines. */
const minSpace: number = 65_536

/**
 * Chooses the logs to read. A request may be in several logs, but must only count once.
 * The logs that have most locations win, and then those that show most.
 */
export function chooseLogs(sites: readonly NginxSite[], isNeeded: (site: NginxSite) => boolean): UsableLog[] {
  const formats = new Map<LogFormat, LineFormat | FormatProblem>()
  const uses = sites.flatMap(site =>
    site.places.flatMap(place => place.logs.map(log => ({ log, site, place }))),
  )
  const all = [...Map.groupBy(uses, ({ log }) => log)].flatMap(([origin, own]) => {
    const ownSites: NginxSite[] = [...new Set(own.map(({ site }) => site))]
    if (!ownSites.some(isNeeded)) return []
    const lineFormat = formats.getOrInsertComputed(origin.format, compileFormat)
    const places = new Set(own.map(({ place }) => place))
    return 'pattern' in lineFormat ? { log: { ...origin, origin, lineFormat, sites: ownSites }, places } : []
  })
  const countFields = ({ lineFormat }: UsableLog): number => Object.keys(lineFormat.groups).length
  const taken = new Set<unknown>()
  return all
    .toSorted(
      (one, other) => other.places.size - one.places.size || countFields(other.log) - countFields(one.log),
    )
    .flatMap(({ log, places }) => {
      if (!places.isDisjointFrom(taken)) return []
      for (const place of places) taken.add(place)
      return log
    })
    .slice(0, maxLogs)
}

/**
 * Reads the recent lines of each log that has some.
 * A log without a line of the last minutes proves nothing, because nginx may be unable to write it.
 */
export async function readLogEnds(request: EndsRequest, probes: Probes, span: Span): Promise<LogEnd[]> {
  const { noteSource } = request
  const live: UsableLog[] = await selectLive(request, probes, span)
  const share: number = Math.max(minBytes, Math.floor(limits.proxyLog / live.length))
  const first: LogEnd[] = []
  for (const log of live) {
    const end: LogEnd[] = await readEnd(log, share, probes, span)
    if (end.length === 0 && (await hasOtherFormat(log, probes))) noteSource(reportLog(log, 'other format'))
    first.push(...end)
  }
  const extras: number[] = planMore(first, span.now)
  const ends: LogEnd[] = []
  for (const [at, end] of first.entries()) {
    const bytes: number = extras[at] ?? 0
    ends.push(...(bytes > 1.5 * (end.cutAt ?? bytes) ? await readEnd(end.log, bytes, probes, span) : [end]))
  }
  return ends
}

/** Returns the logs that have changed within the span, and reports the state of all. */
async function selectLive(
  { logs, worker, noteSource }: EndsRequest,
  probes: Probes,
  { start, now }: Span,
): Promise<UsableLog[]> {
  const directories = new Map<string, Promise<boolean>>()
  const isFull = async (directory: string): Promise<boolean> => {
    const space = await probes.describeSpace(directory)
    return space.ok && space.value.total > 0 && space.value.available < minSpace
  }
  const isClosed = prepareOpenFiles(worker, probes)
  const live: UsableLog[] = []
  for (const log of logs) {
    const current = await probes.readFileEnd(log.path, 0)
    if (!current.ok && current.kind === 'missing' && log.hasVariable) continue
    if (!current.ok || current.value.isOpenToAll) {
      noteSource(reportLog(log, current.ok ? 'open to all' : current))
      continue
    }
    // The log is empty (offset 0), as after a rotation. nginx writes to the previous file until it is told to open the new one.
    const file = current.value.offset === 0 ? await readPrevious(log.path, 0, probes, now) : current.value
    const age: number = (now - (file?.modified ?? 0)) / 1000
    // A log that has stopped growing may be on a full disk.
    if (age > reach.least && (await directories.getOrInsertComputed(posix.dirname(log.path), isFull))) {
      noteSource(reportLog(log, 'disk full'))
      continue
    }
    if (age <= freshSeconds) noteSource(reportLog(log, undefined))
    else if (!log.hasVariable && (await isClosed(log.path))) noteSource(reportLog(log, 'closed'))
    else noteSource(reportLog(log, log.isDelayed ? 'delayed' : undefined))
    if (age <= (now - start) / 1000) live.push(log)
  }
  return live
}

/**
 * Returns a function that tests whether nginx is proven to have neither a log nor its previous file open.
 * Only that distinguishes a stopped log from an idle one.
 */
function prepareOpenFiles(worker: number, probes: Probes): (path: string) => Promise<boolean> {
  const directory: string = `/proc/${worker}/fd`
  const open = new Set<number>()
  let unread: number[] | undefined
  const findInode = async (path: string): Promise<number[]> => {
    const about = await probes.describeFile(path)
    return about.ok && about.value.type === 'file' ? [about.value.inode] : []
  }
  return async path => {
    if (unread === undefined) {
      const names = await probes.listDirectory(directory, maxDescriptors)
      // The logs usually come before the connections.
      unread = names.ok ? names.value.map(Number).sort((one, other) => one - other) : []
    }
    const own = new Set([...(await findInode(path)), ...(await findInode(`${path}.1`))])
    while (unread.length > 0 && open.isDisjointFrom(own))
      for (const inode of await findInode(`${directory}/${unread.shift()}`)) open.add(inode)
    return open.size > 0 && own.size > 0 && open.isDisjointFrom(own)
  }
}

/**
 * Computes the bytes to read of each log in a second pass, from its bytes per second.
 * All of them reach back equally far, but one with failures shows the whole last minute.
 */
function planMore(ends: readonly LogEnd[], now: number): number[] {
  const sum = (all: readonly number[]): number => sumBy(all, each => each)
  const rates: number[] = ends.map(({ cutAt = 0, since, lines }) => {
    const isWithinSecond: boolean = lines[0]?.time === lines.at(-1)?.time
    return cutAt / (isWithinSecond ? 0.05 : Math.max(0.05, (now - since) / 1000))
  })
  const usual: number = Math.min(reach.most, Math.max(reach.least, limits.proxyLog / sum(rates)))
  const wishes: number[] = ends.map(({ lines }, at) => {
    const failed: number = lines.filter(({ status }) => status >= 500).length
    return (rates[at] ?? 0) * (failed > (lines.length * defaultFailureThreshold) / 2 ? reach.most : usual)
  })
  const part: number = Math.min(1, limits.requestLog / sum(wishes))
  return wishes.map(wish => Math.floor(wish * part))
}

/** Reads the last `bytes` of a log, continuing in its previous file. The result is empty if no line has the format of the log. */
async function readEnd(
  log: UsableLog,
  bytes: number,
  probes: Probes,
  { start, now }: Span,
): Promise<LogEnd[]> {
  const lines: AccessLine[] = []
  const reachesStart = (file: FileEnd | undefined): boolean => {
    const text: string = file?.bytes.toString('latin1') ?? ''
    let hasOld: boolean = false
    for (const line of readLines(file?.offset ? text.slice(text.indexOf('\n') + 1) : text, log.lineFormat)) {
      hasOld ||= line.time < start
      if (hasOld && !log.isBuffered) break
      // The clock may have been set back.
      if (line.time >= start && line.time < now + 5_000) lines.push(line)
    }
    return hasOld
  }
  let file: FileEnd | undefined = await readOwnFile(log.path, bytes, probes)
  let isComplete: boolean = reachesStart(file)
  if (!isComplete && file?.offset === 0) {
    file = await readPrevious(log.path, bytes - file.bytes.length, probes, now)
    isComplete = reachesStart(file)
  }
  const oldest: number | undefined = lines.at(-1)?.time
  if (oldest === undefined) return []
  if (isComplete || !file?.offset)
    return [{ log, lines, since: isComplete ? start : oldest, cutAt: undefined }]
  // The read began in the middle of the log, so a part of the oldest second is missing. Count from the next one, if possible.
  const next: number = oldest % 1000 === 0 ? oldest + 1000 : oldest
  // The later seconds must have a twentieth of the lines. After a flood, they may only have test requests.
  const isUsable: boolean = next < now - 200 && Number(lines[Math.floor(lines.length / 20)]?.time) >= next
  return [{ log, lines, since: isUsable ? next : oldest, cutAt: bytes }]
}

async function hasOtherFormat({ path, lineFormat }: UsableLog, probes: Probes): Promise<boolean> {
  const text: string = (await readOwnFile(path, minBytes, probes))?.bytes.toString('latin1') ?? ''
  // The first line and the last one may be incomplete.
  return text.split('\n').length > 3 * lineFormat.height && [...readLines(text, lineFormat)].length === 0
}

async function readOwnFile(path: string, bytes: number, probes: Probes): Promise<FileEnd | undefined> {
  const end = await probes.readFileEnd(path, bytes)
  return end.ok && !end.value.isOpenToAll ? end.value : undefined
}

/** Reads the end of the rotated log, if it is recent. logrotate adds a number to its name, or with `dateext` the day. */
async function readPrevious(
  path: string,
  bytes: number,
  probes: Probes,
  now: number,
): Promise<FileEnd | undefined> {
  const day = new Date(now - new Date(now).getTimezoneOffset() * 60_000)
  for (const ending of ['.1', `-${day.toISOString().slice(0, 10).replaceAll('-', '')}`]) {
    const file: FileEnd | undefined = await readOwnFile(path + ending, bytes, probes)
    if (file !== undefined && file.modified >= now - bucketRangeSeconds * 1000) return file
  }
  return undefined
}
