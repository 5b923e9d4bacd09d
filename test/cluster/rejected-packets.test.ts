import { expect, test } from 'vitest'
import type { DirectorView } from '../../lib/checks/lvs-director/director-view.ts'
import type { Bottleneck } from '../../lib/checks/lvs-director/path/facts.ts'
import { judgeRejections } from '../../lib/checks/lvs-director/path/judge/rejections.ts'
import { stateOf } from '../../lib/cluster/predict/prediction.ts'
import { summarize } from '../../lib/cluster/wire/summarize.ts'
import { group } from '../../lib/plugin/result/finding.ts'
import { master } from '../checks/lvs-director/edits.ts'
import { withRejections } from '../checks/lvs-director/path-problems.ts'
import { recorded } from '../lab/runner/recorded.ts'
import { Views } from './agreement/views.ts'

/** A healthy cluster of the lab, whose MASTER rejects large packets. */
function viewRejections(setBy: Bottleneck['setBy']): Views {
  const view = { facts: master(withRejections({ setBy })).local } as DirectorView
  const found = summarize(group('', judgeRejections(view)))
  const snapshot = recorded('reload')
  const reports = snapshot.reports.map(each =>
    each.host === 'd1' && each.check === 'check_lvs_director' && each.target === ''
      ? { ...each, ...found }
      : each,
  )
  return new Views({ ...snapshot, reports })
}

test('rejected large packets reach the verdict about clients', () => {
  const views: Views = viewRejections('tunnel')
  expect(views.check('clients').state).toBe('WARNING')
  expect(views.status.causes.map(({ cause }) => cause.rule)).toEqual(['large-packets-rejected'])
})

test.each([
  ['tunnel', 'CRITICAL'],
  ['route', 'UNKNOWN'],
] as const)('after a failover, a narrow %s is %s', (setBy, state) => {
  const death = viewRejections(setBy).failures.find(({ condition }) => condition === 'd1 dies')
  expect(death && stateOf(death)).toBe(state)
})
