import { expect, test } from 'vitest'
import { listDisturbances, type MonitoringResult } from '../../scripts/bench/footprint/monitoring.ts'
import { type Footprint, renderFootprint } from '../../scripts/bench/footprint/report.ts'
import { planFirstRuns } from '../../scripts/bench/footprint/schedule.ts'

/** The standby costs half as much as the master. */
const cost = (logins: number, lines: number, cpuSeconds: number, monitorCpuSeconds: number): Footprint => ({
  directors: [
    { logins, lines, cpuSeconds, megabytes: 30 + logins / 10 },
    { logins, lines: lines / 2, cpuSeconds: cpuSeconds / 2, megabytes: 30 },
  ],
  monitorCpuSeconds,
  monitorMegabytes: 20 + logins,
})
const [idle, release, today] = [cost(0, 0, 20, 10), cost(60, 2_200, 45, 210), cost(60, 2_200, 50, 170)]

test('each ratio is judged with and without the cost of the idle hosts', () => {
  const page: string = renderFootprint({ alone: { idle, release, today }, loaded: {} })
  expect(page).toContain(
    '| this version | 60 / 60 | 2,200 / 1,100 | 50 / 25 (30 / 15) | 170 (160) | 36 / 30 (6 / 0) | 80 (60) |',
  )
  expect(page).toContain('| this version, director: logins a minute | 1 | 1.00 met | 1.00 met |')
  expect(page).toContain('| this version, director: CPU time | 1 | 1.11 **missed** | 1.20 **missed** |')
  expect(page).toContain('| this version, monitoring host: CPU time | 1.25 | 0.81 met | 0.80 met |')
  expect(page).not.toMatch(/Icinga|clusters/)
})

test('this version is also compared with the plugins in C', () => {
  const handbook = cost(60, 2_600, 35, 130)
  const page: string = renderFootprint({ alone: { idle, handbook, today }, loaded: {} })
  expect(page).toContain('director: CPU time against the plugins in C | 1.8 | 1.43 met | 2.00 **missed** |')
  expect(page).toContain('host: CPU time against the plugins in C | 1 | 1.31 **missed** | 1.33 **missed** |')
})

test('many clusters share one idle monitoring host, but not their directors', () => {
  const page: string = renderFootprint({
    alone: {},
    loaded: { idle, 'two-clusters': cost(60, 2_200, 50, 330), clusters: cost(90, 2_200, 50, 3_610) },
  })
  expect(page).toContain(
    '| Icinga 2.14: each of 20 clusters | 90 / 90 | 2,200 / 1,100 | 50 / 25 (30 / 15) | 181 (180) |',
  )
  expect(page).toMatch(/20 clusters, director: logins .* 1\.50 \*\*missed/)
  expect(page).toMatch(/20 clusters, monitoring host: .* \| 1\.09 met \| 1\.13 \*\*missed/)
})

const green: MonitoringResult = {
  name: 'a!b',
  state: 0,
  output: 'text',
  lastCheck: 1_100,
  lastChange: 990,
  intervalMinutes: 1,
}

test.each([
  ['green', [green], []],
  ['red', [{ ...green, state: 2 }], ['a!b: text']],
  ['stalled', [{ ...green, lastCheck: 1_000 }], ['a!b has not run in time']],
  ['recovered', [{ ...green, lastChange: 1_010 }], ['a!b has changed its state']],
  ['missing', [], ['the monitoring system has no services']],
])('a window with a %s service', (_, results, expected) => {
  expect(listDisturbances(results, [1_000, 1_120])).toEqual(expected)
})

test('each cluster begins with Clients, and each other check within its interval', () => {
  const intervals = Object.entries({ Agent: '1', Clients: '1', Ping: '1', Redundancy: '0.5' })
  const checks = ['shop0', 'shop1'].flatMap(host =>
    intervals.map(([service, minutes]) => ({ host, service, all: { check_interval: minutes } })),
  )
  expect([...planFirstRuns(checks).values()]).toEqual([5, 0, 23, 11, 7, 2, 25, 14])
})
