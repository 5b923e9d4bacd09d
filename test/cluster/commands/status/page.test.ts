import { describe, expect, test } from 'vitest'
import { addRuns, type ChartSamples, maxRuns } from '../../../../lib/cluster/commands/status/page/board.ts'
import { toneOf } from '../../../../lib/cluster/commands/status/page/symbols.ts'
import { listForecasts } from '../../../../lib/cluster/predict/single-failures/forecasts.ts'
import type { Report } from '../../../../lib/cluster/wire/report.ts'
import type { Snapshot } from '../../../../lib/cluster/wire/snapshot.ts'
import { readSnapshot } from '../../../lab/runner/recorded.ts'
import { openSnapshot } from '../../../lab/runner/snapshot-files.ts'
import { readWallScene } from '../../../lab/wall/wall.ts'
import { weak } from '../../metrics/scenes.ts'
import { ask } from '../../pager/support.ts'
import { makePair, virtualServer } from '../../predict/services/pair.ts'
import { healthy, recorded, show, withFacts, withReports } from '../../support.ts'
import { boardOf, readTwoVips, renderClusters, renderRuns } from './pages.ts'
import { addThirdDirector, makeLarge, rename } from './variants.ts'

const wall = readWallScene()

function listVerdicts(facts: Snapshot): string[] {
  const { clients, reserve } = boardOf(facts).verdicts
  return [clients, reserve].map(each => `${toneOf(each)}: ${each.title}`)
}

describe('the two verdicts', () => {
  test.each([
    ['reload', 'OK: Test requests succeed', 'OK: Standby is ready'],
    ['host-gone', 'OK: Test requests succeed', 'WARNING: No redundancy'],
    ['standby-vrrp-stopped', 'OK: Test requests succeed', 'WARNING: No redundancy'],
    ['unicast-copied', 'OK: Test requests succeed', 'WARNING: No redundancy'],
    ['service-stopped', 'OK: Test requests succeed', 'WARNING: Redundancy is reduced'],
    ['config-unreadable', 'neutral: Some clients are not tested', 'UNKNOWN: Redundancy: unknown'],
    ['no-master', 'CRITICAL: Clients are not served', 'neutral: No redundancy'],
    ['wrong-page', 'CRITICAL: Some requests fail', 'neutral: Standby is running'],
    ['slow-page', 'WARNING: Clients wait too long', 'neutral: Standby is running'],
    ['keepalived-killed', 'WARNING: Clients are at risk', 'neutral: No redundancy'],
  ])('%s has the states of the pager', (name, ...expected) => {
    const facts = recorded(name)
    const { clients, reserve } = boardOf(facts).verdicts
    expect(listVerdicts(facts)).toEqual(expected)
    expect([clients.state, reserve.state]).toEqual(
      ['clients', 'redundancy'].map(about => ask(facts, '--about', about).state),
    )
  })

  test('are not green without a proof', () => {
    const { layout } = healthy

    expect(listVerdicts({ ...healthy, problem: { text: 'no site file' } })).toEqual([
      'UNKNOWN: Clients: unknown',
      'UNKNOWN: Redundancy: unknown',
    ])
    expect(listVerdicts(makeLarge(1))[0]).toBe('neutral: Clients are not tested')
    expect(
      [
        { ...healthy, layout: { ...layout, directors: layout.directors.slice(0, 1) } },
        { ...healthy, planned: ['d2'] },
        { ...weak, isLate: true as const },
      ].map(facts => listVerdicts(facts)[1]),
    ).toEqual(['neutral: No standby', 'neutral: In maintenance', 'neutral: Redundancy is not tested'])
  })
})

test('real servers with the same result share one forecast', () => {
  const forecasts = listForecasts(makePair(virtualServer()))
  expect(forecasts.map(({ condition }) => condition)).toContain('web1 or web2 or web3 dies')
})

test('a healthy page shows its numbers, each single failure, and what has happened', () => {
  const text = renderRuns([wall.healthy, wall.failedOver], wall.back).replace(/<[^>]+>/g, ' ')
  expect(text).toMatch(
    /3 runs since.*Slowest answer +[\d.]+ m?s.*Certificate +\d+ days.*Last failover +\d+ \w+ ago/s,
  )
  expect(text).toMatch(/lvs1 dies[^\n]*lvs2 takes over within/)
  expect(text).toMatch(/the VIPs moved to lvs1.*No redundancy/s)
})

