import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { version } from '../../lib/checks/version.ts'
import { renderStatusJson } from '../../lib/cluster/commands/status/output/data.ts'
import { makeStatus } from '../../lib/cluster/commands/status/output/status.ts'
import { emptyLayout } from '../../lib/cluster/load/plan/layout.ts'
import { migrateSavedSnapshot } from '../../lib/cluster/migrate/snapshot.ts'
import { castToKnownValues } from '../../lib/cluster/rules/findings.ts'
import { readAnswer } from '../../lib/cluster/wire/read-answer.ts'
import {
  readSavedSnapshot,
  type SavedSnapshot,
  savedSnapshotLimit,
  writeSavedSnapshot,
} from '../../lib/cluster/wire/saved-snapshot.ts'
import type { Snapshot } from '../../lib/cluster/wire/snapshot.ts'
import { fix } from '../../lib/host/findings/action.ts'
import { directorConfig } from '../lab/topologies/lvs/config.ts'
import { largeConfig } from '../support/large-cluster.ts'
import { bySweep } from '../support/sweep.ts'
import { buildCluster, listClosest, plain, smallest } from './generated/cluster.ts'
import { type FaultName, faults } from './generated/faults.ts'
import { runChecks } from './generated/run-checks.ts'
import { balancing, pair, synced, tracking } from './lvs-failover/cluster.ts'
import { lookAt } from './saved-snapshots.ts'
import { healthy, reportOf, show } from './support.ts'

const fixtures = join(import.meta.dirname, '../fixtures')
const readFixture = (path: string) => readFileSync(join(fixtures, path), 'utf8')
const good = `${JSON.stringify(migrateSavedSnapshot(JSON.parse(readFixture('saved-looks/format-1.json'))))}\n`
const nothing: Snapshot = { layout: emptyLayout('lvs'), began: 1, ended: 2, reports: [], views: [] }

function expectSame(saved: SavedSnapshot): void {
  expect(readSavedSnapshot(writeSavedSnapshot(saved))).toEqual({ ok: true, value: saved })
}

describe('comes back as it was', () => {
  test.each([
    ['trackers', pair(tracking(-60), { failing: ['chk_haproxy'] })],
    ['a sync daemon', synced(5, 3)],
    ['a silent director', pair(balancing(), {}, { isSilent: true })],
    ['every kind of virtual server', [{ config: directorConfig('d1') }, { config: directorConfig('d2') }]],
    ['a problem instead of results', []],
  ])('a live run with %s', async (_, directors) => expectSame({ snapshot: await lookAt(directors) }))

  const virtualServers = bySweep(25, 500)
  test(`a live run with ${4 * virtualServers} real servers`, async () => {
    const directors = [
      { config: largeConfig('lvs1', virtualServers) },
      { config: largeConfig('lvs2', virtualServers) },
    ]
    const snapshot = await lookAt(directors, '', '-t', '600')
    expect(snapshot.layout.realServers).toHaveLength(4 * virtualServers)
    expectSame({ snapshot })
  })

  test('a generated cluster with each fault', async () => {
    for (const name of Object.keys(faults) as FaultName[])
      for (const outline of listClosest(name).slice(0, 1))
        expectSame({ snapshot: await runChecks(buildCluster(outline, smallest, plain)) })
  })

  test('the answers of the agents of each release', () => {
    const paths = globSync('releases/*/answers/*.json', { cwd: fixtures })
    expect(paths).toContain('releases/0.2.0/answers/killed-d1.json')
    for (const path of paths) {
      const { view, reports, format: _, ...rest } = readAnswer(readFixture(path)) ?? expect.fail(path)
      const own = {
        reports: reports.map(each => ({ ...each, host: 'd1' })),
        views: [{ ...view, host: 'd1' }],
      }
      expectSame({ snapshot: { ...nothing, ...rest, ...own } })
    }
  })

  test('the results of one host, which no answer of an agent could carry', () => {
    const long = 'a\x1b\u202e\udc80 '.repeat(4_000)
    const values = { a: Number.NaN, b: Infinity, c: -Infinity, d: undefined, long }
    const report = reportOf({ host: 'constructor', check: 'check_ipvs_drift' }, 'not-checked', long, {
      values: castToKnownValues(values),
      actions: [fix(long, long)],
    })
    const metrics = [Number.NaN, undefined, 0].map(value => ({ label: 'x', value, unit: '' }) as const)
    const snapshot: Snapshot = {
      ...nothing,
      layout: { ...nothing.layout, isOneHost: true },
      reports: [{ ...report, metrics, certificateEnd: Date.parse('9999-12-31') }],
      views: [
        {
          host: 'constructor',
          manager: { isContainer: true, config: '/a', folder: '/b', logNamespace: 'c' },
        },
      ],
    }
    expectSame({ snapshot })
    expect(writeSavedSnapshot({ snapshot })).toMatch(/^[ -~]+\n$/)
  })

  test('the other clusters, also if there is none', () => {
    expectSame({ snapshot: nothing, others: [healthy, nothing], remarks: ['a remark'], since: 60 })
    expectSame({ snapshot: nothing, others: [] })
    expect(JSON.parse(writeSavedSnapshot({ snapshot: nothing }))).toEqual({
      format: 2,
      version,
      snapshot: nothing,
    })
  })
})

test('a file of format 1 gives its answer, and so does that of each release', () => {
  const open = (path: string): string => {
    const read = readSavedSnapshot(readFixture(path))
    return read.ok ? show(read.value.snapshot) : expect.fail(`${path}: ${read.text}`)
  }
  expect(open('saved-looks/format-1.json')).toContain('keepalived on lvs2 is not running')
  for (const path of globSync('releases/*/look.json', { cwd: fixtures }))
    expect(open(path)).toContain('shop is CRITICAL')
})

