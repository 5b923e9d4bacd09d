/** Tells a log that is quiet from one that no longer gets keepalived's messages. */

import { dirname } from 'node:path'
import type { Deadline } from '@lvs/plugin'
import { quoteWord } from '@lvs/plugin/text'
import type { DiskSpace } from '#files/disk-space.ts'
import { readTextOrEmpty } from '#files/text-file.ts'
import { type Action, daemon, fix, inspect } from '#findings/action.ts'
import type { Keepalived } from '#keepalived/probe/process.ts'
import type { Probes } from '#probes/probes.ts'
import { readServiceState } from '#system/probe/systemd.ts'
import type { LoggingFailure, LogLine, LogReadResult } from '../parse/event.ts'

type NeededProbes = Pick<Probes, 'command' | 'describeFile' | 'describeSpace' | 'hasReader' | 'readFile'>

const syslogSocket = '/dev/log'

/**
 * Returns why new messages of keepalived do not reach the log.
 * A healthy keepalived logs nothing for days, so the age of the last line means nothing. These signs are certain: the disk
 * cannot be written, nobody reads what keepalived sends, or the log has messages of an earlier keepalived, but not of this
 * one. `started` is the start of keepalived, in milliseconds since the epoch.
 */
export async function findLoggingFailure(
  log: LogReadResult,
  running: Keepalived | undefined,
  started: number | undefined,
  probes: NeededProbes,
  deadline: Deadline,
): Promise<LoggingFailure | undefined> {
  // A container has its own /dev/log and its own process ids.
  if (running?.contained === true) return undefined
  return (
    log.filter ??
    (await explainDisk(log, probes)) ??
    (isWrittenDirectly(log, running) ? undefined : await findDeadDaemon(log, probes, deadline)) ??
    findMissingStart(log, running, started, deadline.today()) ??
    findOwnLog(log, running)
  )
}

/**
 * True if keepalived writes the log itself, so that it needs no syslog daemon.
 * Lines of the console name neither a host nor a process.
 */
export function isWrittenDirectly(
  { file, lines, pids = [] }: LogReadResult,
  running: Keepalived | undefined,
): boolean {
  if (running?.arguments.ownLog === true) return true
  const isOfSyslog = pids.length > 0 || lines.some(({ host }) => host !== undefined)
  return running?.arguments.logsToConsole === true && file !== undefined && !isOfSyslog
}

async function findDeadDaemon(
  { file }: LogReadResult,
  probes: NeededProbes,
  deadline: Deadline,
): Promise<LoggingFailure | undefined> {
  const hint = [
    file === undefined
      ? fix('Start journald', 'systemctl restart systemd-journald')
      : fix('Start the syslog daemon', 'systemctl restart rsyslog'),
  ]
  if (await isUnread(probes, deadline))
    return { cause: 'no syslog', text: `no program reads ${syslogSocket}`, hint }
  // With systemd, journald reads the socket, and passes the messages to the syslog daemon, which writes the files.
  if (file === undefined || deadline.today() - file.modified < startTime) return undefined
  const daemon = await readServiceState('syslog.service', probes, deadline)
  if (!daemon.ok || !['failed', 'inactive'].includes(daemon.value)) return undefined
  return { cause: 'no syslog', text: `the syslog daemon, which writes ${file.path}, is not running`, hint }
}

/**
 * True if no program reads /dev/log. rsyslogd removes that socket when it ends.
 * A missing socket only counts if /dev/kmsg exists. A container in which the check runs may have neither.
 */
async function isUnread(probes: NeededProbes, deadline: Deadline): Promise<boolean> {
  const isRead = await probes.hasReader(syslogSocket, deadline)
  if (isRead.ok) return !isRead.value
  return isRead.kind === 'missing' && (await probes.describeFile('/dev/kmsg')).ok
}

/** Milliseconds in which a daemon has been started, and its first messages have been written. */
const startTime = 60_000

/**
 * Reports a log that has no message of the running keepalived, which logs a lot when it starts.
 * Process ids are safer than times, because the clock may have been set since.
 */
