/**
 * Writes the results of the monitoring services that notify: Clients and Redundancy (`--about`). Each has a main service, which
 * also writes the results of its numbered services. These notify about further problems while the main one is in alarm.
 * `previous` has the last results from the monitoring system, and `memory` is the state that one run passes to the next.
 * An alarm has a key, and "levels" map keys to states. `notified` has the levels that were notified already.
 * `who` is the sentence about the affected clients. A "cause" is a fault or a failover risk.
 */

import type { NonEmpty } from '@lvs/host/data'
import { type Action, inspect } from '@lvs/host/findings'
import { type State, state } from '@lvs/plugin'
import { count, formatPhrase, isContinuation, joinWords, upperFirst } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import { nameCluster, writeCommandLine } from '#load/options/command-line.ts'
import { type ClusterOptions, isBrief } from '#load/options/options.ts'
import type { ClientImpact } from '#model/fault.ts'
import { listTargets } from '#model/target-names.ts'
import type { Finding } from '#rules/findings.ts'
import { type Notice, type PreviousResults, writeMemory } from '#wire/alarm-state.ts'
import { type AlarmLevels, joinLevels } from '#wire/levels.ts'
import { explainFault } from '../explanation.ts'
import { listTexts, makeCauseLines, makeLines, type OutputLine } from '../sentences/budget.ts'
import { usualFreeLength, writeFirstLine } from '../sentences/first-line.ts'
import { claimsOwnRequests, describePendingImpact, noLastingFault } from '../sentences/served.ts'
import { makeStep, type NextStep } from '../sentences/steps.ts'
import { describeTrafficEvidence } from '../sentences/traffic.ts'
import type { Summary } from '../summary.ts'
import { type AlarmAssignment, assignAlarms, listNotified } from './assign-alarms.ts'
import {
  type Cause,
  type CauseWords,
  explainCause,
  identifyCause,
  isFault,
  type LevelsByCause,
  rankByLevel,
  selectKeys,
} from './causes.ts'
import {
  type AlarmReport,
  describeMove,
  listImpacts,
  listLevels,
  reportClientAlarms,
} from './client-alarms.ts'
import { fitNotification, sanitizeForNotification, writeStep, writeStepLines } from './format.ts'
import { holdAlarm, holdState } from './hold.ts'
import { addStateLoss, provesRecovery, replaceLostMemory, trackState } from './lost-state.ts'
import { explainUnknownRedundancy, reportRedundancyAlarms } from './redundancy.ts'

/** The most faults that one list of a result names. */
const maxListed = 10

/** The alarms of one service, with what is needed to write them. `status` is the command that shows all details. */
interface AlarmContext extends AlarmReport {
  readonly status: string
  readonly summary: Summary
  /** True for a short notification. Otherwise the text is for `-v` or JSON, which omit nothing. */
  readonly isNotification: boolean
}

/**
 * Returns the result of the main service for `--about`. The steps:
 * 1. Redundancy keeps its last state if this run shows nothing about it.
 * 2. Find the alarms. Without any, Clients keeps its alarm while a recovery is not proven.
 * 3. Add an alarm if the saved state was lost.
 * 4. Write the text. With `--previous`, also assign the alarms to the services, and save the state for the next run.
 */
