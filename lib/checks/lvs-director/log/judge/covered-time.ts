/** Judges which part of --since the log covers, and reports what is missing from it. */

import { describeAge, limits } from '@lvs/host/data'
import { daemon, fix, inspect, orElse } from '@lvs/host/findings'
import type { LogGap } from '@lvs/host/log'
import { state } from '@lvs/plugin'
import { formatCount, formatSize } from '@lvs/plugin/text'
import type { Finding } from '#findings.ts'
import type { DirectorView } from '../../director-view.ts'
import { directorDefaults } from '../../options.ts'
import type { LogFacts } from '../facts.ts'
import { report } from '../rules.ts'

/** Formats the time of --since, or less if the check has not read so far back. */
export function describeWindow({ options, facts }: DirectorView, { cutAt }: LogFacts): string {
  return describeAge(
    Math.min(options.since ?? directorDefaults.since, (facts.now - (cutAt?.keepalived ?? 0)) / 1000),
  )
}

/** Formats the part of --since that the log covers. A sentence that reports nothing bad must not claim more. */
export function describeCovered(view: DirectorView, log: LogFacts): string {
  const begins = Math.max(log.cutAt?.keepalived ?? 0, log.completeSince ?? 0)
  return describeWindow(view, { ...log, cutAt: { keepalived: begins } })
}

function beginOfWindow({ options, facts }: DirectorView): number {
  return facts.now - (options.since ?? directorDefaults.since) * 1000
}

function describeLimit({ isFile }: LogFacts): string {
  const { journalLines, journalCalls, logFiles } = limits
  return isFile
    ? `It reads at most ${formatSize(logFiles)}`
    : `It reads at most ${formatCount(journalLines * journalCalls)} lines, or ${formatCount(journalLines)} with sudo`
}

/** The milliseconds that keepalived may need to log its first line. */
const firstLineMs = 5_000

/** Reports the times that the log does not cover. Only a log that is too long to read for all of --since is a problem. */
export function judgeReach(view: DirectorView, log: LogFacts): Finding[] {
  const { now } = view.facts
  const { options, started = now } = view
  const { gap, completeSince = 0 } = log
  // The times before which the lines of keepalived and of the kernel were too many to read. 0 if all were read.
  const { keepalived = 0, kernel = 0 } = log.cutAt ?? {}
  const seconds = options.since ?? directorDefaults.since
  const needed = beginOfWindow(view)
  const ago = (time: number) => `${describeAge((now - time) / 1000)} ago`
  const onlySince = (time: number) => `the check has read only the last ${describeAge((now - time) / 1000)}`
  const found: Finding[] = []
  if (keepalived > needed) {
    const text = `too many lines in ${log.from}: ${onlySince(keepalived)}, expected ${describeAge(seconds)}. ${describeLimit(log)}`
    const action = log.isFile
      ? fix('Let syslog write the lines of keepalived to /var/log/keepalived.log')
      : inspect('Find out what fills it', daemon.log('-n 100'))
    const values = { log: log.from, seconds: Math.round((now - keepalived) / 1000) }
    const actions = [action, orElse(fix('Use a shorter --since'))]
    found.push(report('log-unreadable', text, { values, actions }))
  } else if (keepalived > started && !log.hasStart)
    found.push(state('OK', `${onlySince(keepalived)} of ${log.from}, not the start of keepalived`))
  else if (gap === undefined && completeSince > Math.max(needed, started + firstLineMs))
    found.push(state('OK', `not checked: the time before ${log.from} begins, ${ago(completeSince)}`))
  if (gap !== undefined && findRecentGap(view, log) === undefined)
    found.push(state('OK', `not checked: the log until ${ago(gap.until)}: ${gap.text}`))
  // Anybody in the network can fill the kernel log through a firewall rule. That is not worth an alarm.
  if (kernel > needed)
    found.push(state('OK', `too many lines of the kernel: ${onlySince(kernel)}. ${describeLimit(log)}`))
  const forgery = `the check cannot tell who wrote a line of ${log.from}: any local user can add one through syslog`
  if (log.isFile) found.push(state('OK', forgery))
  return found
}

/** Returns the unparsed lines of the log if they matter. Older ones are only worth a remark, unless no clear line follows them. */
function findRecentGap(view: DirectorView, { gap }: LogFacts): LogGap | undefined {
  return gap !== undefined && (gap.isLast === true || gap.until > beginOfWindow(view)) ? gap : undefined
}

/**
 * Adds a finding to `found` if nobody writes the log any more (`silence`), or if recent lines are unreadable (`gap`).
 * It then drops the plain OK findings, because a sentence such as `0 errors` would claim too much.
 */
export function allowForMissingLines(
  view: DirectorView,
  log: LogFacts,
  found: readonly Finding[],
): readonly Finding[] {
  const { silence } = log
  const gap = findRecentGap(view, log)
  const others = found.filter(finding => finding.state !== 'OK' || finding.advice === true)
  // The lines that seem to be missing may be among the unclear ones.
  if (gap !== undefined && (silence === undefined || silence.cause === 'no messages')) {
    const actions = [...(gap.hint ?? []), fix('To ignore the log, use --no-log')]
    const values = { log: log.from, failure: 'malformed' }
    const text = `a part of the log was not checked: ${gap.text}`
    return [...others, report('log-unreadable', text, { values, actions })]
  }
  if (silence === undefined) return found
  const text = `new messages of keepalived do not reach the log: ${silence.text}`
  const values = { cause: silence.cause }
  return [...others, report('log-silent', text, { values, actions: silence.hint })]
}
