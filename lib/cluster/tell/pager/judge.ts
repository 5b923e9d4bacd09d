import { look, spellAction } from '../../../core/action.ts'
import { type Finding, state } from '../../../core/finding.ts'
import { spell } from '../../../core/phrase.ts'
import type { RuleId } from '../../../core/rule.ts'
import { count } from '../../../core/text.ts'
import { forReaders } from '../../../core/values.ts'
import type { Cluster } from '../../model/cluster.ts'
import { nameCluster, writeCommandLine } from '../../site/options/command-line.ts'
import type { ClusterOptions } from '../../site/options/options.ts'
import { joinLevels, type Levels, weigh } from '../../wire/levels.ts'
import { type Notice, type Previous, writeMemory } from '../../wire/memory.ts'
import { type Account, explain, type Story, type ToldFault } from '../story.ts'
import { listTargets } from '../words/clients.ts'
import { usualRoom, writeFirstLine } from '../words/first-line.ts'
import { adviseStay } from '../words/stay.ts'
import { holdAlarm, holdState } from './hold.ts'
import { makeRobust, writeStep } from './mail.ts'
import { findNews, listTold, type News } from './news.ts'
import { type Alarm, askAboutClients, describeMove, listLevels, type PagerAnswer } from './questions.ts'
import { askAboutRedundancy, describeBlindness } from './redundancy.ts'

const mostListed = 10

/** An answer, with the command that shows all its details. */
type Writer = PagerAnswer & { readonly status: string; readonly cluster: Cluster }

/** The verdict for `--about`. */
export function judgeQuestion(story: Story, options: ClusterOptions): Finding {
  const { about, previous } = options
  const blindness: string | undefined = about === 'redundancy' ? describeBlindness(story) : undefined
  if (previous !== undefined && blindness !== undefined) return holdState(previous, blindness)
  const told = joinLevels(previous === undefined ? [] : listTold(previous))
  const answer = about === 'clients' ? askAboutClients(story) : askAboutRedundancy(story, told)
  const status = writeCommandLine('status', nameCluster(options))
  const mayRecover: boolean = about === 'clients' && answer.alarms.length === 0
  const kept: Finding | undefined =
    mayRecover && previous ? holdAlarm(previous, story.cluster, status) : undefined
  if (kept !== undefined) return kept
  const writer: Writer = { ...answer, status, cluster: story.cluster }
  const planned = story.planned
    .slice(0, mostListed)
    .map(each => state('OK', makeRobust(`planned: ${answer.describeCause(each)[0]}`)))
  const held = (answer.held ?? []).slice(0, mostListed).map(each => state('OK', makeRobust(each)))
  if (answer.alarms.length === 0)
    return state('OK', [...describeCalm(answer), answer.allClear].map(makeRobust).join('. '), {
      explanation: about === 'clients' ? story.basis.map(makeRobust) : [],
      children: [...planned, ...held],
    })
  const alarming = reportAlarms(rank(answer.alarms, told), writer)
  const finding = { ...alarming, children: [...alarming.children, ...planned, ...held] }
  if (previous === undefined) return finding
  const news = findNews(answer, previous)
  const memory = writeMemory({ ...news, notices: writeNotices(news, previous, writer) })
  return { ...finding, state: news.state, memory }
}

/** Bad news about clients would contradict the state OK. */
function describeCalm(answer: PagerAnswer): string[] {
  const [who] = answer.describeWho([])
  return who.state === 'OK' ? [who.text] : []
}

/** The results of the numbered services, until the next run of the main one. */
function writeNotices(
  { turns, told, over }: News,
  { memory, states }: Previous,
  writer: Writer,
): (Notice | undefined)[] {
  const writeAbout = (alarms: readonly Alarm[], begin?: (who: string) => string): Omit<Notice, 'state'> => {
    const { text, explanation = [], actions = [] } = reportAlarms(rank(alarms, new Map()), writer, begin)
    return { text: spell(text), lines: [...explanation, ...actions.slice(0, 1).map(spellAction)] }
  }
  const recover = (begin: (who: string) => string): Notice => ({
    state: 'OK',
    ...writeAbout(writer.alarms, begin),
  })
  return turns.map((turn, at) => {
    const last = memory?.notices[at]
    const isShown = states[at + 1] !== 'OK'
    const own = told[at + 1] ?? new Map()
    const alarms = writer.alarms.filter(({ key }) => own.has(key))
    if (turn === 'ended') return recover(who => writer.describeEnd(over, who))
    if (turn === 'moved') return recover(describeMove)
    // It must not miss the text of its recovery.
    if (turn === 'idle') return isShown ? last : undefined
    if (last === undefined || last.state === 'OK')
      return { state: writer.stateOf(own), ...writeAbout(alarms) }
    // Another state would notify again, and another text must wait until the first one is sent.
    return isShown && alarms.length > 0 ? { ...last, ...writeAbout(alarms) } : last
  })
}

