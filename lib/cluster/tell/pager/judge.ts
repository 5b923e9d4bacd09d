import { spellAction } from '../../../core/action.ts'
import { type Finding, state } from '../../../core/finding.ts'
import { spell } from '../../../core/phrase.ts'
import { nameCluster, writeCommandLine } from '../../site/command-line.ts'
import type { ClusterOptions } from '../../site/options.ts'
import { joinLevels } from '../../wire/levels.ts'
import { type Notice, type Previous, writeMemory } from '../../wire/memory.ts'
import type { Story } from '../story.ts'
import { makeRobust } from './mail.ts'
import { findNews, listTold, type News } from './news.ts'
import { type Alarm, askAboutClients, describeMove } from './questions.ts'
import { askAboutRedundancy } from './redundancy.ts'
import { mostListed, rank, reportAlarms, type Writer } from './report.ts'

/** The verdict for `--about`. */
export function judgeQuestion(story: Story, options: ClusterOptions): Finding {
  const { about, previous } = options
  const told = joinLevels(previous === undefined ? [] : listTold(previous))
  const answer = about === 'clients' ? askAboutClients(story) : askAboutRedundancy(story, told)
  const status = writeCommandLine('status', nameCluster(options))
  const writer: Writer = { ...answer, status, cluster: story.cluster }
  const planned = story.planned
    .slice(0, mostListed)
    .map(each => state('OK', makeRobust(`planned: ${answer.describeCause(each)[0]}`)))
  if (answer.alarms.length === 0)
    return state('OK', [answer.describeWho([])[0].text, answer.allClear].map(makeRobust).join('. '), {
      children: planned,
    })
  const alarming = reportAlarms(rank(answer.alarms, told), writer)
  const finding = { ...alarming, children: [...alarming.children, ...planned] }
  if (previous === undefined) return finding
  const news = findNews(answer, previous)
  const memory = writeMemory({ ...news, notices: writeNotices(news, previous, writer) })
  return { ...finding, state: news.state, memory }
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
