import { describe, expect, test } from 'vitest'
import { formatService } from '../../lib/host/addresses/service.ts'
import { parseTable } from '../../lib/host/ipvs/parse/parse-table.ts'
import { readConfig } from '../../lib/host/keepalived-conf/read.ts'
import { writeConfig, writeTable } from '../../scripts/bench/cluster.ts'
import type { BenchPlan } from '../../scripts/bench/commands.ts'
import type { BenchCommand } from '../../scripts/bench/launch.ts'
import {
  renderBeside,
  renderBesideRelease,
  renderFigures,
  renderScale,
  renderServed,
  renderTable,
  renderTargets,
  showRatio,
} from '../../scripts/bench/report.ts'
import { median, medianInterval, quantile, ratioOf } from '../../scripts/bench/statistics.ts'
import { judgeStatus, renderStatus } from '../../scripts/bench/status-report.ts'
import { sourcesOf } from '../support/config-sources.ts'

describe('statistics', () => {
  test.each([
    [[3], 3],
    [[1, 2], 1.5],
    [[9, 1, 5], 5],
    [[4, 1, 3, 2], 2.5],
  ])('the median of %j is %d', (values, expected) => {
    expect(median(values)).toBe(expected)
  })

  test('the median of an empty list is NaN', () => {
    expect(median([])).toBeNaN()
  })

  test('quartiles are interpolated between two values', () => {
    expect(quantile([1, 2, 3, 4], 0.25)).toBe(1.75)
    expect(quantile([1, 2, 3, 4], 1)).toBe(4)
  })

  test('more rounds make the interval of a median narrower', () => {
    const rounds = (count: number) => Array.from({ length: count }, (_, at) => at + 1)
    expect(medianInterval(rounds(3))).toEqual([1, 3])
    expect(medianInterval(rounds(100))).toEqual([41, 60])
  })

  test('ratios are calculated for each round, so one slow round does not matter', () => {
    expect(ratioOf([20, 200, 22], [10, 100, 11])).toEqual({ median: 2, from: 2, to: 2, interval: [2, 2] })
  })
})

describe('report', () => {
  const command = (title: string): BenchCommand => ({ title, words: [title], exits: [0] })
  const [launcher, floor, start, ours, source, peer] = [
    '/bin/true',
    'node -e 0',
    'check_vip_ping, --help',
    'TCP',
    'TCP',
    'check_tcp',
  ].map(command) as [BenchCommand, BenchCommand, BenchCommand, BenchCommand, BenchCommand, BenchCommand]
  const plan: BenchPlan = {
    launcher,
    floor,
    starts: [start],
    checks: [{ ours, source, peers: [peer] }],
    missing: [],
  }
  const cost = (wallMs: number, cpuMs: number, peakMb: number) => [{ wallMs, cpuMs, peakMb }]
  const costs = new Map([
    [launcher, cost(1, 1, 2)],
    [floor, cost(40, 40, 38)],
    [start, cost(42, 40, 38)],
    [ours, cost(52, 56, 40)],
    [source, cost(120, 120, 60)],
    [peer, cost(4, 4, 2)],
  ])

  test('a table', () => {
    expect(renderTable(['call', 'wall'], [['TCP', '1.2']])).toEqual([
      '| call | wall |',
      '| --- | ---: |',
      '| TCP | 1.2 |',
    ])
  })

  test('ratios have two decimal places, but large ones have none', () => {
    expect(showRatio({ median: 1.236, from: 1.2, to: 1.3 })).toBe('1.24 (1.20–1.30)')
    expect(showRatio({ median: 13.6, from: 9.5, to: 15 })).toBe('14 (9.50–15)')
  })

  test('shows which targets were reached', () => {
    expect(renderTargets(plan, costs).slice(2)).toEqual([
      '| TCP, CPU / idle Node | ≤ 1.35 | 1.40 (1.40–1.40) | no |',
      '| check_vip_ping, --help, wall / idle Node | ≤ 1.05 | 1.05 (1.05–1.05) | yes |',
      '| TCP, peak MB | ≤ 55 | 40.0 (40.0–40.0) | yes |',
    ])
  })

  test('a target inside the interval is neither reached nor missed', () => {
    const rounds = [44, 50, 60].map(cpuMs => ({ wallMs: 44, cpuMs, peakMb: 40 }))
    const floors = [40, 40, 40].map(wallMs => ({ wallMs, cpuMs: 40, peakMb: 38 }))
    const varied = new Map([...costs, [ours, rounds], [floor, floors]])
    expect(renderTargets(plan, varied)[2]).toBe(
      '| TCP, CPU / idle Node | ≤ 1.35 | 1.25 (1.10–1.50) | too close to tell |',
    )
  })

  test('compares the CPU time of a check with that of the last release', () => {
    const runs = (cpuMs: number) => [1, 2, 3].map(() => ({ wallMs: 1, cpuMs, peakMb: 1 }))
    const compare = (cpuMs: number) => ({ title: 'drift', today: runs(cpuMs), released: runs(100) })
    expect(renderBesideRelease([70, 80].map(compare)).slice(2)).toEqual([
      '| drift | 70.0 | 100.0 | ≤ 0.75 | 0.70 (0.70–0.70) | yes |',
      '| drift | 80.0 | 100.0 | ≤ 0.75 | 0.80 (0.80–0.80) | no |',
    ])
  })

  test('compares our check with a peer', () => {
    expect(renderBeside(plan, costs)[2]).toBe(
      '| TCP, compared with check_tcp | 13 (13–13) | 14 (14–14) | 20 (20–20) |',
    )
  })

  test('marks memory figures that may be those of the launcher', () => {
    const figures = renderFigures(plan, costs)
    expect(figures).toContain('| TCP, check_tcp | 4.0 | 4.0 | ≤ 2.0 |')
    expect(figures).toContain('| TCP, ours | 52.0 | 56.0 | 40.0 |')
  })

  test('compares each way under Nagios with the plugin in C of the same check, at the same interval', () => {
    const row = (title: string, way: string, cpuMs: number, interval = 10) => ({
      interval,
      title,
      way,
      cpuMs,
      perSecond: 300,
      nagiosMs: 0.1,
    })
    const rows = [
      row('TCP', 'check_tcp', 2),
      row('HTTP', 'check_http', 4),
      row('HTTP', 'check_http', 5, 60),
      row('HTTP', 'serve', 0.4),
    ]
    expect(renderServed(rows).at(-1)).toBe('| HTTP, serve | 300 | 0.40 | 0.10 | 0.10 |')
    expect(renderTargets(plan, costs, [...rows, row('TCP', 'serve', 0.3)]).slice(3, 5)).toEqual([
      '| HTTP in serve, 300 checks a second, CPU / plugin in C | ≤ 0.12 | 0.100 | yes |',
      '| TCP in serve, 300 checks a second, CPU / plugin in C | ≤ 0.12 | 0.150 | no |',
    ])
  })
})

