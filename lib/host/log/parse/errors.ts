/**
 * Matches log lines against the tables of known errors, groups them by kind and subject, and returns those that are still
 * relevant.
 */

import { clean, quoteWord, shorten } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import { inspect } from '#findings/action.ts'
import type { ProblemSubjects } from '#findings/subjects.ts'
import { redactKeepalivedMessage } from '#secrets/keepalived.ts'
import { redactCommandLine } from '#secrets/redact.ts'
import { isHarmlessComplaint, type JudgedConfig, unavailableConfig } from './complaints.ts'
import { configErrors } from './config-errors.ts'
import type { LogErrorKind, LogHintContext } from './error-kind.ts'
import type { LogError, LogLine } from './event.ts'
import { createStatusResolver, type LogAnalysisContext } from './fault-duration.ts'
import { faultErrors } from './fault-errors.ts'
import {
  addLine,
  findMaster,
  isExplained,
  type LogErrorGroup,
  type LogErrorMatch,
  refreshRejections,
  subjectOf,
  toLogError,
} from './group-lines.ts'
import { hmacErrors } from './hmac-errors.ts'
import { kernelErrors } from './kernel-errors.ts'
import { processErrors, readLog } from './process-errors.ts'
import { rejectionErrors } from './rejection-errors.ts'
import { readRoleEvent } from './role-events.ts'
import { aboutInstance } from './subjects.ts'
import { followTransitions } from './transitions.ts'
import { vrrpErrors } from './vrrp-errors.ts'

/** The fallback for a line that has an error priority in the journal, but is in none of the tables. */
const other: LogErrorKind = {
  id: 'other-error',
  state: 'warning',
  patterns: [/^(?<said>.{1,200})/],
  text: what => `keepalived reports an error: ${what}`,
  hint: [inspect('Read the log', readLog)],
  subject: (what = '') => what.replace(/\d+/g, ''),
}

export const logErrorKinds: readonly LogErrorKind[] = [
  ...[...hmacErrors, ...rejectionErrors, ...vrrpErrors].map(kind => ({
    about: aboutInstance,
    ...kind,
  })),
  ...configErrors,
  ...processErrors,
  ...faultErrors,
  ...kernelErrors,
]

/** Returns the instance, interface, tracker or service that a log error concerns. */
export function aboutLogError({ id, subject }: Pick<LogError, 'id' | 'subject'>): ProblemSubjects {
  return subject === undefined ? {} : (logErrorKinds.find(kind => kind.id === id)?.about?.(subject) ?? {})
}

const kindsOf: Readonly<Record<LogLine['source'], readonly LogErrorKind[]>> = {
  keepalived: logErrorKinds.filter(({ source }) => (source ?? 'keepalived') === 'keepalived'),
  systemd: logErrorKinds.filter(({ source }) => source === 'systemd'),
  kernel: logErrorKinds.filter(({ source }) => source === 'kernel'),
  logger: [],
}

/** The distinct `endedBy` patterns. Many kinds share one, so each is tried only once. */
const endings = uniq(logErrorKinds.flatMap(({ endedBy }) => endedBy ?? []))

/** Matches frequent lines that are never a log error. Skipping them saves time. */
const harmless =
  /^(?:Starting (?:Keepalived v|\w{1,20} child process)|Running on Linux |Command line: |Configuration file \S{1,4096}$|NOTICE: setting config option max_auto|Startup complete|VRRP_Script\([^()\s]{1,200}\) succeeded|Sending |TCP connection to|MD5 digest success|HTTP status code success|Remote Web server|Activating |Assigned address|Registering |Misc check for|(?:VRRP_Instance)?\([^()\s]{1,200}\) (?:Entering|Sending|setting|removing|sent|Receive advertisement|received lower priority))/

/** emerg, alert, crit and err of syslog(3). */
const errorPriority = 3
const maxGroups = 200
const maxTexts = 1_000
/** The lines before and after a line that `isConfirmed` examines. */
const lookAhead = 20

/**
 * Returns the errors in a log, critical ones first. A start, stop, reload or failover is not an error.
 * An event, unlike a lasting state, only counts if its line is in `recent`.
 */
