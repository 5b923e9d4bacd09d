/** A healthy host has a read-only store. */
import { expect, test } from 'vitest'
import { makeCluster } from '../../lib/cluster/model/cluster.ts'
import { judgeFailover } from '../../lib/cluster/report/failover-check.ts'
import { describeUnchecked } from '../../lib/cluster/report/sentences/gaps.ts'
import { renderText } from '../../lib/plugin/output/render.ts'
import { state } from '../../lib/plugin/result/finding.ts'
import { type Gap, stateDirectoryGap } from '../../lib/plugin/result/gap.ts'
import { healthy } from './support.ts'

const gap: Gap = { ...stateDirectoryGap, reason: 'the file system is read-only', actions: [] }

test('a single check names it in its first line', () => {
  const text = renderText(
    { ...state('OK', 'it works'), unchecked: [gap] },
    { service: 'LVS', verbosity: 0, colour: false },
  )
  expect(text).toMatch(/^LVS OK - it works \(not checked: changes since earlier runs\)\n/)
  expect(text).toContain(gap.reason)
})

test('the cluster shows it, but does not doubt the failover', () => {
  const withGap = (topic: Partial<Gap>) =>
    makeCluster({
      ...healthy,
      reports: healthy.reports.map(each =>
        each.check === 'check_lvs_director' ? { ...each, unchecked: [{ ...gap, ...topic }] } : each,
      ),
    })
  const listReasons = (topic: Partial<Gap>): string[] =>
    (judgeFailover(withGap(topic)).unchecked ?? []).map(({ reason }) => reason)
  expect(describeUnchecked(withGap(stateDirectoryGap)).join()).toContain(gap.reason)
  expect(listReasons(stateDirectoryGap)).not.toContain(gap.reason)
  expect(listReasons({ subject: 'other words' })).not.toContain(gap.reason)
  expect(listReasons({ kind: 'other', subject: 'the routes' })).toContain(gap.reason)
})
