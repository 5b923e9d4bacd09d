import { readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { describe, expect, test } from 'vitest'
import { parseTable } from '../../../../lib/host/ipvs/parse/parse-table.ts'
import { parseProcessorStatistics, parseStatistics } from '../../../../lib/host/ipvs/parse/statistics.ts'
import type { Table } from '../../../../lib/host/ipvs/parse/table.ts'
import { describeProblems } from './problems.ts'
import { shownBy, sorted } from './shown.ts'

const folder = fileURLToPath(new URL('../../../fixtures/ipvs/', import.meta.url))

function read(name: string): string {
  return readFileSync(`${folder}${name}.txt`, 'utf8')
}

function parse(name: string, source?: Table['source']): Table {
  const { table, problem } = parseTable(read(name), source)
  if (table === undefined) throw new Error(`${name}: ${problem.text}`)
  return table
}

/** The details that all three sources show. This kernel writes times to /proc in jiffies, 100 a second. */
function common(table: Table): unknown {
  const unit = table.source === 'proc' ? 100 : 1
  return sorted(shownBy(shownBy(table, 'proc'), 'save')).map(({ flags: _, persistence, ...entry }) => ({
    ...entry,
    persistence: persistence && { ...persistence, timeout: persistence.timeout / unit },
  }))
}

describe('three sources of the same moment give the same table', () => {
  const table: readonly [string, string, string][] = [
    ['running', 'proc', 'save'],
    ['running', 'proc', 'list'],
    ['running', 'save', 'list'],
    ['running', 'list', 'list-nosort'],
    ['server-failed', 'proc', 'save'],
    ['server-failed', 'proc', 'list'],
    ['oddities', 'proc', 'save'],
    ['oddities', 'proc', 'list'],
    ['oddities', 'save', 'list'],
  ]
  test.each(table)('%s: %s and %s', (moment, one, other) => {
    expect(common(parse(`${moment}/${one}`))).toEqual(common(parse(`${moment}/${other}`)))
  })

  test('flags and engines are the same in -Sn and -Ln', () => {
    for (const moment of ['running', 'server-failed', 'oddities']) {
      const [save, list] = [parse(`${moment}/save`), parse(`${moment}/list`)]
      expect(sorted(shownBy(list, 'save'))).toEqual(sorted(shownBy(save, 'save')))
    }
  })

  test('connections are the same in proc and -Ln', () => {
    const [proc, list] = [parse('server-failed/proc'), parse('server-failed/list')]
    const servers = (table: Table) => sorted(table).map(({ key, servers: each }) => [key, each])
    expect(servers(proc)).toEqual(servers(list))
  })
})

test('the whole table of ipvsadm -Ln', () => {
  const { source, services } = parse('running/list')
  expect(source).toBe('list')
  expect([...services.keys()]).toEqual([
    'TCP 10.99.0.100:25',
    'TCP 10.99.0.100:80',
    'TCP 10.99.0.100:8080',
    'TCP 10.99.0.100:8081',
    'TCP 10.99.0.100:8082',
    'UDP 10.99.0.100:53',
    'TCP [fd99::100]:80',
    'FWM 1',
    'FWM 2 IPv6',
  ])
  expect(services.get('TCP 10.99.0.100:8080')).toEqual({
    service: { kind: 'address', protocol: 'TCP', family: 4, address: '10.99.0.100', port: 8080 },
    ...{ scheduler: 'wlc', flags: [], onePacket: false, persistence: { timeout: 60, granularity: 24 } },
    servers: [
      { family: 4, address: '10.99.0.21', port: 8080, forward: 'DR', weight: 3, active: 0, inactive: 0 },
      { family: 4, address: '10.99.0.22', port: 8080, forward: 'DR', weight: 3, active: 0, inactive: 6 },
    ],
  })
  expect(services.get('FWM 1')).toMatchObject({ scheduler: 'sh', flags: ['sh-fallback', 'sh-port'] })
  expect(services.get('UDP 10.99.0.100:53')).toMatchObject({ onePacket: true })
})

test('a mark in /proc/net/ip_vs has the family of its real servers', () => {
  const { services } = parse('running/proc')
  expect(services.get('FWM 2 IPv6')?.servers).toMatchObject([{ family: 6, address: 'fd99::21', port: 0 }])
  expect(services.get('FWM 2 IPv6')?.familyAssumed).toBeUndefined()
  expect(services.get('TCP [fd99::100]:80')?.onePacket).toBeUndefined()
})

test('engines and masks in ipvsadm -Sn', () => {
  const { services } = parse('oddities/save')
  expect(services.get('TCP 192.0.2.1:5060')?.persistence).toEqual({
    ...{ timeout: 300, granularity: 32, engine: 'sip' },
  })
  expect(services.get('UDP [2001:db8::1]:53')?.persistence).toEqual({ timeout: 50, granularity: 64 })
})

test('persistence timeouts in /proc/net/ip_vs are jiffies', () => {
  const { persistence } = parse('running/proc').services.get('TCP 10.99.0.100:8080') ?? {}
  expect(persistence).toEqual({ timeout: 6_000, granularity: 24 })
})

test.each([
  ['empty/proc', undefined],
  ['empty/list', undefined],
  ['empty/save', 'save'],
] as const)('an empty table: %s', (name, source) => {
  expect(parse(name, source).services.size).toBe(0)
})

test('the wording for texts that are not a table', async () => {
  const names = [
    'empty/save',
    ...['not-root/save', 'not-root/list', 'no-module/save', 'no-module/list', 'no-module/proc'],
    ...['save-names', 'list-names', 'list-one-service', 'list-one-mark', 'list-no-such-service'].map(
      name => `running/${name}`,
    ),
    ...['stats', 'stats-exact', 'rate', 'thresholds', 'persistent-conn', 'timeout', 'daemon'].map(
      name => `running/list-${name}`,
    ),
    ...['connections', 'proc-connections', 'proc-statistics', 'proc-statistics-percpu'].map(
      name => `running/${name}`,
    ),
  ]
  const problems = names.map(name => [name, parseTable(read(name)).problem] as const)
  await expect(describeProblems(problems)).toMatchFileSnapshot('wording-fixtures.txt')
  expect(problems.filter(([, problem]) => problem === undefined)).toEqual([])
})

test('/proc/net/ip_vs_stats', () => {
  const text = read('running/proc-statistics')
  expect(parseStatistics(text)).toEqual({
    ...{ connections: 51, packetsIn: 291, packetsOut: 11, bytesIn: 20_105, bytesOut: 1008 },
  })
  for (const other of [text.slice(0, 150), read('running/proc-statistics-percpu'), read('not-root/list'), ''])
    expect(parseStatistics(other)).toBeUndefined()
})

test('/proc/net/ip_vs_stats_percpu', () => {
  const text = read('running/proc-statistics-percpu')
  const second = '  A        1        2        3                4                5\n'
  expect(parseProcessorStatistics(text.replace('  ~', `${second}  ~`))).toEqual({
    ...{ connections: 52, packetsIn: 293, packetsOut: 14, bytesIn: 20_109, bytesOut: 1013 },
  })
  for (const other of [text.slice(0, 150), read('running/proc-statistics'), ''])
    expect(parseProcessorStatistics(other)).toBeUndefined()
})
