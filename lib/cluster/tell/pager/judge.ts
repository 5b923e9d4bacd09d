import { look, spellAction } from '../../../core/action.ts'
import { type Finding, state } from '../../../core/finding.ts'
import type { NonEmpty } from '../../../core/group-alike.ts'
import { spell } from '../../../core/phrase.ts'
import type { State } from '../../../core/state.ts'
import { count } from '../../../core/text.ts'
import type { Harm } from '../../model/fault.ts'
import { nameCluster, writeCommandLine } from '../../site/options/command-line.ts'
import type { ClusterOptions } from '../../site/options/options.ts'
import { joinLevels, type Levels } from '../../wire/levels.ts'
import { type Notice, type Previous, writeMemory } from '../../wire/memory.ts'
import { explainFault } from '../explanation.ts'
import type { Summary } from '../summary.ts'
import { listTargets } from '../words/clients.ts'
import { usualRoom, writeFirstLine } from '../words/first-line.ts'
import { adviseStay } from '../words/stay.ts'
import {
  type Cause,
  type CauseWords,
  explainCause,
  identify,
  isFault,
  type LevelsByCause,
  rank,
  selectKeys,
} from './causes.ts'
import { holdAlarm, holdState } from './hold.ts'
import { makeRobust, writeStep } from './mail.ts'
import { findNews, listNotified, type News } from './news.ts'
import { askAboutClients, describeMove, listHarms, listLevels, type PagerAnswer } from './questions.ts'
import { askAboutRedundancy, describeBlindness } from './redundancy.ts'

const maxListed = 10

/** An answer, with the command that shows all its details. */
type Writer = PagerAnswer & { readonly status: string; readonly summary: Summary }

/** The verdict for `--about`. */
export function judgeQuestion(summary: Summary, options: ClusterOptions): Finding {
  const { about, previous } = options
  const blindness: string | undefined = about === 'redundancy' ? describeBlindness(summary) : undefined
  if (previous !== undefined && blindness !== undefined) return holdState(previous, blindness)
  const notified = joinLevels(previous === undefined ? [] : listNotified(previous))
  const answer = about === 'clients' ? askAboutClients(summary) : askAboutRedundancy(summary, notified)
  const status = writeCommandLine('status', nameCluster(options))
  const mayRecover: boolean = about === 'clients' && answer.alarms.size === 0
  const kept: Finding | undefined =
    mayRecover && previous ? holdAlarm(previous, summary.cluster, status) : undefined
  if (kept !== undefined) return kept
  const writer: Writer = { ...answer, status, summary }
  const planned = summary.planned
    .slice(0, maxListed)
    .map(each => state('OK', makeRobust(`planned: ${summary.explain(each).reason[0]}`)))
  const held = (answer.held ?? []).slice(0, maxListed).map(each => state('OK', makeRobust(each)))
  if (answer.alarms.size === 0)
    return state('OK', [...describeCalm(answer), answer.allClear].map(makeRobust).join('. '), {
      explanation: about === 'clients' ? summary.basis.map(makeRobust) : [],
      children: [...planned, ...held],
    })
  const alarming = reportAlarms(answer.alarms, notified, writer)
  const finding = { ...alarming, children: [...alarming.children, ...planned, ...held] }
  if (previous === undefined) return finding
  const news = findNews(answer, previous)
  const memory = writeMemory({ ...news, notices: writeNotices(news, previous, writer) })
  return { ...finding, state: news.state, memory }
}

/** Bad news about clients would contradict the state OK. */
function describeCalm(answer: PagerAnswer): string[] {
  const [who] = answer.describeWho(new Map())
  return who.state === 'OK' ? [who.text] : []
}

/** The results of the numbered services, until the next run of the main one. */
function writeNotices(
  { turns, told: notified, over }: News,
  { memory, states }: Previous,
  writer: Writer,
): (Notice | undefined)[] {
  const writeAbout = (alarms: LevelsByCause, begin?: (who: string) => string): Omit<Notice, 'state'> => {
    const { text, explanation = [], actions = [] } = reportAlarms(alarms, new Map(), writer, begin)
    return { text: spell(text), lines: [...explanation, ...actions.slice(0, 1).map(spellAction)] }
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
    // It must not miss the text of its recovery.
    if (turn === 'idle') return isShown ? last : undefined
    if (last === undefined || last.state === 'OK')
      return { state: writer.stateOf(own), ...writeAbout(alarms) }
    // Another state would notify again, and another text must wait until the first one is sent.
    return isShown && alarms.size > 0 ? { ...last, ...writeAbout(alarms) } : last
  })
}

