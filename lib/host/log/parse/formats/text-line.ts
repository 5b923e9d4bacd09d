import type { LogClock } from '../clock.ts'
import { type LogEntry, readPid, readPriority, readTag } from './entry.ts'
import { readStamp, type TimestampedLine, withoutConsoleStamp } from './stamp.ts'

/**
 * Matches the syslog tag of a line: `Keepalived_vrrp[31]: …`.
 * Before it may be the time of `logread -t`, a host, and the facility and priority of BusyBox.
 * The message of an instance may begin with `(VI_1): `, which is not a tag.
 */
const tagged =
  /^(?:\[[\d.]{1,20}\] )?(?:(?<host>\S{0,254}[^\s:]) )??(?:[<[]?\w{1,10}\.(?<level>emerg|alert|crit|err|warn|notice|info|debug)\w{0,3}[>\]]? )?(?<tag>[\w./@][\w./@:-]{0,200}?|\([\w-]{1,30}\)(?=\[))(?:\[(?<pid>\d{1,10})\])?:(?: |$|(?<=\]:))/
/**
 * Matches the header of RFC 5424: host, program, process id, message id, and structured data.
 * A value in quotes may contain brackets.
 */
const tagged5424 =
  /^(?<host>\S{1,255}) (?<tag>\S{1,80}) (?<pid>\S{1,128}) \S{1,32} (?:-|(?:\[(?:[^\]"]|"(?:[^"\\]|\\.)*")*\])+)(?: |$)/
/** The stream of a container, as Kubernetes and podman log it. */
const cri = /^std(?:out|err) [FP](?: |$)/
/** `docker compose logs` and `kubectl logs --prefix` begin with the name of the container. */
const containerName = /^(?:[\w.-]{1,100} {1,40}\| |\[pod\/\S{1,300}\] )/

/**
 * Matches a syslog line in the usual format.
 * Most lines are from other programs, and two tests are much faster than parsing them.
 */
const usualLine =
  /^(?:[A-Z][a-z]{2} [ \d]\d |\d{4}-\d\d-\d\dT)\d\d:\d\d:\d\d\S{0,16} [\w.-]{1,255} (?:\w{1,10}\.\w{1,8} )?[\w./-]{1,80}\[\d{1,10}\]: /
const mayMatter = /eepalived|kernel|\d\d \d{4}: | STATE|rate-limiting|message repeated/

/** Returns only the time of a usual line of another program. Returns undefined if the line may matter. */
export function skimLine(row: string, clock: LogClock): LogEntry | undefined {
  if (!usualLine.test(row) || mayMatter.test(row)) return undefined
  return { time: () => readStamp(row, clock)?.time(), tag: 'other', text: '' }
}

/** Parses a line of syslog, of journalctl, of a container, or of keepalived's own log. Returns undefined if it has no time. */
export function readTextLine(row: string, clock: LogClock): LogEntry | undefined {
  const stamped = readStamp(row.replace(containerName, ''), clock)
  if (stamped === undefined) return undefined
  const stream = cri.exec(stamped.rest)
  if (stream !== null) return readOutput(stamped.rest.slice(stream[0].length), stamped.time, clock)
  return readRest(stamped, readPriorityValue(row))
}

/**
 * Parses a line that a container has printed.
 * It uses the time of the runtime, because the container may have another time zone.
 */
export function readOutput(text: string, time: LogEntry['time'], clock: LogClock): LogEntry {
  const entry = readRest(readStamp(text, clock) ?? { time, style: 'syslog', rest: text })
  // A script may print any word with a colon.
  const isKnown =
    entry.isConsole === true || entry.pid !== undefined || readTag(entry.tag ?? '') !== undefined
  return isKnown ? { ...entry, time } : { time, text }
}

function readRest({ time, style, rest }: TimestampedLine, priority?: number): LogEntry {
  if (style === 'console') return { time, text: rest, isConsole: true }
  const found = (style === 'syslog' ? tagged : tagged5424).exec(rest)
  const { level, host, tag, pid } = found?.groups ?? {}
  const message = rest.slice(found?.[0].length ?? 0)
  return withMessage(
    { time, host, tag, pid: readPid(pid), priority: readPriority(level) ?? priority },
    message,
  )
}

/**
 * Adds the message to an entry, without leading blanks and keepalived's console time. rsyslog keeps the blank after the tag
 * in the message. trimStart() also removes the BOM of RFC 5424.
 */
export function withMessage(head: Omit<LogEntry, 'text'>, message: string): LogEntry {
  const whole = message.trimStart()
  const text = withoutConsoleStamp(whole)
  const { time, host, tag, pid, priority } = head
  // The runtime of a container gives everything on stderr the priority err.
  return text === whole
    ? { time, host, tag, pid, priority, text }
    : { time, host, tag, pid, text, isConsole: true }
}

/** Returns the priority from a prefix such as `<30>`, which contains the facility too. */
function readPriorityValue(row: string): number | undefined {
  const value = /^(?:\d{1,5} )?<(\d{1,3})>/.exec(row)?.[1]
  return value === undefined ? undefined : Number(value) % 8
}