export function judgeQuestion(summary: Summary, options: ClusterOptions): Finding {
  const { about, previous: lastResults } = options
  const { cluster } = summary
  const whyUnknown: string | undefined =
    about === 'redundancy' ? explainUnknownRedundancy(summary) : undefined
  if (lastResults !== undefined && whyUnknown !== undefined) return holdState(lastResults, whyUnknown)
  const notified = joinLevels(lastResults === undefined ? [] : listNotified(lastResults))
  const ofRun = about === 'clients' ? reportClientAlarms(summary) : reportRedundancyAlarms(summary, notified)
  const status = writeCommandLine('status', nameCluster(options))
  const mayRecover: boolean = about === 'clients' && ofRun.alarms.size === 0
  const heldAlarm: Finding | undefined =
    mayRecover && lastResults ? holdAlarm(lastResults, cluster, status) : undefined
  if (heldAlarm !== undefined) return heldAlarm
  const tracking = trackState(cluster, options)
  // After a loss of the state directory, no alarm may end until a run proves the recovery.
  const isLost: boolean = tracking.lostAt !== undefined && !provesRecovery(ofRun, cluster, options)
  const alarmReport: AlarmReport = isLost ? addStateLoss(ofRun, cluster, status) : ofRun
  const context: AlarmContext = { ...alarmReport, status, summary, isNotification: isBrief(options) }
  if (alarmReport.alarms.size === 0) return reportCalm(context, about === 'clients')
  const finding: Finding = reportAlarms(alarmReport.alarms, notified, context)
  if (lastResults === undefined) return finding
  const previous: PreviousResults = replaceLostMemory(lastResults, alarmReport)
  const assignment = assignAlarms(alarmReport, previous, cluster.ended)
  const memory = writeMemory({
    ...assignment,
    tracking,
    notices: writeNotices(assignment, previous, context),
  })
  return { ...finding, state: assignment.state, memory }
}

/**
 * Reports that there is no alarm. The first line only begins with the sentence about clients if that is good news.
 * Failures that are too new to notify (`tooNew`) would contradict the state OK, so they get a later line.
 * `basis` is the client traffic that supports an OK result. Only the service Clients shows it.
 */
function reportCalm(context: AlarmContext, isAboutClients: boolean): Finding {
  const { cluster, basis } = context.summary
  const [who] = context.describeWho(new Map())
  const tooNew: string | undefined = describePendingImpact(cluster)
  const neutralStart: string[] = isAboutClients ? [noLastingFault] : []
  const start: string[] = tooNew === undefined && who.state === 'OK' ? [who.text] : neutralStart
  const evidence: string[] =
    isAboutClients && basis.length > 0 ? describeTrafficEvidence(cluster, claimsOwnRequests(cluster)) : []
  return state('OK', [...start, context.allClear].map(sanitizeForNotification).join('. '), {
    explanation: [...(tooNew === undefined ? [] : [tooNew]), ...evidence].map(sanitizeForNotification),
    children: listFaultsWithoutAlarm(context).map(each => state('OK', sanitizeForNotification(each))),
  })
}

/** Lists the faults that cause no alarm: planned work, those that wait (`held`), and with -v or JSON those that are over. */
function listFaultsWithoutAlarm({ summary, held = [], traces = [], isNotification }: AlarmContext): string[] {
  return [
    ...summary.planned.slice(0, maxListed).map(fault => `planned: ${summary.explain(fault).reason[0]}`),
    ...[...held, ...(isNotification ? [] : traces)].slice(0, maxListed),
  ]
}

/**
 * Writes the results of the numbered services, which they repeat until the next run of the main one.
 * `turns` says what each must do: report its `alarm`, recover because that has `ended` or has `moved` to the main service, or
 * stay `idle`. `over` are the keys that have ended. Only `states` and `told` begin with the main service, hence `at + 1`.
 */
function writeNotices(
  { turns, told: notified, over }: AlarmAssignment,
  { memory, states }: PreviousResults,
  context: AlarmContext,
): (Notice | undefined)[] {
  const writeAbout = (alarms: LevelsByCause, begin?: (who: string) => string): Omit<Notice, 'state'> => {
    const { text, explanation } = reportAlarms(alarms, new Map(), { ...context, isNotification: true }, begin)
    return { text: formatPhrase(text), lines: explanation }
  }
  const recover = (begin: (who: string) => string): Notice => ({
    state: 'OK',
    ...writeAbout(context.alarms, begin),
  })
  return turns.map((turn, at) => {
    const last = memory?.notices[at]
    const isInAlarm = states[at + 1] !== 'OK'
    const own = notified[at + 1] ?? new Map()
    const alarms = selectKeys(context.alarms, own)
    if (turn === 'ended') return recover(who => context.describeEnd(over, who))
    if (turn === 'moved') return recover(describeMove)
    // Keep the last result until the numbered service has picked up its recovery.
    if (turn === 'idle') return isInAlarm ? last : undefined
    if (last === undefined || last.state === 'OK')
      return { state: context.stateOf(own), ...writeAbout(alarms) }
    // Keep the state, because another one would notify again. Only update the text once the first one has been sent.
    return isInAlarm && alarms.size > 0 ? { ...last, ...writeAbout(alarms) } : last
  })
}

