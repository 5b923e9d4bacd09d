import { spellAction } from '../../core/action.ts'
import { aboutAll, type Finding, state } from '../../core/finding.ts'
import type { Metric } from '../../core/metric.ts'
import { count, shorten } from '../../core/text.ts'
import { type Cause, type Diagnosis, diagnose } from '../diagnose/diagnose.ts'
import { aboutOf, type Statement } from '../model/problems/statements.ts'
import type { ClusterOptions } from '../site/options.ts'
import type { Look } from '../wire/look.ts'
import { judgeQuestion } from './pager/judge.ts'
import { makeRobust } from './pager/mail.ts'
import { judgeNumbered } from './pager/numbered.ts'
import { judgeStandbys } from './standbys.ts'
import { describeStatement } from './words/sentence.ts'
import { formatMoment, makeTimeline } from './words/timeline.ts'

/** The renderer cuts a first line at 400 characters, and half a command must not be pasted. */
const firstLineLimit = 400
const mostListed = 20

/** The verdict on a whole cluster, with the advice about its site file. */
export function judgeCluster(facts: Look, options: ClusterOptions): Finding {
  const finding: Finding = judgeFaults(facts, options)
  const notes = options.about === undefined ? facts.notes : facts.notes?.map(makeRobust)
  return notes === undefined ? finding : { ...finding, notes }
}

/** Notifications often show only the first line, so it contains the fix too. */
function judgeFaults(facts: Look, options: ClusterOptions): Finding {
  const { about, alarm, previous } = options
  if (alarm !== undefined && previous !== undefined) return judgeNumbered(alarm, previous, options)
  const diagnosis = diagnose(facts, new Map(options.state.map(each => [each.rule, each.state])))
  if (options.standby && facts.problem === undefined) return judgeStandbys(facts, diagnosis)
  const { causes, sentence, remarks } = diagnosis
  const [first] = causes
  const metrics = facts.problem === undefined ? metricsOf(facts, diagnosis) : []
  const write = about === undefined ? String : makeRobust
  const history = options.since === undefined ? [] : listHistory(facts, options.since, write)
  if (about !== undefined) {
    const finding = judgeQuestion(facts, diagnosis, options)
    return { ...finding, metrics, children: [...finding.children, ...history] }
  }
  const notes = remarks.map(each => state('OK', each))
  if (first === undefined) {
    const shown = facts.planned?.length
      ? { children: [...notes, ...history] }
      : { details: remarks, children: history }
    return state('OK', `${facts.layout.name}: ${sentence}`, { metrics, ...shown })
  }
  const more = causes.length > 1 ? ` (and ${count(causes.length - 1, 'more fault')})` : ''
  const head = shorten(sentence, firstLineLimit - more.length) + more
  const [step] = first.steps.map(each => `${head}. ${spellAction(each.action)}`)
  const main = reportCause(first, diagnosis)
  const others = causes
    .slice(1, mostListed)
    .map((each, at) => reportCause({ ...each, sentence: `fault ${at + 2}: ${each.sentence}` }, diagnosis))
  return {
    ...main,
    state: diagnosis.state,
    text: step !== undefined && step.length <= firstLineLimit ? step : head,
    metrics,
    children: [...others, ...main.children, ...notes, ...history],
  }
}

function reportCause(
  { cause, alike, state: level, clients, sentence, steps, consequences }: Cause,
  { graph }: Diagnosis,
): Finding {
  const listed = consequences
    .slice(0, mostListed)
    .map(each => reportStatement(each, describeStatement(each, graph)))
  const rest = consequences.length - listed.length
  const more =
    rest === 0 ? [] : [state('OK', `lvs-checks status -v lists ${count(rest, 'more consequence')}`)]
  return {
    ...reportStatement(cause, sentence),
    state: level,
    about: aboutAll(alike.map(aboutOf)),
    clients,
    actions: steps.map(({ action }) => action),
    children: [...listed, ...more],
  }
}

function reportStatement(statement: Statement, text: string): Finding {
  const { rule, clients, values } = statement
  return { ...state(statement.state, text), rule, about: aboutOf(statement), clients, values, actions: [] }
}

function listHistory(facts: Look, seconds: number, write: (line: string) => string): Finding[] {
  const { moments, remarks } = makeTimeline(facts, seconds)
  const lines = [...moments.slice(-mostListed).map(each => formatMoment(each, facts.ended)), ...remarks]
  return [state('OK', 'what has happened', { children: lines.map(line => state('OK', write(line))) })]
}

function metricsOf({ reports }: Look, { causes, alarms }: Diagnosis): Metric[] {
  return [
    { label: 'faults', value: causes.length, unit: '', min: 0 },
    { label: 'alarms', value: alarms, unit: '', min: 0, max: reports.length },
  ]
}