test.each([
  ['a byte order mark', `\ufeff${good}`],
  ['indentation and CRLF', JSON.stringify(JSON.parse(good), null, 2).replaceAll('\n', '\r\n')],
  [
    'keys of a later version',
    good.replaceAll('{"host":', '{"later":[{}],"host":').replace('{', '{"later":1,'),
  ],
  ['__proto__', good.replaceAll('{"name":', '{"__proto__":{"isBehindNat":true},"name":')],
])('ignores %s', (_, text) => {
  expect(text).not.toBe(good)
  expect(readSavedSnapshot(text)).toStrictEqual({ ok: true, value: Object(readSavedSnapshot(good)).value })
})

/** The good file with another value at this path. */
function change(path: string, value: unknown): string {
  const file = JSON.parse(good)
  const keys = path.split(/[.[\]]+/).filter(Boolean)
  keys.slice(0, -1).reduce((parent, key) => parent[key], file)[keys.at(-1) ?? ''] = value
  return JSON.stringify(file)
}

describe('refuses', () => {
  const { snapshot: look } = JSON.parse(good)
  const manyDirectors = Array.from({ length: 101 }, (_, at) => ({ name: `d${at}`, addresses: [] }))

  test.each<[string, () => string]>([
    ['it is empty', () => '\ufeff\r\n'],
    ["it is not JSON: it begins with 'shop is OK\\x1b'", () => 'shop is OK\x1b'],
    ['it is cut off or damaged: Expected property name', () => good.slice(0, 1)],
    ['it is cut off or damaged', () => good.slice(0, 1_000)],
    ['it is cut off or damaged: Unexpected non-whitespace character', () => good + good],
    ["it is cut off or damaged: Unexpected token 'x'", () => good.replace('2', 'x')],
    ['it is JSON, but not a saved snapshot', () => 'null'],
    [
      'it is the output of status --output json, not a saved snapshot',
      () => renderStatusJson(makeStatus(healthy)),
    ],
    ['a later version has saved it, in format 3', () => '{"format":3}'],
    ['it has an invalid value at format', () => change('format', '1')],
    [
      "it has an invalid value at snapshot.views: it has 'lvs1' twice",
      () => change('snapshot.views', [look.views[0], look.views[0]]),
    ],
    [
      'it has an invalid value at snapshot.layout.directors: the limit is 100',
      () => change('snapshot.layout.directors', manyDirectors),
    ],
    ['it is larger than the limit of 64 MB', () => `"${'a'.repeat(savedSnapshotLimit)}"`],
    ['it is larger than the limit of 1,000,000 objects', () => '['.repeat(1_000_001)],
    ['it is larger than the limit of 4,000,000 values', () => `[${'0,'.repeat(4_000_001)}0]`],
  ])('%s', (text, make) =>
    expect(readSavedSnapshot(make())).toMatchObject({ ok: false, text: expect.stringContaining(text) }),
  )

  test('a small file that would take long to answer', () => {
    const many = <Item>(length: number, make: (name: string) => Item) =>
      Array.from({ length }, (_, at) => make(`n${at}`))
    const read = (more: object): string =>
      Object(readSavedSnapshot(change('snapshot', { ...look, ...more }))).text
    const layout = { ...look.layout, realServers: many(10_001, name => ({ name, addresses: [] })) }
    expect(read({ layout })).toBeUndefined()
    expect(read({ layout: { ...layout, directors: manyDirectors.slice(1) } })).toContain(
      'pairs of a director and a part',
    )
    const problems = many(500, () => ({ rule: 'a', state: 'CRITICAL', text: '' }))
    expect(read({ layout, reports: many(10, () => ({ ...look.reports[0], problems })) })).toContain(
      'pairs of a real server and a problem',
    )
    const [{ model, ...source }] = look.sources
    const [{ candidate, ...instance }] = model.instances
    const instances = many(1_001, name => {
      const watches = [{ ...candidate.conduct.watches[0], name }]
      return { ...instance, name, candidate: { ...candidate, conduct: { ...candidate.conduct, watches } } }
    })
    expect(read({ sources: [{ ...source, model: { ...model, instances } }] })).toContain(
      'pairs of a tracker and an instance',
    )
  })

  test('a file that ends anywhere too early', () => {
    for (let end = 1; end < good.length - 2; end += 7)
      expect(Object(readSavedSnapshot(good.slice(0, end))).text).toMatch(/^it is cut off/)
  })

  // In the answer of an agent, most of these would be dropped.
  test.each<[string, unknown]>([
    ['snapshot.ended', 1e16],
    ['snapshot.layout', undefined],
    ['snapshot.reports[0].check', 'constructor'],
    ['snapshot.reports[0].state', 'FINE'],
    ['snapshot.views[0].kernel', 1],
    ['snapshot.views[0].instances[0].standing.priority', 256],
    ['snapshot.sources[0].description.loaded', 'perhaps'],
    ['snapshot.sources[0].model.virtualServers[0].realServers[0].address', 'web1'],
    ['snapshot.sources[0].model.virtualServers[0].realServers[0].checkers[0].publicQuestion', 1],
    ['since', -1],
  ])('an invalid %s', (path, value) => {
    expect(Object(readSavedSnapshot(change(path, value))).text?.split(':')[0]).toBe(
      `it has an invalid value at ${path}`,
    )
  })
})
