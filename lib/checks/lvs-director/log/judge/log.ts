import { describeAge } from '@lvs/host/data'
import { daemon, fix, inspect, joinAbout } from '@lvs/host/findings'
import { aboutLogError, type LogError, type UnreadLogPart } from '@lvs/host/log'
import { judgeMetric, type Metric, state, worst } from '@lvs/plugin'
import { count, formatPhrase, say } from '@lvs/plugin/text'
import { sumBy } from 'es-toolkit/math'
import { joinAlike, type ProblemFacts } from '#core/finding.ts'
import type { Finding } from '#findings.ts'
import { mayBeSetUp } from '#shared/takeover/judge.ts'
import { aboutInstances, type DirectorView } from '../../director-view.ts'
import { limitsOf } from '../../options.ts'
import type { DirectorRule } from '../../rules.ts'
import type { LogFacts } from '../facts.ts'
import { type logRules, report } from '../rules.ts'
import { allowForMissingLines, describeCovered, describeWindow, judgeReach } from './covered-time.ts'
import { judgeFlapping } from './flapping-roles.ts'
import { judgePriorities } from './priorities.ts'

/**
 * Judges the errors and changes of role in the log.
 * @param reported problems that the check has found already: the log does not repeat them
 */
export function judgeLog(view: DirectorView, reported: readonly Finding[]): Finding[] {
  const { facts } = view
  if (facts.log === undefined) return []
  if (!facts.log.ok) return [reportUnread({ what: 'the log', ...facts.log })]
  const log = facts.log.value
  const rules = new Set(reported.map(({ rule }) => rule))
  const down = new Set(view.instances.flatMap(({ downInterfaces }) => downInterfaces))
  const priorities = judgePriorities(view)
  const linkFindings = [...priorities, ...reported.filter(({ rule }) => rule === 'bond-link-lost')]
  const isReported = ({ id, state: deserved, subject, logged = [] }: LogError) =>
    (skipsOnPurpose(view) && logged.some(said => said.includes(skippedFile))) ||
    // A process that dies again and again is worse than its last restart.
    (id === 'child-died' && deserved !== 'critical' && rules.has('child-respawning')) ||
    (id === 'ipvs-missing' && rules.has('ip-vs-missing')) ||
    (rules.has('started-twice') && causedBySecond.includes(id)) ||
    // Its health checks fail for want of a route or of a port.
    (id === 'no-sockets' && (rules.has('real-server-unroutable') || rules.has('few-local-ports'))) ||
    // The kernel removes the addresses of an interface that goes down or loses IPv6.
    (addressRemovalIds.includes(id) && lossOfAddresses.some(rule => rules.has(rule))) ||
    (id === 'link-down' && linkFindings.some(({ about }) => about?.interfaces?.includes(subject ?? ''))) ||
    (id === 'link-down' && rules.has('interface-down') && down.has(subject ?? ''))
  const found = [
    ...judgeLasting(view, log, isReported),
    ...judgeLogErrors(view, log, isReported),
    ...judgeAdvice(view, log),
    ...priorities,
    judgeFlapping(view, log),
    ...judgeRepeated(view, log),
  ]
  return [
    ...allowForMissingLines(view, log, joinInstances(found)),
    ...log.unread.map(reportUnread),
    ...judgeOtherLog(view, log),
    ...judgeReach(view, log),
  ]
}

/** The message with which keepalived skips an included file. */
const skippedFile: string = 'is not a regular non-executable file'

/**
 * True if keepalived's complaint about an include of /dev/null is harmless.
 * If it leaves a standby without virtual servers, a notify script may change the link: `judgeTable` reports that.
 */
function skipsOnPurpose(view: DirectorView): boolean {
  const { includesNull, virtualServers = 0 } = view.expected ?? {}
  return includesNull === true && (virtualServers > 0 || mayBeSetUp(view.facts.takeover?.table))
}

/** Merges the same log error of several instances. One cause, such as lost adverts, affects all instances in the same way. */
function joinInstances(findings: readonly Finding[]): Finding[] {
  const keyOf = ({ rule, variant, about, values = {} }: Finding) => {
    if (rule !== 'log-errors' || about?.instances === undefined) return undefined
    // Priorities and times differ for each instance. But keepalived logs auth_type as a number too.
    const logged = String(values.logged ?? '')
    const words = variant === 'authentication-differs' ? logged : logged.replace(/\S*\d\S*/g, '')
    return JSON.stringify([variant, words, values.lasts])
  }
  return joinAlike(findings, keyOf, number => `the same for ${count(number, 'more instance')}`)
}

