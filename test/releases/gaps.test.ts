import { describe, expect, test } from 'vitest'
import { makeCluster } from '../../lib/cluster/model/cluster.ts'
import { judgeFailover } from '../../lib/cluster/report/failover-check.ts'
import { readAnswer } from '../../lib/cluster/wire/read-answer.ts'
import { writeAnswer } from '../../lib/cluster/wire/write-answer.ts'
import { healthy } from '../cluster/support.ts'

const withGap = (topic: { kind?: string; subject: string }) => ({
  ...healthy,
  reports: healthy.reports.map(each =>
    each.check === 'check_lvs_director'
      ? { ...each, unchecked: [{ ...topic, reason: 'permission denied', actions: [] }] }
      : each,
  ),
})

describe('an agent with other words for a gap', () => {
  // 0.13.0 matches these patterns.
  test.each([
    ['firewall', /filter|traffic control/],
    ['state directory', /^changes since earlier runs$/],
  ])('lets an older monitoring host recognise the kind %s, and a new one show its words', (kind, older) => {
    const snapshot = withGap({ kind, subject: 'other words' })
    const answer = writeAnswer({ ...snapshot, reports: snapshot.reports.filter(each => each.unchecked) })
    expect(JSON.parse(answer).reports[0].unchecked[0].subject).toMatch(older)
    expect(readAnswer(answer)?.reports[0]?.unchecked).toEqual([
      { kind, subject: 'other words', reason: 'permission denied', actions: [] },
    ])
  })
})

test.each([
  [{ kind: 'firewall', subject: 'other words' }, 'UNKNOWN'],
  [{ subject: 'a part of the packet filter' }, 'UNKNOWN'],
  [{ subject: 'traffic control' }, 'UNKNOWN'],
  [{ subject: 'the routes' }, 'OK'],
  [{ kind: 'other', subject: 'the pool image-filter' }, 'OK'],
  [{ kind: 'of a later agent', subject: 'other words' }, 'OK'],
])('with the gap %j, a failover is %s', (topic, state) => {
  expect(judgeFailover(makeCluster(withGap(topic))).state).toBe(state)
})