/** The worst first, and of these the new ones. Otherwise the order of the diagnosis stays. */
function rank(alarms: readonly Alarm[], told: Levels): Alarm[] {
  const isOld = ({ key, level }: Alarm) => Number(weigh(level) <= weigh(told.get(key)))
  return alarms.toSorted((one, other) => weigh(other.level) - weigh(one.level) || isOld(one) - isOld(other))
}

/** @param begin makes the beginning of the line from the sentence about clients */
function reportAlarms(alarms: readonly Alarm[], writer: Writer, begin = (who: string) => who): Finding {
  const [first = [], ...others] = Map.groupBy(alarms, ({ cause }) => cause).values()
  const [who, ...more] = writer.describeWho(first)
  const cause = focus(first, writer)
  const listHurt = (some: readonly Alarm[]) => new Set(some.flatMap(({ harm }) => harm?.target ?? []))
  const hurt = [...listHurt(others.flat()).difference(listHurt(first))]
  const which = hurt.length === 0 ? '' : `, for ${listTargets(hurt)}`
  const ends: string[] =
    others.length === 0 ? [] : [which, ''].map(each => ` (and ${count(others.length, 'more fault')}${each})`)
  const reportOther = (own: readonly Alarm[]): Finding => {
    const [whoElse] = writer.describeWho(own)
    const [why] = writer.describeCause(own[0]?.cause)
    const text = [...(whoElse.text === who.text ? [] : [whoElse.text]), why].map(makeRobust).join('. ')
    return report(own, text, writeSteps(own[0]?.cause, writer).slice(0, 1), writer)
  }
  const starts: string[] = [who.text, who.brief].flatMap(each => (each === undefined ? [] : begin(each)))
  const { line, rest } = writeFirstLine(starts, writer.describeCause(cause), ends)
  const [step, ...steps] = writeSteps(cause, writer)
  // The usual mail of Nagios has only the first line.
  const whole: string = `${makeRobust(line)}. ${step}`
  const hasStep: boolean = step !== undefined && whole.length <= usualRoom
  const forStay = adviseStay(findCause(first)?.stay).map(({ action }) => writeStep(action, writer.status))
  const hints = new Set([...(hasStep || step === undefined ? [] : [step]), ...steps.slice(0, 1), ...forStay])
  return {
    ...report(first, hasStep ? whole : makeRobust(line), [...hints], writer),
    state: writer.stateOf(listLevels(alarms)),
    explanation: [...rest, ...(cause?.explanation ?? [])].map(makeRobust),
    children: [
      ...more.map(each => state(each.state, makeRobust(each.text))),
      ...others.slice(0, mostListed).map(reportOther),
    ],
  }
}

/** The cause of these alarms. If only connections show it, it must not name those of an older outage. */
function focus(alarms: readonly Alarm[], { cluster }: Writer): Account | undefined {
  const whole = findCause(alarms)
  const shown = new Set(alarms.map(({ harm }) => harm?.statement))
  const alike = whole?.alike.filter(each => each.place === 'service' && shown.has(each)) ?? []
  const [cause] = alike
  if (whole === undefined || cause === undefined) return alarms[0]?.cause
  const narrow = { ...whole, cause, alike }
  return alike.length === whole.alike.length ? whole : explain(narrow, cluster)
}

function report(alarms: readonly Alarm[], text: string, steps: readonly string[], writer: Writer): Finding {
  const finding = state(writer.stateOf(listLevels(alarms)), text, {
    actions: steps.map(each => look(each)),
  })
  const cause = alarms[0]?.cause
  if (cause === undefined) return finding
  const { rule, values } = cause.cause
  return {
    ...finding,
    rule: rule as RuleId,
    about: cause.about,
    clients: cause.clients,
    values: forReaders(values),
  }
}

/** There is always one thing to do. */
function writeSteps(cause: Account | undefined, { status }: Writer): string[] {
  if (cause === undefined) return []
  const steps = cause.steps.map(({ action }) => writeStep(action, status))
  return steps.length > 0
    ? [...new Set(steps)]
    : [writeStep(look('Look next on the monitoring host', status), status)]
}

/** undefined for a weakness, and for a doubt without a cause. */
function findCause([first]: readonly Alarm[]): ToldFault | undefined {
  return first?.cause !== undefined && 'alike' in first.cause ? first.cause : undefined
}