function findMissingStart(
  { from, file, lines, pids, completeSince, knowsKeepalived }: LogReadResult,
  running: Keepalived | undefined,
  started: number | undefined,
  now: number,
): LoggingFailure | undefined {
  if (running === undefined || started === undefined || now - started < startTime) return undefined
  if (!knowsKeepalived || pids === undefined || (completeSince ?? now) > started) return undefined
  const own = [running.parent, ...running.children].map(({ pid }) => pid)
  if (own.some(pid => pids.includes(pid))) return undefined
  // The console of keepalived and some templates of syslog have no process ids.
  const isNew = ({ source, pid, time = 0 }: LogLine) =>
    source === 'keepalived' && pid === undefined && time >= started - 5_000
  if (lines.some(isNew)) return undefined
  return {
    cause: 'no messages',
    text: `${from} contains messages of an earlier keepalived, but none of the running one`,
    hint: [
      file === undefined ? logAgain : inspect('Check the syslog daemon', 'systemctl status rsyslog'),
      fix('For another log, use --log FILE'),
    ],
  }
}

/** The hint to reload keepalived. journald may have been stopped, or have had a filter, when keepalived started. */
const logAgain: Action = fix('Make keepalived log again', daemon.reload)

/**
 * Reports a keepalived that was started with --no-syslog or --log-file.
 * Without this, the journal would look as if it had only dropped the old lines.
 */
function findOwnLog(
  { file, knowsKeepalived }: LogReadResult,
  running: Keepalived | undefined,
): LoggingFailure | undefined {
  const { ownLog, logsToConsole } = running?.arguments ?? {}
  if (file !== undefined || knowsKeepalived || !ownLog || logsToConsole) return undefined
  return {
    cause: 'no messages',
    text: 'keepalived was started with --no-syslog or --log-file',
    hint: [fix('Name its log with --log FILE, or start keepalived without these options')],
  }
}

type DiskProbes = Pick<Probes, 'describeFile' | 'describeSpace' | 'readFile'>

/**
 * Returns why nothing can be added to a log file: its file system is read-only or full. The journal needs no such test: if
 * journald cannot write to /var/log/journal, it continues in /run, and journalctl shows both.
 */
async function explainDisk({ file }: LogReadResult, probes: DiskProbes): Promise<LoggingFailure | undefined> {
  if (file === undefined) return undefined
  const directory = dirname(file.path)
  if (await isReadOnly(directory, probes)) {
    return {
      cause: 'read-only',
      text: `the file system of ${directory} is read-only, perhaps after a disk error`,
      hint: [inspect('Find the error', 'dmesg -T'), fix('Then repair the file system, and mount it again')],
    }
  }
  const [space, about] = await Promise.all([probes.describeSpace(directory), probes.describeFile(file.path)])
  if (!space.ok || !isFullFor(space.value, about.ok && about.value.owner !== 0)) return undefined
  return {
    cause: 'full',
    text: `the file system of ${directory} is full`,
    hint: [inspect('Find out what fills it', `df -h ${quoteWord(directory)}; du -xh --threshold=100M /var`)],
  }
}

/**
 * True if the syslog daemon has no space left.
 * Only root can use the last blocks, but ext4 keeps up to 2 % and 4096 blocks even from root (ext4_calculate_resv_clusters).
 * `isUser` is true if the daemon does not run as root, as on Ubuntu: its files have another owner.
 */
function isFullFor({ total, free, available }: DiskSpace, isUser: boolean): boolean {
  return total > 0 && available === 0 && (isUser || free <= Math.min(total / 50, 4096 * 4096))
}

/**
 * True if the file system of a directory has `ro`, or `emergency_ro` in new kernels, among its own options.
 * The options of the mount do not count: systemd often hides from an agent that it could write (ProtectSystem).
 */
async function isReadOnly(directory: string, probes: DiskProbes): Promise<boolean> {
  const mounts = await readTextOrEmpty('/proc/self/mountinfo', 16 * 1024 * 1024, probes)

  const found = mounts.split('\n').flatMap(line => {
    const [place = '', device = ''] = line.split(' - ')
    const point = place.split(' ')[4] ?? ''
    const isAbove = point === '/' || directory === point || directory.startsWith(`${point}/`)
    return point !== '' && isAbove ? [{ point, options: device.split(' ')[2]?.split(',') ?? [] }] : []
  })
  // Of several mounts at one place, the last one counts.
  const nearest = found.toReversed().toSorted((one, other) => other.point.length - one.point.length)[0]
  return nearest?.options.some(option => option === 'ro' || option === 'emergency_ro') === true
}