/** Reports --loaded-within with --no-log. Only the log shows each reload, unless a container copies the file at its start. */
export function judgeLoadedWithin({ options, facts }: DirectorView): Finding[] {
  if (options['loaded-within'] === undefined || !options['no-log'] || facts.manager?.isCopied) return []
  return [report('log-unreadable', '--loaded-within needs the log: remove it, or remove --no-log')]
}

function reportUnread({ what, kind, text, hint }: UnreadLogPart): Finding {
  const actions = [
    ...(hint ?? [fix('For another log, use --log FILE')]),
    fix('To ignore the log, use --no-log'),
  ]
  const values = { log: what, failure: kind }
  return report('log-unreadable', `${what} was not checked: ${text}`, { values, actions })
}

/** The hint to reload keepalived, which then forgets what it has logged and logs it again. */
const reloadToConfirm = [fix('To find out whether it lasts, make keepalived log it again', daemon.reload)]

const addressRemovalIds = ['vip-removed', 'netlink-error']
const lossOfAddresses: readonly DirectorRule[] = ['interface-down', 'interface-without-ipv6']

/** The log errors that a second keepalived causes. It adds the same virtual servers again, and removes those of the first one. */
const causedBySecond = ['already-running', 'already-there', 'ipvs-refused', 'ipvs-error']

const listErrors = ({ troubles }: LogFacts) => troubles.filter(({ state }) => state !== 'advice')

/** Returns the metric for the number of errors. Its thresholds decide whether they matter; each log error has its own state. */
export function errorsMetric({ log, options }: DirectorView): Metric[] {
  if (log === undefined) return []
  const value = sumBy(listErrors(log), error => error.count)
  return [{ label: 'log_errors', value, unit: '', ...limitsOf('errors', options), min: 0 }]
}

/** The log errors that other rules report. */
const reportedElsewhere = ['script-failed', 'other-vips', 'fault-cause', 'tracking-lost', 'link-deleted']

/**
 * Judges the faults that have not ended. Neither --since nor the thresholds concern them.
 * keepalived would not log the end of an `unsure` fault, such as rejected adverts. So the probe of their sender (`senders`)
 * decides: the fault is certain if the sender has the VIPs too, and over if it has none and no adverts are seen.
 */
function judgeLasting(
  view: DirectorView,
  { lasting = [] }: LogFacts,
  isReported: (logError: LogError) => boolean,
): Finding[] {
  const { now, senders = [] } = view.facts
  return lasting.flatMap(logError => {
    const { id, subject, sender, since = now, unsure } = logError
    if (reportedElsewhere.includes(id) || isReported(logError)) return []
    const seconds = (now - since) / 1000
    const age = describeAge(seconds)
    const isSame = (name: string) => name === subject?.split(' ')[0]
    const found = senders.find(({ instance, address }) => isSame(instance) && address === sender)
    // An instance that rejects the adverts of another cluster often loses those of its own.
    const hasProblem = lasting.some(other => other.id === 'two-masters' && isSame(other.subject ?? ''))
    const isSure = unsure !== true || found?.hasVips === true || hasProblem
    const values = { seconds: Math.round(seconds), lasts: isSure ? 'yes' : 'maybe' }
    if (isSure) return reportLogError(view, logError, `for ${age}`, { state: stateOf(logError), values })
    // A sender without the VIPs was repaired, or belongs to another cluster. Only adverts that still arrive keep the fault open.
    if (found?.hasVips === false && found.sends !== true) return []
    const when = `logged ${age} ago, it may be over`
    return reportLogError(view, logError, when, { state: 'WARNING', values, actions: reloadToConfirm })
  })
}

