/** Writes the results of the monitoring services that notify (`--about`), and of their numbered services. */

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
import { claimsOwnRequests, describePendingImpact, noLastingFault } from '../sentences/clients.ts'
import { usualFreeLength, writeFirstLine } from '../sentences/first-line.ts'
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

const maxListed = 10

/** An answer of the pager, with the command that shows all its details. */
interface AlarmContext extends AlarmReport {
  readonly status: string
  readonly summary: Summary
  /** True for a short notification. Otherwise the text is for `-v` or JSON, which omit nothing. */
  readonly isNotification: boolean
}

/** Returns the verdict for `--about`. */
export function judgeQuestion(summary: Summary, options: ClusterOptions): Finding {
  const { about, previous: given } = options
  const { cluster } = summary
  const blindness: string | undefined = about === 'redundancy' ? explainUnknownRedundancy(summary) : undefined
  if (given !== undefined && blindness !== undefined) return holdState(given, blindness)
  const notified = joinLevels(given === undefined ? [] : listNotified(given))
  const found = about === 'clients' ? reportClientAlarms(summary) : reportRedundancyAlarms(summary, notified)
  const status = writeCommandLine('status', nameCluster(options))
  const mayRecover: boolean = about === 'clients' && found.alarms.size === 0
  const kept: Finding | undefined = mayRecover && given ? holdAlarm(given, cluster, status) : undefined
  if (kept !== undefined) return kept
  const tracking = trackState(cluster, options)
  const isLost: boolean = tracking.lostAt !== undefined && !provesRecovery(found, cluster, options)
  const answer: AlarmReport = isLost ? addStateLoss(found, cluster, status) : found
  const writer: AlarmContext = { ...answer, status, summary, isNotification: isBrief(options) }
  if (answer.alarms.size === 0) return reportCalm(writer, about === 'clients')
  const finding: Finding = reportAlarms(answer.alarms, notified, writer)
  if (given === undefined) return finding
  const previous: PreviousResults = replaceLostMemory(given, answer)
  const news = assignAlarms(answer, previous, cluster.ended)
  const memory = writeMemory({ ...news, tracking, notices: writeNotices(news, previous, writer) })
  return { ...finding, state: news.state, memory }
}

/** Reports that there is no alarm. The first line mentions no failures of clients, which would contradict the state OK. */
function reportCalm(writer: AlarmContext, isAboutClients: boolean): Finding {
  const { cluster, basis } = writer.summary
  const [who] = writer.describeWho(new Map())
  const brief: string | undefined = describePendingImpact(cluster)
  const pending: string[] = isAboutClients ? [noLastingFault] : []
  const start: string[] = brief === undefined && who.state === 'OK' ? [who.text] : pending
  const evidence: string[] =
    isAboutClients && basis.length > 0 ? describeTrafficEvidence(cluster, claimsOwnRequests(cluster)) : []
  return state('OK', [...start, writer.allClear].map(sanitizeForNotification).join('. '), {
    explanation: [...(brief === undefined ? [] : [brief]), ...evidence].map(sanitizeForNotification),
    children: listFaultsWithoutAlarm(writer).map(each => state('OK', sanitizeForNotification(each))),
  })
}

/** Lists the faults that cause no alarm. */
function listFaultsWithoutAlarm({ summary, held = [], traces = [], isNotification }: AlarmContext): string[] {
  return [
    ...summary.planned.slice(0, maxListed).map(fault => `planned: ${summary.explain(fault).reason[0]}`),
    ...[...held, ...(isNotification ? [] : traces)].slice(0, maxListed),
  ]
}

/** Writes the results of the numbered services, which hold until the next run of the main one. */
function writeNotices(
  { turns, told: notified, over }: AlarmAssignment,
  { memory, states }: PreviousResults,
  writer: AlarmContext,
): (Notice | undefined)[] {
  const writeAbout = (alarms: LevelsByCause, begin?: (who: string) => string): Omit<Notice, 'state'> => {
    const { text, explanation } = reportAlarms(alarms, new Map(), { ...writer, isNotification: true }, begin)
    return { text: formatPhrase(text), lines: explanation }
  }
  const recover = (begin: (who: string) => string): Notice => ({
    state: 'OK',
    ...writeAbout(writer.alarms, begin),
  })
  return turns.map((turn, at) => {
    const last = memory?.notices[at]
    const isShown = states[at + 1] !== 'OK'
    const own = notified[at + 1] ?? new Map()
    const alarms = selectKeys(writer.alarms, own)
    if (turn === 'ended') return recover(who => writer.describeEnd(over, who))
    if (turn === 'moved') return recover(describeMove)
    // The numbered service must not miss the text of its recovery.
    if (turn === 'idle') return isShown ? last : undefined
    if (last === undefined || last.state === 'OK')
      return { state: writer.stateOf(own), ...writeAbout(alarms) }
    // Another state would notify again, and another text must wait until the first one is sent.
    return isShown && alarms.size > 0 ? { ...last, ...writeAbout(alarms) } : last
  })
}

