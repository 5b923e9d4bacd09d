import { type Finding, group, state } from '../../core/finding.ts'
import { joinWords, plural } from '../../core/text.ts'
import type { Diagnosis } from '../diagnose/diagnose.ts'
import { aboutOf } from '../model/problems/statements.ts'
import type { Look } from '../wire/look.ts'
import { describeUntested, listTestedStandbys } from './words/local-services.ts'
import { describeStatement } from './words/sentence.ts'

/** The verdict for `--standby`. All other faults have services of their own. */
export function judgeStandbys(facts: Look, { causes, graph }: Diagnosis): Finding {
  const problems = causes
    .flatMap(({ alike, consequences }) => [...alike, ...consequences])
    .filter(({ values }) => values.role === 'standby')
    .map((each): Finding => {
      const { rule, clients, values, actions } = each
      const finding = state(each.state, describeStatement(each, graph), { actions })
      return { ...finding, rule, about: aboutOf(each), clients, values }
    })
  const tested = listTestedStandbys(facts, graph)
  const text =
    tested.length === 0
      ? 'no standby was tested'
      : `${joinWords(tested)} ${plural(tested.length, 'answers', 'answer')} like the VIP`
  const notes = describeUntested(facts, graph).map(each => state('OK', each))
  return problems.length === 0 ? state('OK', text, { children: notes }) : group('the standbys', problems)
}
