/**
 * Turns the model of a cluster into the result of check_lvs_cluster: its state, text and perfdata. A fault has a `cause`, the
 * same problem on each host (`alike`), and `consequences`. `cluster.failure` says why nothing was checked.
 */

import { type Action, aboutAll, inspect } from '@lvs/host/findings'
import { group, type Metric, state } from '@lvs/plugin'
import { count, fitsFirstLine, formatAction, withVerb } from '@lvs/plugin/text'
import { writeCommandLine } from '#load/options/command-line.ts'
import { type ClusterOptions, isBrief, isService } from '#load/options/options.ts'
import { noteAge } from '#load/options/sharing.ts'
import { type Cluster, withoutBriefFailures } from '#model/cluster.ts'
import type { Fault } from '#model/fault.ts'
import { describeProblem } from '#model/names.ts'
import { aboutOf, type Problem, problemsOf } from '#model/problem.ts'
import type { Finding } from '#rules/findings.ts'
import { maxBodyLines, sanitizeForNotification, writeStep } from './notifications/format.ts'
import { handOver } from './notifications/handover.ts'
import { judgeQuestion } from './notifications/judge.ts'
import { measureCluster } from './rates.ts'
import { usualFreeLength } from './sentences/first-line.ts'
import { describeUntested, listTestedStandbys } from './sentences/local-services.ts'
import { formatMoment, makeTimeline } from './sentences/timeline.ts'
import { type Summary, summarizeCluster } from './summary.ts'

/** The most faults, consequences or events that one list of a result names. */
const maxListed = 20

/**
 * Returns the verdict on a whole cluster, with the advice about its site file.
 * For a generated service (`isService`), failures of real clients only count once they have lasted long enough to notify.
 */
export function judgeCluster(cluster: Cluster, options: ClusterOptions): Finding {
  const finding: Finding = judgeFaults(
    isService(options) ? { ...withoutBriefFailures(cluster), isForNotification: true } : cluster,
    options,
  )
  const allNotes: string[] = [...cluster.notes, ...noteAge(cluster.age, finding.state)]
  // Without -v and JSON, an alarm must fit into the few lines of a notification.
  const isNotification: boolean = finding.state !== 'OK' && isBrief(options)
  const maxNotes: number = isNotification
    ? Math.max(0, maxBodyLines - (finding.explanation?.length ?? 0))
    : allNotes.length
  const notes: string[] =
    options.about === undefined ? allNotes : allNotes.slice(0, maxNotes).map(sanitizeForNotification)
  return notes.length === 0 ? finding : { ...finding, notes }
}

/** The longest first line of a finding with `isWhole`, which may exceed the usual length. The renderer cuts a longer one. */
const maxWholeLength: number = 400

/**
 * Returns the result for `--standby`, for `--about`, or else for all faults, of which the first one gets the first line.
 * Notifications often show only that line, so it contains the fix if there is room.
 */
function judgeFaults(cluster: Cluster, options: ClusterOptions): Finding {
  const { about } = options
  // The second argument simulates each single failure, which Clients and --standby do not report.
  const summary = summarizeCluster(cluster, about !== 'clients' && !options.standby)
  if (options.standby && cluster.failure === undefined) return judgeStandbys(summary)
  const { causes, sentence, remarks, unknowns } = summary
  const [firstFault] = causes
  const metrics = cluster.failure === undefined ? metricsOf(summary, options) : []
  const write = about === undefined ? String : sanitizeForNotification
  const history = options.since === undefined ? [] : listHistory(cluster, options.since, write)
  // --about clients or redundancy: the result of a service that notifies.
  if (about !== undefined) {
    const finding = handOver(judgeQuestion(summary, options), cluster, options)
    return { ...finding, metrics, children: [...finding.children, ...history] }
  }
  // `unknowns` are remarks about the directors whose configuration is unknown.
  const notes = [
    ...remarks.map(remark => state('OK', remark)),
    ...unknowns.map(unknown => state('UNKNOWN', unknown)),
  ]
  if (firstFault === undefined) {
    // The remarks need -v, except during maintenance.
    const [details, shown] = cluster.planned.length > 0 ? [[], notes] : [[...remarks, ...unknowns], []]
    return state('OK', `${cluster.name}: ${sentence}`, {
      explanation: summary.basis,
      metrics,
      details,
      children: [...shown, ...history],
    })
  }
  const more = causes.length > 1 ? ` (and ${count(causes.length - 1, 'more fault')})` : ''
  const { line, rest } = summary.explain(firstFault).write(more)
  const [withStep] = listActions(firstFault, summary).map(action =>
    fitsFirstLine(action) ? `${line}. ${formatAction(action)}` : line,
  )
  const main = reportCause(firstFault, summary)
  const others = causes
    .slice(1, maxListed)
    .map((cause, at) => reportCause(cause, summary, `fault ${at + 2}: `))
  // With --regenerate, no other generated service shows the fix, and the e-mail of Nagios has only the first line.
  // So that line keeps the step, even beyond the usual length.
  const isWhole: boolean =
    options.regenerate !== undefined && withStep !== undefined && withStep.length <= maxWholeLength
  return {
    ...main,
    state: summary.state,
    text: withStep !== undefined && (isWhole || withStep.length <= usualFreeLength) ? withStep : line,
    ...(isWhole && { isWhole }),
    explanation: [...rest, ...summary.basis],
    metrics,
    children: [...others, ...main.children, ...notes, ...history],
  }
}