export function findLogErrors(
  lines: readonly LogLine[],
  present: LogAnalysisContext = { now: lines.at(-1)?.time ?? 0 },
  recent: ReadonlySet<LogLine> = new Set(lines),
): readonly LogError[] {
  const errorGroups = new Map<string, LogErrorGroup>()
  const find = cacheMatches(present.config)
  for (const [at, line] of lines.entries()) {
    removeEnded(errorGroups, line)
    refreshRejections(errorGroups, line)
    const match = find(line)
    if (match === undefined || (match.kind.lasts === undefined && !recent.has(line))) continue
    if (!isConfirmed(match.kind, lines, at)) continue
    const key = `${match.kind.id} ${subjectOf(match)}`
    const known = errorGroups.get(key)
    if (known !== undefined || errorGroups.size < maxGroups) errorGroups.set(key, addLine(known, match, line))
  }
  const all = [...errorGroups.values()]
  const statusOf = createStatusResolver(lines, present)
  const reported = all.flatMap(group => {
    if (group.count < (group.kind.atLeast ?? 1) || isExplained(group, all)) return []
    const status = statusOf(group)
    if (status === 'over') return []
    // Only one of the two messages about other VIPs contains the sender.
    const sender = group.kind.id === 'other-vips' ? findMaster(lines, group) : undefined
    const logError = toLogError({ ...group, sender: group.sender ?? sender }, findHintContext(group, present))
    return [status === 'unsure' ? { ...logError, unsure: true as const } : logError]
  })
  const rank = ({ state }: LogError) => (state === 'critical' ? 0 : 1)
  return reported.toSorted((one, another) => rank(one) - rank(another))
}

/**
 * Returns the configured values for the hints of a log error.
 * If the line does not name its instance, the interface is only known if all instances use the same one.
 */
function findHintContext(
  { subject }: LogErrorGroup,
  { interfaces, vips, schedulers = [], bindsChecks }: LogAnalysisContext,
): LogHintContext {
  const [instance = ''] = subject.split(' ')
  const [first, ...others] = new Set(interfaces?.values())
  return {
    device: quoteWord(interfaces?.get(instance) ?? (others.length === 0 ? first : undefined) ?? 'any'),
    vip: vips?.get(instance),
    modules: uniq(schedulers).map(each => quoteWord(`ip_vs_${each}`)),
    bindsChecks,
  }
}

/** A log error that is logged again within so many milliseconds has not ended. */
const sameOnsetMs = 60_000

/** Returns an entry for each time that a log error began, even if it is over. */
export function listLogErrorOnsets(lines: readonly LogLine[]): readonly LogError[] {
  const open = new Map<string, LogErrorGroup>()
  const found: LogError[] = []
  const find = cacheMatches(unavailableConfig)
  for (const [at, line] of lines.entries()) {
    removeEnded(open, line)
    const match = find(line)
    // Only the configuration shows whether a script was dropped.
    if (match === undefined || match.kind.id === 'script-dropped' || !isConfirmed(match.kind, lines, at))
      continue
    const key = `${match.kind.id} ${subjectOf(match)}`
    const known = open.get(key)
    const lasts = known !== undefined && (line.time ?? 0) - (known.time ?? 0) <= sameOnsetMs
    const group = addLine(lasts ? known : undefined, match, line)
    if (known === undefined && open.size >= maxGroups) open.clear()
    open.set(key, group)
    const needed = match.kind.atLeast ?? 1
    if (group.count === needed && !(lasts && known.count === needed)) found.push(toLogError(group))
  }
  return found
}

/**
 * Returns a cached `findKind`, because some lines are repeated thousands of times.
 * It ignores harmless complaints about the configuration.
 */
function cacheMatches(config: JudgedConfig | undefined): (line: LogLine) => LogErrorMatch | undefined {
  const found = new Map<string, LogErrorMatch | undefined>()
  return line => {
    const key = `${line.source} ${line.child} ${line.priority} ${line.text}`
    const match = found.has(key) ? found.get(key) : findKind(line)
    if (found.size < maxTexts) found.set(key, match)
    return match?.kind.isComplaint && config && isHarmlessComplaint(line, config) ? undefined : match
  }
}

