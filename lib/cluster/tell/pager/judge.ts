import { type Finding, state } from '../../../core/finding.ts'
import { nameCluster, writeCommandLine } from '../../site/command-line.ts'
import type { ClusterOptions } from '../../site/options.ts'
import { joinLevels } from '../../wire/levels.ts'
import { writeMemory } from '../../wire/memory.ts'
import type { Story } from '../story.ts'
import { makeRobust, writeLine } from './mail.ts'
import { findNews, listTold } from './news.ts'
import { writeNotices } from './numbered.ts'
import { askAboutClients, askAboutRedundancy } from './questions.ts'
import { mostListed, rank, reportAlarms } from './report.ts'

/** The verdict for `--about`. Its first line is the whole notification, so no later line repeats it. */
export function judgeQuestion(story: Story, options: ClusterOptions): Finding {
  const { about, previous } = options
  const told = joinLevels(previous === undefined ? [] : listTold(previous))
  const answer = about === 'clients' ? askAboutClients(story) : askAboutRedundancy(story, told)
  const writer = {
    ...answer,
    status: writeCommandLine('status', nameCluster(options)),
    cluster: story.cluster,
  }
  const planned = story.planned
    .slice(0, mostListed)
    .map(each => state('OK', makeRobust(`planned: ${answer.describeCause(each)}`)))
  if (answer.alarms.length === 0)
    return state('OK', writeLine(answer.describeWho([])[0]?.text ?? '', answer.allClear), {
      children: planned,
    })
  const finding = reportAlarms(rank(answer.alarms, told), writer)
  if (previous === undefined) return { ...finding, children: [...finding.children, ...planned] }
  const news = findNews(answer, previous)
  const memory = writeMemory({ ...news, notices: writeNotices(news, previous, writer) })
  return { ...finding, state: news.state, children: [...finding.children, ...planned], memory }
}