function judgeLogErrors(
  view: DirectorView,
  log: LogFacts,
  isReported: (logError: LogError) => boolean,
): Finding[] {
  const { facts, options } = view
  const window = describeWindow(view, log)
  const [metric] = errorsMetric(view)
  // The number of all errors decides whether any is reported. Within the thresholds, they are only details of an OK.
  const verdict = metric === undefined ? 'OK' : judgeMetric(metric)
  const details = [`the check has read ${count(log.lines, 'line')} of ${log.from}`]
  if (verdict === 'OK') {
    const noun = (log.lasting ?? []).length > 0 ? 'other error' : 'error'
    const text = `${count(metric?.value ?? 0, noun)} in ${log.from} within ${describeCovered(view, log)}`
    return [
      state('OK', text, { details: [...details, ...listErrors(log).map(({ text }) => formatPhrase(text))] }),
    ]
  }
  return listErrors(log)
    .filter(logError => !isReported(logError))
    .map(logError => {
      // --errors-critical applies to all of them. Without it, a log error may be CRITICAL by itself.
      const deserved =
        options['errors-critical'] === undefined ? worst([stateOf(logError), verdict]) : verdict
      const { count: times, time } = logError
      const values = { times, seconds: time && Math.round((facts.now - time) / 1000) }
      const when = describeTimes(logError, facts.now, window)
      return reportLogError(view, logError, when, { state: deserved, values, details })
    })
}

/** Reports the log errors that are only advice. The thresholds do not concern them. */
function judgeAdvice(view: DirectorView, log: LogFacts): Finding[] {
  return log.troubles
    .filter(({ state }) => state === 'advice')
    .map(logError => {
      const when = describeTimes(logError, view.facts.now, describeWindow(view, log))
      return reportLogError(view, logError, when, { state: 'advice', values: { times: logError.count } })
    })
}

function judgeRepeated(view: DirectorView, log: LogFacts): Finding[] {
  const actions = log.isFile
    ? [fix(`Read it in ${log.from}`)]
    : [inspect('Read the log', daemon.log('-n 100'))]
  return (log.repeated ?? []).map(({ text, count: times, time }) => {
    const when = describeTimes({ count: times, time }, view.facts.now, describeWindow(view, log))
    const sentence = `keepalived repeats a message that the check does not know: ${text} (${when})`
    return report('log-repeats', sentence, { values: { logged: text, times }, actions })
  })
}

const stateOf = ({ state }: LogError) => (state === 'critical' ? 'CRITICAL' : 'WARNING')

/**
 * Converts a log error to a finding.
 * @param when the words in parentheses
 */
function reportLogError(
  view: DirectorView,
  logError: LogError,
  when: string,
  facts: ProblemFacts<(typeof logRules)['log-errors']>,
): Finding {
  const { id, text, subject, sender, logged } = logError
  const named = aboutLogError(logError)
  const instances = view.instances.filter(({ expected }) => named.instances?.includes(expected.name))
  // The lines that name an instance are about its adverts, and so about all its VIPs.
  const about = joinAbout([named, aboutInstances(instances)])
  const isNamed = Object.keys(named).length > 0
  return report('log-errors', say`${text} (${when})`, {
    variant: id,
    // The log shows the error, but not whether clients fail now.
    clients: logError.state === 'critical' || id === 'no-destination' ? 'unknown' : undefined,
    about,
    actions: logError.hint,
    ...facts,
    values: { subject: isNamed ? undefined : subject, sender, logged: logged?.join(', '), ...facts.values },
  })
}

/** `logged 4 times within 15 min, last 60 s ago`, `logged 60 s ago`, or `logged` if the lines have no time. */
function describeTimes(
  { count: times, time }: Pick<LogError, 'count' | 'time'>,
  now: number,
  window: string,
): string {
  const ago = time === undefined ? '' : ` ${describeAge((now - time) / 1000)} ago`
  if (times === 1) return `logged${ago}`
  return `logged ${times} times within ${window}${ago === '' ? '' : `, last${ago}`}`
}

/** Reports that keepalived writes to another log, if this one goes back to its start but has none of its lines. */
function judgeOtherLog({ started, keepalived }: DirectorView, log: LogFacts): Finding[] {
  if (log.knowsKeepalived || keepalived === undefined || started === undefined) return []
  if (log.completeSince === undefined || log.completeSince > started) return []
  const text = `${log.from} contains no lines from keepalived`
  // journald may have had a filter when keepalived started.
  const logAgain = fix('Make keepalived log again, or use --log FILE for another log', daemon.reload)
  return [reportUnread({ what: 'the log of keepalived', text, hint: log.isFile ? undefined : [logAgain] })]
}