test.each([1, 500])(
  '2,000 real servers in %d services make a small page, with the broken one first',
  count => {
    const page = renderClusters(makeLarge(count))
    expect(page.length).toBeLessThan(40_000)
    expect(/<ul class="servers.*?<\/ul>/s.exec(page)?.[0]).toContain('web1999</b> <span>missing')
  },
)

describe('websites on two VIPs', () => {
  const readText = (facts: Snapshot): string => renderClusters(facts).replace(/(?:<[^>]+>|\s)+/g, ' ')

  test('the page shows the certificate that expires first, and not the default one', () => {
    const text: string = readText(readTwoVips('healthy'))
    expect(text).toContain('Certificate 39 days shop.example.com Last failover')
    expect(text).toContain('certificate: 39 days (shop.example.com)')
    expect(text).not.toContain('89 days')
  })

  test('each VIP shows its own traffic, also with the same fault', () => {
    const text: string = readText(readTwoVips('shop-down'))
    expect(text.match(/(?<=shop\.example\.com )\d+ req\/\w+/g)).toEqual(['40 req/min', '2 req/s'])
    expect(text).not.toContain('shared pools')
  })

  test('if one director has both VIPs, each card names the other one beside their common numbers', () => {
    const after: string = readSnapshot('booted/haproxy-websites/fail-lb1')
    expect(readText(openSnapshot(after)).match(/(?<=shared pools include )\S+/g)).toEqual([
      '192.0.2.11:443',
      '192.0.2.10:443',
    ])
  })

  test('the forecasts name the present fault once, after the failures that add harm', () => {
    const text: string = readText(readTwoVips('shop-down'))
    expect(text).toMatch(
      /If one more thing fails.*cache1 dies not safe.*other failures the present fault remains/,
    )
    expect(text.match(/fault remains|nothing changes|are safe/g)).toEqual(['fault remains'])
    expect(readText(readTwoVips('healthy'))).toContain('If one thing fails 12 of 17 are safe')
  })
})

test('the numbers of the page do not hide a real server or a connection', () => {
  expect(renderClusters(recorded('no-master'))).toContain('· 5 real servers')
  expect(renderClusters(makeLarge(1))).toContain('web1</b> <span>&#60;1&#8239;%')
})

test('a UDP service without an answer is never drawn as one that answers', () => {
  const findCard = (facts: Snapshot) =>
    /:53\/udp<\/b><span class="time">([^<]*)/.exec(renderClusters(facts))?.[1]
  const reports = healthy.reports.filter(({ protocol }) => protocol !== 'UDP')
  const silent = { ...healthy, reports }
  const sent: Report = {
    host: '192.0.2.10',
    check: 'check_vip_service',
    target: '',
    port: 53,
    protocol: 'UDP',
    state: 'OK',
    problems: [],
    metrics: [{ label: 'time', value: undefined, unit: 's' }],
  }
  expect([silent, withReports(silent, withFacts(sent))].map(findCard)).toEqual([
    'not checked',
    'not confirmed',
  ])
})

test('a fault moves no cluster on the first screen, but its full page comes first', () => {
  const page = renderClusters(rename(recorded('no-master'), 'site10'), rename(healthy, 'site9'))
  expect(page.match(/site\d+(?=<\/a>|<\/h1>)/g)).toEqual(['site9', 'site10', 'site10', 'site9'])
})

test('--every forgets old runs, and clusters that are gone', () => {
  const board = boardOf(healthy)
  let runs: ChartSamples = addRuns(new Map(), [boardOf(rename(healthy, 'gone'))])
  for (let run = 0; run < 2 * maxRuns; run++) runs = addRuns(runs, [board])
  expect([...runs].map(([name, { length }]) => [name, length])).toEqual([['shop', maxRuns]])
})

test('a terminal draws three directors side by side, and leads the line through the MASTER', () => {
  expect(show(addThirdDirector(recorded('host-gone')))).toContain(`
  └──────────────────────────┐
╔════════════════════════╗ ┌─┴──────────────────────┐ ┌────────────────────────┐
║ d1  no answer          ║ │ d2  MASTER             │ │ d3  BACKUP             │
║ CRITICAL, cause        ║ │                        │ │                        │
╚════════════════════════╝ └─┬──────────────────────┘ └────────────────────────┘
  ┌──────────────────────────┘
`)
})
