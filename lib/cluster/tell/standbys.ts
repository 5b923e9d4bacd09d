import { type Finding, group, state } from '../../core/finding.ts'
import { joinWords, plural } from '../../core/text.ts'
import { describeStatement } from '../model/names.ts'
import { aboutOf } from '../model/problem.ts'
import type { Story } from './story.ts'
import { describeUntested, listTestedStandbys } from './words/local-services.ts'

/** The verdict for `--standby`. All other faults have services of their own. */
export function judgeStandbys({ cluster, causes }: Story): Finding {
  const problems = causes
    .flatMap(({ alike, consequences }) => [...alike, ...consequences])
    .filter(({ values }) => values.role === 'standby')
    .map((each): Finding => {
      const { rule, clients, values, actions } = each
      const finding = state(each.state, describeStatement(each, cluster), { actions })
      return { ...finding, rule, about: aboutOf(each), clients, values }
    })
  const tested = listTestedStandbys(cluster)
  const text =
    tested.length === 0
      ? 'no standby was tested'
      : `${joinWords(tested)} ${plural(tested.length, 'answers', 'answer')} like the VIP`
  const notes = describeUntested(cluster).map(each => state('OK', each))
  return problems.length === 0 ? state('OK', text, { children: notes }) : group('the standbys', problems)
}