/** Reports the alarms, worst first. `begin` makes the beginning of the line from the sentence about clients. */
function reportAlarms(
  alarms: LevelsByCause,
  notified: AlarmLevels,
  writer: AlarmContext,
  begin = (who: string) => who,
): Finding {
  const ranked = [...rankByLevel(alarms, notified)]
  const first: LevelsByCause = new Map(ranked.slice(0, 1))
  const others = ranked.slice(1)
  const [cause] = first.keys()
  const [who, ...more] = writer.describeWho(first, notified)
  const impacts: ClientImpact[] = listImpacts(first)
  const words: CauseWords = focus(cause, impacts, writer.summary)
  const listAffected = (some: readonly ClientImpact[]) => new Set(some.map(({ target }) => target))
  const affected = [...listAffected(listImpacts(others, notified)).difference(listAffected(impacts))]
  const hosts: string[] = [...listHosts(others).difference(listHosts(first))]
  const where: string = hosts.length === 0 ? '' : `, on ${joinWords(hosts, 2)}`
  const which: string = affected.length === 0 ? where : `, for ${listTargets(affected)}`
  const ends: string[] =
    others.length === 0 ? [] : [which, ''].map(each => ` (and ${count(others.length, 'more fault')}${each})`)
  const reportOther = ([other, levels]: [Cause | undefined, AlarmLevels]): Finding => {
    const [whoElse] = writer.describeWho(new Map([[other, levels]]), notified)
    const own: CauseWords = explainCause(other, writer.summary)
    const [why] = writeReason(other, own, writer)
    const text = [...(whoElse.text === who.text ? [] : [whoElse.text]), why]
      .map(sanitizeForNotification)
      .join('. ')
    const isNew = ({ label, text }: NextStep): boolean =>
      label !== words.steps[0]?.label || text !== words.steps[0].text
    const steps: NextStep[] = listOwnSteps(own, writer).filter(isNew)
    const finding: Finding = report(other, writer.stateOf(levels), text)
    if (!writer.isNotification) return { ...finding, actions: listHints(steps.slice(0, 1), writer) }
    return { ...finding, explanation: listTexts(writeStepLines(steps, writer.status).slice(0, 1)) }
  }
  const starts: string[] = [who.text, who.brief].flatMap(each => (each === undefined ? [] : begin(each)))
  const reason: NonEmpty<string> = writeReason(cause, words, writer)
  const { line, rest } = writeFirstLine(starts, reason, ends)
  const steps: readonly NextStep[] = cause === undefined ? [] : listOwnSteps(words, writer)
  const stepLines: OutputLine[] = writeStepLines(steps, writer.status)
  const step: string | undefined = stepLines[0]?.text
  // The default notification of Nagios has only the first line.
  const whole: string | undefined = step && `${sanitizeForNotification(line)}. ${upperFirst(step)}`
  const needsNextLine: boolean = isContinuation(rest[0])
  const hasStep: boolean = whole !== undefined && whole.length <= usualFreeLength && !needsNextLine
  const head: Finding = report(
    cause,
    writer.stateOf(listLevels(alarms)),
    (hasStep && whole) || sanitizeForNotification(line),
  )
  const comparison: string | undefined = isFault(cause) ? cause.cause.values.comparison : undefined
  const facts: OutputLine[] = [...makeCauseLines(rest, comparison), ...words.background]
  const children: Finding[] = others.slice(0, maxListed).map(reportOther)
  if (writer.isNotification) {
    const protect = (line: OutputLine): OutputLine => ({ ...line, text: sanitizeForNotification(line.text) })
    const lines: OutputLine[] = [
      ...[
        ...facts,
        ...makeLines(
          'clients',
          more.map(({ text }) => text),
        ),
      ].map(protect),
      ...stepLines.slice(hasStep ? 1 : 0),
      ...makeLines('planned', listFaultsWithoutAlarm(writer)).map(protect),
    ]
    // These remarks only help somebody who already searches, and `status` shows them.
    return { ...head, explanation: fitNotification(lines.filter(({ kind }) => kind !== 'remark')), children }
  }
  return {
    ...head,
    explanation: listTexts(facts).map(sanitizeForNotification),
    actions: listHints(steps.slice(hasStep ? 1 : 0), writer),
    details: line.toLowerCase().includes(reason[0].toLowerCase())
      ? []
      : [sanitizeForNotification(`the checks report: ${reason[0]}`)],
    children: [
      ...more.map(sentence => state(sentence.state, sanitizeForNotification(sentence.text))),
      ...children,
      ...listFaultsWithoutAlarm(writer).map(each => state('OK', sanitizeForNotification(each))),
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
 * Returns the text for the cause of these failures.
 * If only connections show it, the text must not name those of an older outage.
 */
function focus(cause: Cause | undefined, impacts: readonly ClientImpact[], summary: Summary): CauseWords {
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
  writer: AlarmContext,
): NonEmpty<string> {
  const [whole, ...shorter] = reason
  const start: string = cause && writer.isUnrelated?.(cause) ? 'Another fault: ' : ''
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
