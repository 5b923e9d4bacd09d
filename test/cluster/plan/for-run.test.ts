import { expect, test } from 'vitest'
import { makeClusterPlan } from '../../../lib/cluster/load/plan/make-cluster-plan.ts'
import { pair, siteOf } from '../../support/plan.ts'

test.each([
  ['later', '', true],
  ['at once if the site file has options for them', 'options: { check_lvs_realserver: { port: 81 } }', false],
])('a run plans the same services of its real servers, %s', (_, yaml, isLater) => {
  const whole = makeClusterPlan(pair, siteOf(yaml))
  const forRun = makeClusterPlan(pair, siteOf(yaml), undefined, undefined, true)
  expect(forRun.services.length < whole.services.length).toBe(isLater)
  expect(forRun.notes).toEqual(whole.notes)
  for (const { name } of whole.hosts.filter(({ kind }) => kind !== 'VIP')) {
    const own = forRun.planLater?.(name) ?? forRun.services.filter(({ host }) => host === name)
    expect(own).toEqual(whole.services.filter(({ host }) => host === name))
  }
})
