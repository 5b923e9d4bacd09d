import { expect, test } from 'vitest'
import { listDisturbances } from '../../scripts/bench/footprint/nagios.ts'
import { type Footprint, renderFootprint } from '../../scripts/bench/footprint/report.ts'
import { planFirstRuns } from '../../scripts/bench/footprint/schedule.ts'
import { type Checked, parseStatus } from '../daemons/status.ts'

/** The standby costs half as much as the master. */
const cost = (logins: number, lines: number, cpuSeconds: number, monitorCpuSeconds: number): Footprint => ({
  directors: [
    { logins, lines, cpuSeconds },
    { logins, lines: lines / 2, cpuSeconds: cpuSeconds / 2 },
  ],
  monitorCpuSeconds,
})
const [idle, release, today] = [cost(0, 0, 20, 10), cost(900, 20_000, 400, 810), cost(60, 2_200, 50, 170)]

test('each ratio is judged with and without the cost of the idle hosts', () => {
  const page: string = renderFootprint({ alone: { idle, release, today }, loaded: {} })
  expect(page).toContain('| this version | 60 / 60 | 2,200 / 1,100 | 50 / 25 (30 / 15) | 170 (160) |')
  expect(page).toContain('| director: logins a minute | 1 | 1.00 met | 1.00 met |')
  expect(page).toContain('| director: lines in the journal | 0.1 | 0.110 **missed** | 0.110 **missed** |')
  expect(page).toContain('| director: CPU time | 0.1 | 0.125 **missed** | 0.079 met |')
  expect(page).toContain('| monitoring host: CPU time | 0.25 | 0.210 met | 0.200 met |')
  expect(page).not.toMatch(/serve|clusters/)
})

test('many clusters share one idle monitoring host, but not their directors', () => {
  const page: string = renderFootprint({
    alone: {},
    loaded: { idle, today, clusters: cost(90, 2_200, 50, 3_610) },
  })
  expect(page).toContain('| each of 20 clusters | 90 / 90 | 2,200 / 1,100 | 50 / 25 (30 / 15) | 181 (180) |')
  expect(page).toMatch(/20 clusters, director: logins .* 1\.50 \*\*missed/)
  expect(page).toMatch(/20 clusters, monitoring host: .* \| 1\.06 met \| 1\.13 \*\*missed/)
})

function makeService(state: number, lastCheck: number): Checked[] {
  const values = `host_name=a service_description=b has_been_checked=1 check_interval=1.0 plugin_output=text current_state=${state} last_check=${lastCheck}`
  return parseStatus(`servicestatus {\n${values.replaceAll(' ', '\n')}\n\t}\n`).services
}

test.each([
  ['green', makeService(0, 1_100), '[990] SERVICE ALERT: a;b;OK;SOFT;2;text', []],
  ['red', makeService(2, 1_100), '', ['a!b: text']],
  ['stalled', makeService(0, 1_000), '', ['a!b has not run in time']],
  ['recovered', makeService(0, 1_100), '[1010] SERVICE ALERT: a;b;OK', ['SERVICE ALERT: a;b;OK']],
  ['missing', [], '', ['Nagios has no services']],
])('a window with a %s service', (_, checks, log, expected) => {
  expect(listDisturbances(checks, log, [1_000, 1_120])).toEqual(expected)
})

test('each cluster begins with Clients, and each other check within its interval', () => {
  const intervals = Object.entries({ Agent: '1', Clients: '1', Ping: '1', Redundancy: '0.5' })
  const checks = ['shop0', 'shop1'].flatMap(host =>
    intervals.map(([service, minutes]) => ({ host, service, all: { check_interval: minutes } })),
  )
  expect([...planFirstRuns(checks).values()]).toEqual([5, 0, 23, 11, 7, 2, 25, 14])
})