/** @param begin makes the beginning of the line from the sentence about clients */
function reportAlarms(
  alarms: LevelsByCause,
  notified: Levels,
  writer: Writer,
  begin = (who: string) => who,
): Finding {
  const ranked = [...rank(alarms, notified)]
  const first: LevelsByCause = new Map(ranked.slice(0, 1))
  const others = ranked.slice(1)
  const [cause] = first.keys()
  const [who, ...more] = writer.describeWho(first, notified)
  const harms: Harm[] = listHarms(first)
  const words: CauseWords = focus(cause, harms, writer.summary)
  const listHurt = (some: readonly Harm[]) => new Set(some.map(({ target }) => target))
  const hurt = [...listHurt(listHarms(others, notified)).difference(listHurt(harms))]
  const which = hurt.length === 0 ? '' : `, for ${listTargets(hurt)}`
  const ends: string[] =
    others.length === 0 ? [] : [which, ''].map(each => ` (and ${count(others.length, 'more fault')}${each})`)
  const reportOther = ([other, levels]: [Cause | undefined, Levels]): Finding => {
    const [whoElse] = writer.describeWho(new Map([[other, levels]]), notified)
    const own: CauseWords = explainCause(other, writer.summary)
    const [why] = writeReason(other, own, writer)
    const text = [...(whoElse.text === who.text ? [] : [whoElse.text]), why].map(makeRobust).join('. ')
    return report(other, writer.stateOf(levels), text, writeSteps(own, writer).slice(0, 1))
  }
  const starts: string[] = [who.text, who.brief].flatMap(each => (each === undefined ? [] : begin(each)))
  const { line, rest } = writeFirstLine(starts, writeReason(cause, words, writer), ends)
  const [step, ...steps] = cause === undefined ? [] : writeSteps(words, writer)
  // The usual mail of Nagios has only the first line.
  const whole: string = `${makeRobust(line)}. ${step}`
  const hasStep: boolean = step !== undefined && whole.length <= usualRoom
  const forStay = adviseStay(words.details.stay).map(({ action }) => writeStep(action, writer.status))
  const hints = new Set([...(hasStep || step === undefined ? [] : [step]), ...steps.slice(0, 1), ...forStay])
  return {
    ...report(cause, writer.stateOf(listLevels(alarms)), hasStep ? whole : makeRobust(line), [...hints]),
    explanation: [...rest, ...words.background].map(makeRobust),
    children: [
      ...more.map(each => state(each.state, makeRobust(each.text))),
      ...others.slice(0, maxListed).map(reportOther),
    ],
  }
}

/** The words for the cause of these harms. If only connections show it, they must not name those of an older outage. */
function focus(cause: Cause | undefined, harms: readonly Harm[], summary: Summary): CauseWords {
  const whole: CauseWords = explainCause(cause, summary)
  if (!isFault(cause)) return whole
  const shown = new Set(harms.map(({ problem }) => problem))
  const alike = cause.alike.filter(each => each.place === 'service' && shown.has(each))
  const [first] = alike
  if (first === undefined || alike.length === cause.alike.length) return whole
  return explainFault({ ...cause, cause: first, alike }, summary.cluster, whole.details)
}

function report(cause: Cause | undefined, level: State, text: string, steps: readonly string[]): Finding {
  return { ...state(level, text, { actions: steps.map(each => look(each)) }), ...(cause && identify(cause)) }
}

/** An unrelated fault must not look like the cause of an outage. */
function writeReason(cause: Cause | undefined, { reason }: CauseWords, writer: Writer): NonEmpty<string> {
  const [whole, ...shorter] = reason
  const start: string = cause && writer.isUnrelated?.(cause) ? 'Another fault: ' : ''
  return [start + whole, ...shorter.map(each => start + each)]
}

/** There is always one thing to do. */
function writeSteps(words: CauseWords, { status }: Writer): string[] {
  const steps = words.steps.map(({ action }) => writeStep(action, status))
  return steps.length > 0
    ? [...new Set(steps)]
    : [writeStep(look('Look next on the monitoring host', status), status)]
}