/** Whether the line is harmless, or a log error that the check reports. */
export function isKnownLine(line: LogLine): boolean {
  return harmless.test(line.text) || findKind(line) !== undefined
}

/** True if the line reports a rejected advert. Since 2.3.3, keepalived logs that only once in each role. */
export function isRejection(line: LogLine): boolean {
  return findKind(line)?.kind.lasts === 'rejected'
}

/**
 * Returns a line of keepalived without quoted text that may be secret, so that it can be saved.
 * The result still parses to the same role, tracker or log error.
 */
export function redactLogLine(line: LogLine): string {
  const match: LogErrorMatch | undefined = findKind(line)
  if (match !== undefined) return match.admitted ?? line.text
  const { text } = line
  const isFixed =
    readRoleEvent(line) ?? followTransitions()(line) ?? [harmless, ...endings].find(each => each.test(text))
  return isFixed ? text : redactKeepalivedMessage(text)
}

/** Finds the kind of error of a line. The groups `said` and `command` may contain secrets; `admitted` is the redacted line. */
function findKind(line: LogLine): LogErrorMatch | undefined {
  if (line.source === 'keepalived' && harmless.test(line.text)) return undefined
  const isError =
    line.source === 'keepalived' && line.priority !== undefined && line.priority <= errorPriority
  for (const kind of isError ? [...kindsOf[line.source], other] : kindsOf[line.source]) {
    if (kind.child !== undefined && kind.child !== (line.child ?? 'vrrp')) continue
    for (const pattern of kind.patterns) {
      const found = pattern.exec(line.text)
      if (found === null) continue
      const { said, command, sender } = found.groups ?? {}
      const raw: string | undefined = said ?? command
      if (raw === undefined) return { kind, groups: found.slice(1).map(tidy), sender }
      const shown: string = said === undefined ? redactCommandLine(raw) : redactKeepalivedMessage(raw)
      const groups = found.slice(1).map(each => tidy(each === raw ? shown : each))
      const whole: string = said === undefined ? line.text : found[0]
      return { kind, groups, sender, admitted: whole.replace(raw, () => shown) }
    }
  }
  return undefined
}

/** Makes a group safe and short enough for the output. */
function tidy(group: string | undefined): string | undefined {
  return group && shorten(clean(group), 160)
}

/**
 * Removes the errors that this line ends (`endedBy`). If the line names a sender but the error does not, the error is only
 * marked as `eased`: it is then over after a shorter silence.
 */
function removeEnded(errorGroups: Map<string, LogErrorGroup>, { source, text }: LogLine): void {
  if (errorGroups.size === 0) return
  for (const ending of endings) {
    const found = ending.exec(text)
    if (found === null) continue
    const ended = tidy(found[1])
    const from = found.groups?.sender
    for (const [key, group] of errorGroups) {
      const { kind, subject, sender } = group
      if (kind.endedBy !== ending || (source !== 'keepalived' && source !== kind.source)) continue
      const isMeant = ended === undefined || subject === ended || subject.startsWith(`${ended} `)
      if (!isMeant) continue
      if (from === undefined || from === sender) errorGroups.delete(key)
      else if (sender === undefined) errorGroups.set(key, { ...group, eased: true })
    }
  }
}

/** True if a line that matches `confirmedBy` follows within two seconds, and no second VRRP process logs at that time. */
function isConfirmed({ confirmedBy }: LogErrorKind, lines: readonly LogLine[], at: number): boolean {
  if (confirmedBy === undefined) return true
  const { time = 0, source, pid } = lines[at] ?? {}
  const near = lines
    .slice(Math.max(0, at - lookAhead), at + 1 + lookAhead)
    .filter(line => line.source === source && Math.abs((line.time ?? time) - time) <= 2000)
  const own = near.slice(near.indexOf(lines[at] as LogLine) + 1)
  const isAlone = !near.some(line => line.child === 'vrrp' && line.pid !== pid)
  return isAlone && own.some(({ text }) => confirmedBy.test(text))
}
