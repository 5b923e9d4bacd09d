import { expect, test } from 'vitest'
import { predictStop } from '../../../../lib/cluster/predict/planned-work.ts'
import { stateOf } from '../../../../lib/cluster/predict/prediction.ts'
import type { Snapshot } from '../../../../lib/cluster/wire/snapshot.ts'
import { readRecording } from '../../../lab/runner/recordings.ts'
import { openSnapshot } from '../../../lab/runner/snapshot-files.ts'
import { Views } from '../../agreement/views.ts'
import { addProblem, makeProblem, replaceKey } from '../../laws/support/snapshots.ts'

const look = openSnapshot(readRecording('shapes/active-directors/healthy').looks.ssh ?? '')
const predict = (snapshot: Snapshot) =>
  new Views(snapshot).failures.find(({ question }) => question.host === '192.0.2.22')

test('the death of a real server breaks its connections on all active directors', () => {
  const views = look.views.map(view => {
    const open = view.host === 'lvs1' ? [3, 3] : [1, 1]
    return {
      ...view,
      kernel: view.kernel && { ...view.kernel, services: [{ key: 'TCP 198.51.100.10:80', open }] },
    }
  })
  expect(predict({ ...look, views })?.broken).toBe(4)
})

test.each([0, 1])('it is not safe if only director %i lacks health checks', at => {
  const sources = look.sources?.map((each, number) =>
    number === at ? replaceKey(each, 'checkers', () => []) : each,
  )
  const verdicts = [look, { ...look, sources }].map(predict).map(each => each && stateOf(each))
  expect(verdicts).toEqual(['OK', 'CRITICAL'])
})

test('mild trouble of the clients does not hide that the router may keep a stopped director', () => {
  const report = look.reports.find(({ host, check }) => host === 'lvs2' && check === 'check_lvs_director')
  const slow = makeProblem('slow-link', 'WARNING', 'eth0 sends at most 200 kbit/s', { clients: 'some fail' })
  const { concerns } = predictStop(new Views(addProblem(look, report ?? expect.fail(), slow)).cluster, 'lvs1')
  expect(concerns.map(({ values }) => values?.reason)).toEqual(
    expect.arrayContaining(['slow-link', 'unmanaged']),
  )
})
