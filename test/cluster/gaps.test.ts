import { expect, test } from 'vitest'
import type { FindingOf } from '../../lib/checks/core/finding.ts'
import { withGaps } from '../../lib/checks/runtime/supervise.ts'
import { withoutUntested } from '../../lib/cluster/agent/own-services.ts'
import { readAnswer } from '../../lib/cluster/wire/read-answer.ts'
import { summarize } from '../../lib/cluster/wire/summarize.ts'
import { writeAnswer } from '../../lib/cluster/wire/write-answer.ts'
import { inspect } from '../../lib/host/findings/action.ts'
import { renderText } from '../../lib/plugin/output/render.ts'
import { group, state } from '../../lib/plugin/result/finding.ts'
import { diagnose } from './diagnose.ts'
import { healthy } from './support.ts'

const gap = {
  subject: 'traffic control',
  reason: 'tc has failed',
  actions: [inspect('Run it', 'tc qdisc show')],
}
const style = { service: 'X', verbosity: 0, colour: false }

test('an OK names its gaps in the first line, each once, and shows the way out without -v', () => {
  expect(renderText(withGaps(state('OK', 'all is well'), [gap, gap]), style).split('\n')).toEqual([
    'X OK - all is well (not checked: traffic control)',
    'not checked: traffic control: tc has failed',
    expect.stringContaining('tc qdisc show'),
    '',
  ])
})

test('a gap that the judge has reported is not repeated', () => {
  expect(withGaps(state('UNKNOWN', 'the queues are unknown: tc has failed'), [gap]).unchecked).toBeUndefined()
})

test('the gap of an agent reaches the sentence about the cluster', () => {
  const report = {
    host: 'r1',
    check: 'check_lvs_realserver',
    target: '',
    ...summarize(withGaps(state('OK', 'x'), [gap])),
  }
  const [heard] = readAnswer(writeAnswer({ ...healthy, reports: [report] }))?.reports ?? []
  const {
    state: level,
    sentence,
    remarks,
  } = diagnose({
    ...healthy,
    reports: [...healthy.reports, { ...report, unchecked: heard?.unchecked ?? [] }],
  })
  expect(level).toBe('OK')
  expect(sentence).toMatch(/\(not checked: traffic control for r1\)$/)
  expect(remarks.join()).toContain('tc qdisc show')
})

test('the sentence about a cluster counts only the services that got a request', () => {
  const asked = healthy.reports.filter(({ check }) => check === 'check_vip_service')
  expect(asked.length).toBeLessThan(healthy.layout.services.length)
  expect(diagnose(healthy).sentence).toMatch(
    new RegExp(` ${asked.length} services run .*no request .*:53/udp`),
  )
  const others = healthy.reports.filter(each => !asked.includes(each))
  expect(diagnose({ ...healthy, reports: others }).sentence).not.toContain(' run')
})

test('a standby that was not tested is not a fault of the cluster', () => {
  const untested = { ...state('UNKNOWN', 'not tested'), values: { role: 'untested' as const } }
  const report = {
    check: 'check_lvs_realserver',
    target: '',
    ...summarize(group<FindingOf>('x', [untested])),
  }
  expect(withoutUntested(report)).toMatchObject({ state: 'OK', problems: [] })
})
