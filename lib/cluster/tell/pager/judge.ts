import { type Finding, state } from '../../../core/finding.ts'
import type { Diagnosis } from '../../diagnose/diagnose.ts'
import { nameCluster, writeCommandLine } from '../../site/command-line.ts'
import type { ClusterOptions } from '../../site/options.ts'
import { joinLevels } from '../../wire/levels.ts'
import type { Look } from '../../wire/look.ts'
import { writeMemory } from '../../wire/memory.ts'
import { makeRobust, writeLine } from './mail.ts'
import { findNews, listTold } from './news.ts'
import { writeNotices } from './numbered.ts'
import { askAboutClients, askAboutRedundancy } from './questions.ts'
import { mostListed, rank, reportTroubles } from './report.ts'

/** The verdict for `--about`. Its first line is the whole notification, so no later line repeats it. */
export function judgeQuestion(facts: Look, diagnosis: Diagnosis, options: ClusterOptions): Finding {
  const { about, previous } = options
  const told = joinLevels(previous === undefined ? [] : listTold(previous))
  const answer =
    about === 'clients'
      ? askAboutClients(facts, diagnosis)
      : askAboutRedundancy(facts, diagnosis, told, writeCommandLine('what-if', nameCluster(options)))
  const writer = {
    ...answer,
    status: writeCommandLine('status', nameCluster(options)),
    graph: diagnosis.graph,
  }
  const planned = diagnosis.planned
    .slice(0, mostListed)
    .map(each => state('OK', makeRobust(`planned: ${answer.describeCause(each)}`)))
  if (answer.troubles.length === 0)
    return state('OK', writeLine(answer.describeWho([])[0]?.text ?? '', answer.allClear), {
      children: planned,
    })
  const finding = reportTroubles(rank(answer.troubles, told), writer)
  if (previous === undefined) return { ...finding, children: [...finding.children, ...planned] }
  const news = findNews(answer, previous)
  const memory = writeMemory({ ...news, notices: writeNotices(news, previous, writer) })
  return { ...finding, state: news.state, children: [...finding.children, ...planned], memory }
}
