import { expect, test } from 'vitest'
import { makeCluster } from '../../lib/cluster/model/cluster.ts'
import { judgeFailover } from '../../lib/cluster/report/failover-check.ts'
import { healthy } from '../cluster/support.ts'

const withGap = (topic: { kind?: string; subject: string }) => ({
  ...healthy,
  reports: healthy.reports.map(each =>
    each.check === 'check_lvs_director'
      ? { ...each, unchecked: [{ ...topic, reason: 'permission denied', actions: [] }] }
      : each,
  ),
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
