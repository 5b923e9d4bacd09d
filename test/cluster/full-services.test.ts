import { expect, test } from 'vitest'
import type { DirectorView } from '../../lib/checks/lvs-director/director-view.ts'
import { judgeFullServices } from '../../lib/checks/lvs-director/path/judge/settings.ts'
import { summarize } from '../../lib/cluster/wire/summarize.ts'
import { group } from '../../lib/plugin/result/finding.ts'
import { recorded } from '../lab/runner/recorded.ts'
import { Views } from './agreement/views.ts'

/** Returns the causes in a cluster of the lab whose MASTER has real servers between their thresholds, and no other finding. */
function listCauses(scenario: string): string[] {
  const server = { name: '192.0.2.21:8000', connections: 18, upper: 20, lower: 15, state: 'unknown' }
  const full = [{ ...server, key: 'TCP 192.0.2.10:8000', isHashed: false }]
  const view = { facts: { path: { full } }, instances: [] } as unknown as DirectorView
  const found = summarize(group('', judgeFullServices(view)))
  const snapshot = recorded(scenario)
  const reports = snapshot.reports.map(each => {
    if (each.host !== 'd1' || each.target !== '') return each
    return each.check === 'check_lvs_director' ? { ...each, ...found } : { ...each, problems: [] }
  })
  return new Views({ ...snapshot, reports }).status.causes.map(({ cause }) => `${cause.state} ${cause.rule}`)
}

test('real servers close to their uthreshold are the cause if only the request through the VIP fails', () => {
  expect(listCauses('real-servers-full')).toEqual(['CRITICAL real-servers-full'])
})

test('they raise no alarm if that request succeeds', () => {
  expect(listCauses('reload')).toEqual([])
})