/**
 * Writes the result for these alarms. The worst cause gets the first line and the body, and each other one a child finding.
 * `begin` makes the beginning of the first line from the sentence about clients.
 */
function reportAlarms(
  alarms: LevelsByCause,
  notified: AlarmLevels,
  context: AlarmContext,
  begin = (who: string) => who,
): Finding {
  const ranked = [...rankByLevel(alarms, notified)]
  const worst: LevelsByCause = new Map(ranked.slice(0, 1))
  const others = ranked.slice(1)
  const [cause] = worst.keys()
  const [who, ...moreAboutClients] = context.describeWho(worst, notified)
  const impacts: ClientImpact[] = listImpacts(worst)
  const words: CauseWords = explainForImpacts(cause, impacts, context.summary)
  // The suffix of the first line counts the other faults. If there is room, it names their further services, or else their hosts.
  const listAffected = (some: readonly ClientImpact[]) => new Set(some.map(({ target }) => target))
  const otherTargets = [...listAffected(listImpacts(others, notified)).difference(listAffected(impacts))]
  const otherHosts: string[] = [...listHosts(others).difference(listHosts(worst))]
  const where: string = otherHosts.length === 0 ? '' : `, on ${joinWords(otherHosts, 2)}`
  const which: string = otherTargets.length === 0 ? where : `, for ${listTargets(otherTargets)}`
  const suffixes: string[] =
    others.length === 0 ? [] : [which, ''].map(each => ` (and ${count(others.length, 'more fault')}${each})`)
  // Another cause repeats neither the sentence about clients nor the first step of the worst one.
  const reportOther = ([other, levels]: [Cause | undefined, AlarmLevels]): Finding => {
    const [whoElse] = context.describeWho(new Map([[other, levels]]), notified)
    const otherWords: CauseWords = explainCause(other, context.summary)
    const [why] = writeReason(other, otherWords, context)
    const text = [...(whoElse.text === who.text ? [] : [whoElse.text]), why]
      .map(sanitizeForNotification)
      .join('. ')
    const isNew = ({ label, text }: NextStep): boolean =>
      label !== words.steps[0]?.label || text !== words.steps[0].text
    const steps: NextStep[] = listOwnSteps(otherWords, context).filter(isNew)
    const finding: Finding = report(other, context.stateOf(levels), text)
    if (!context.isNotification) return { ...finding, actions: listHints(steps.slice(0, 1), context) }
    return { ...finding, explanation: listTexts(writeStepLines(steps, context.status).slice(0, 1)) }
  }
  // `starts`, `reason` and `suffixes` each list wordings, the longest first. `rest` is the part of the reason that does not fit.
  const starts: string[] = [who.text, who.brief].flatMap(each => (each === undefined ? [] : begin(each)))
  const reason: NonEmpty<string> = writeReason(cause, words, context)
  const { line, rest } = writeFirstLine(starts, reason, suffixes)
  const steps: readonly NextStep[] = cause === undefined ? [] : listOwnSteps(words, context)
  const stepLines: OutputLine[] = writeStepLines(steps, context.status)
  const step: string | undefined = stepLines[0]?.text
  // Put the step into the first line if it fits, because the default notification of Nagios has only that line.
  // It must not interrupt a sentence that continues in the next line.
  const lineWithStep: string | undefined = step && `${sanitizeForNotification(line)}. ${upperFirst(step)}`
  const needsNextLine: boolean = isContinuation(rest[0])
  const hasStep: boolean =
    lineWithStep !== undefined && lineWithStep.length <= usualFreeLength && !needsNextLine
  const head: Finding = report(
    cause,
    context.stateOf(listLevels(alarms)),
    (hasStep && lineWithStep) || sanitizeForNotification(line),
  )
  // `comparison` says how the other directors respond to the same request. Its line has a lower priority.
  const comparison: string | undefined = isFault(cause) ? cause.cause.values.comparison : undefined
  const facts: OutputLine[] = [...makeCauseLines(rest, comparison), ...words.background]
  const children: Finding[] = others.slice(0, maxListed).map(reportOther)
  if (context.isNotification) {
    const protect = (line: OutputLine): OutputLine => ({ ...line, text: sanitizeForNotification(line.text) })
    const lines: OutputLine[] = [
      ...[
        ...facts,
        ...makeLines(
          'clients',
          moreAboutClients.map(({ text }) => text),
        ),
      ].map(protect),
      ...stepLines.slice(hasStep ? 1 : 0),
      ...makeLines('planned', listFaultsWithoutAlarm(context)).map(protect),
    ]
    // Remarks only help somebody who is already searching, and `status` shows them.
    return { ...head, explanation: fitNotification(lines.filter(({ kind }) => kind !== 'remark')), children }
  }
  return {
    ...head,
    explanation: listTexts(facts).map(sanitizeForNotification),
    actions: listHints(steps.slice(hasStep ? 1 : 0), context),
    details: line.toLowerCase().includes(reason[0].toLowerCase())
      ? []
      : [sanitizeForNotification(`the checks report: ${reason[0]}`)],
    children: [
      ...moreAboutClients.map(sentence => state(sentence.state, sanitizeForNotification(sentence.text))),
      ...children,
      ...listFaultsWithoutAlarm(context).map(each => state('OK', sanitizeForNotification(each))),
    ],
  }
}