describe('large clusters', () => {
  const scale = (realServers: number, configMs: number) => ({
    realServers,
    configLines: realServers * 6,
    tableLines: realServers,
    configMs,
    tableMs: 1,
    driftMs: 2,
    tableMb: 3,
  })
  test('shows the cost of a line relative to the smallest cluster', () => {
    const [, , first, second] = renderScale([scale(100, 6), scale(1000, 120)])
    expect(first).toBe('| 100 | 6.00 | 1.00 | 1.00 | 1.00 | 3.00 | 2.00 |')
    expect(second).toBe('| 1000 | 120 | 2.00 | 1.00 | 0.10 | 3.00 | 2.00 |')
  })
  test('the measured configuration and table describe the same cluster', () => {
    const sources = sourcesOf(writeConfig(2_500))
    const { model, diagnostics } = readConfig(sources, { configId: 'bench' })
    const { table } = parseTable(writeTable(2_500), 'proc')
    expect(diagnostics).toEqual([])
    expect(model.virtualServers).toHaveLength(125)
    const configured = model.virtualServers.flatMap(each =>
      each.realServers.map(({ address, port }) => [each.name.replace(' ', ':'), address, port]),
    )
    const running = [...(table?.services.values() ?? [])].flatMap(({ service, servers }) =>
      servers.map(({ address, port }) => [formatService(service).replace('TCP ', ''), address, port]),
    )
    expect(running).toEqual(configured)
    expect(running).toHaveLength(2_500)
  })
})

test('a timing of status is shown, and compared with each of its targets', () => {
  const target = { seconds: 12, megabytes: 300, share: 0.5 }
  const timing = { title: 'large', target, seconds: 9, cpuSeconds: 7, megabytes: 310, share: 0.7 }
  expect(renderStatus([timing]).at(-1)).toBe('| large | 9.0 | 7.0 | 310 |')
  expect(judgeStatus([timing])).toEqual([
    '| status, large, seconds | ≤ 12 | 9.00 | yes |',
    '| status, large, peak MB | ≤ 300 | 310 | no |',
    '| status, large, CPU / last release | ≤ 0.5 | 0.70 | no |',
  ])
})