function reportCause(fault: Fault, summary: Summary, prefix: string = ''): Finding {
  const { cause, alike, state: level, clients, consequences } = fault
  const { sentence, lines } = summary.explain(fault)
  const listed = consequences
    .slice(0, maxListed)
    .map(consequence => reportProblem(consequence, describeProblem(consequence, summary.cluster)))
  const rest = consequences.length - listed.length
  const more =
    rest === 0 ? [] : [state('OK', `lvs-checks status -v lists ${count(rest, 'more consequence')}`)]
  return {
    ...reportProblem(cause, prefix + sentence),
    state: level,
    about: aboutAll(alike.map(aboutOf)),
    clients,
    explanation: lines,
    actions: listActions(fault, summary),
    children: [...listed, ...more],
  }
}

/** Returns the next steps of a fault. Commands with a pipe are rewritten, because a pipe would begin the perfdata. */
function listActions(fault: Fault, { cluster: { naming }, explain }: Summary): Action[] {
  return explain(fault).steps.map(({ action }) =>
    action.command?.includes('|') ? inspect(writeStep(action, writeCommandLine('status', naming))) : action,
  )
}

function reportProblem(problem: Problem, text: string): Finding {
  const { rule, clients, values } = problem
  return { ...state(problem.state, text), rule, about: aboutOf(problem), clients, values, actions: [] }
}

function listHistory(cluster: Cluster, seconds: number, write: (line: string) => string): Finding[] {
  const { moments, remarks } = makeTimeline(cluster, seconds)
  const lines = [...moments.slice(-maxListed).map(moment => formatMoment(moment, cluster.ended)), ...remarks]
  return [state('OK', 'what has happened', { children: lines.map(line => state('OK', write(line))) })]
}

/** Returns the perfdata. `alarms` counts the single checks that are not OK. Redundancy and --configuration show no traffic. */
function metricsOf({ cluster, causes, alarms }: Summary, { about }: ClusterOptions): Metric[] {
  const hasTraffic: boolean = about !== 'redundancy' && !cluster.isOnlyConfiguration
  return [
    { label: 'faults', value: causes.length, unit: '', min: 0 },
    { label: 'alarms', value: alarms, unit: '', min: 0, max: cluster.results.length },
    ...(hasTraffic ? listTrafficMetrics(cluster) : []),
  ]
}

function listTrafficMetrics(cluster: Cluster): Metric[] {
  const { requests, connections } = measureCluster(cluster)
  const { perSecond, failedShare, ms } = requests ?? {}
  return [
    { label: 'request_rate', value: perSecond, unit: '', min: 0 },
    { label: 'failed_requests', value: failedShare && 100 * failedShare, unit: '%', min: 0, max: 100 },
    { label: 'request_time', value: ms && ms / 1000, unit: 's', min: 0 },
    { label: 'connection_rate', value: connections?.perSecond, unit: '', min: 0 },
  ]
}

/** Returns the verdict for `--standby`. All other faults have monitoring services of their own. */
function judgeStandbys({ cluster, causes }: Summary): Finding {
  const problems = causes
    .flatMap(problemsOf)
    .filter(({ values }) => values.role === 'standby')
    .map(
      (problem): Finding => ({
        ...reportProblem(problem, describeProblem(problem, cluster)),
        actions: problem.actions,
      }),
    )
  const tested = listTestedStandbys(cluster)
  const text =
    tested.length === 0 ? 'no standby was tested' : `${withVerb(tested, 'answers', 'answer')} like the VIP`
  const notes = describeUntested(cluster).map(({ text }) => state('OK', text))
  return problems.length === 0 ? state('OK', text, { children: notes }) : group('the standbys', problems)
}