/** Lists the directors and real servers on which the causes of these alarms lie. */
function listHosts(alarms: Iterable<readonly [Cause | undefined, AlarmLevels]>): Set<string> {
  const problems = [...alarms].flatMap(([cause]) => (isFault(cause) ? cause.alike : []))
  return new Set(
    problems.flatMap(({ place, host }) => (place === 'director' || place === 'real server' ? host : [])),
  )
}

/**
 * Returns the text for the cause of these impacts. If the fault consists of failed connections to several services (`alike`), the
 * text only names those of these impacts, and not those of an older outage. A `shared` cause of several pools keeps its text.
 */
function explainForImpacts(
  cause: Cause | undefined,
  impacts: readonly ClientImpact[],
  summary: Summary,
): CauseWords {
  const whole: CauseWords = explainCause(cause, summary)
  if (!isFault(cause) || cause.shared) return whole
  const shown = new Set(impacts.map(({ problem }) => problem))
  const alike = cause.alike.filter(problem => problem.place === 'service' && shown.has(problem))
  const [first] = alike
  if (first === undefined || alike.length === cause.alike.length) return whole
  return explainFault({ ...cause, cause: first, alike }, summary.cluster, whole.details)
}

function report(cause: Cause | undefined, level: State, text: string): Finding {
  return { ...state(level, text), ...(cause && identifyCause(cause)) }
}

/** Returns the wordings of a reason, with a prefix for an unrelated fault. That must not look like the cause of an outage. */
function writeReason(
  cause: Cause | undefined,
  { reason }: CauseWords,
  context: AlarmContext,
): NonEmpty<string> {
  const [whole, ...shorter] = reason
  const start: string = cause && context.isUnrelated?.(cause) ? 'Another fault: ' : ''
  return [start + whole, ...shorter.map(each => start + each)]
}

/** Returns the steps of a cause, or else the step to run `status`, so that there is always one thing to do. */
function listOwnSteps({ steps }: CauseWords, { status }: AlarmContext): readonly NextStep[] {
  const action: Action = { ...inspect('Run', status), isSelfEvident: true }
  return steps.length > 0 ? steps : [makeStep('next step on the monitoring host', action, true)]
}

function listHints(steps: readonly NextStep[], { status }: AlarmContext): Action[] {
  return uniq(steps.map(({ action }) => writeStep(action, status))).map(each => inspect(each))
}
