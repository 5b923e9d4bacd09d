import { randomBytes, randomInt } from 'node:crypto'
import { deflateSync } from 'node:zlib'
import { expect, test } from 'vitest'
import { bucketBorders, type Traffic } from '../../lib/balancers/traffic/traffic.ts'
import { explainRefusal, readAnswer } from '../../lib/cluster/wire/read-answer.ts'
import type { Snapshot } from '../../lib/cluster/wire/snapshot.ts'
import { writeAnswer } from '../../lib/cluster/wire/write-answer.ts'
import type { TableRow } from '../../lib/host/simulation/cluster-state.ts'
import { makePool } from '../balancers/trees.ts'
import { recorded } from './support.ts'

const whole = recorded('keepalived-killed')
const reports = whole.reports.filter(({ host }) => host === 'd1')
const withTable = (table: readonly TableRow[]): Snapshot => ({
  ...whole,
  reports,
  views: [{ host: 'd1', table }],
})
const makeTable = (rows: number, name: (at: number) => string) =>
  Array.from(
    { length: rows },
    (_, at): TableRow => ({
      key: `TCP 192.0.2.10:${at}`,
      scheduler: 'wlc',
      servers: [0, 1, 2, 3].map(each => [name(4 * at + each), 80, 'DR', 1, at]),
    }),
  )

test.each([
  ['a small table is plain JSON', 5, /^\{"format":2,"version"/],
  ['2,000 real servers fit the 64 KiB of NRPE', 500, /^\{"packed"/],
])('%s', (_, rows, form) => {
  const table = makeTable(rows, at => `2001:db8::${at.toString(16)}`)
  const text = writeAnswer(withTable(table))
  expect(text).toMatch(form)
  expect(text.length).toBeLessThan(62_000)
  expect(readAnswer(`Welcome to this host\n${text}`)).toMatchObject({
    view: { table },
    reports: reports.map(({ check, problems }) => ({ check, problems })),
  })
})

test('a table that does not fit is left out, but not the problems', () => {
  const answer = readAnswer(writeAnswer(withTable(makeTable(5_000, () => randomBytes(8).toString('hex')))))
  expect(answer?.view?.table).toBeUndefined()
  expect(answer?.reports.flatMap(({ problems }) => problems)).toEqual(
    reports.flatMap(({ problems }) => problems),
  )
})

test.each([
  [1, 22, 22],
  [40, 4, 4],
  [150, 4, undefined],
  [650, undefined, undefined],
])('a proxy with %d failing pools loses traffic before its tree', (length, ofPool, ofServer) => {
  const draw = (): Traffic[] => {
    const buckets = bucketBorders.slice(1).map((_, at) => ({
      age: bucketBorders[at] ?? 0,
      seconds: 2,
      requests: randomInt(50_000, 100_000),
      failed: randomInt(50_000),
      ms: randomInt(50_000),
    }))
    return [{ source: 'log', buckets }]
  }
  const services: string[] = ['TCP 192.0.2.10:80']
  const pools = Array.from({ length }, (_, at) => {
    const servers = Array.from({ length: 12 }, () => ({ traffic: draw() }))
    return makePool(`pool${at}`, services, servers, { traffic: draw() })
  })
  const views = [{ host: 'd1', programs: [{ name: 'HAProxy', services, pools, websites: [] }] }]
  const view = readAnswer(writeAnswer({ ...whole, reports, views } as Snapshot))?.view
  const sent = view?.programs?.[0]?.pools
  expect(view?.sources?.[0]?.name).toBe(ofPool === undefined ? 'the traffic' : undefined)
  expect(sent).toHaveLength(length)
  const parts = [sent?.[0], sent?.[0]?.servers[0]]
  expect(parts.map(each => each?.traffic?.[0]?.buckets.length)).toEqual([ofPool, ofServer])
})

test('counters that do not fit are left out first: those of real servers, then the others', () => {
  const send = (rows: number, servers: number) => {
    const draw = () => randomBytes(6).readUIntBE(0, 6)
    const counters = Array.from({ length: rows }, (_, at) => ({
      key: `FWM ${at}`,
      traffic: { connections: draw(), packetsIn: draw(), packetsOut: 0, bytesIn: draw(), bytesOut: 0 },
      connections: Array.from({ length: servers }, draw),
    }))
    const views = [{ host: 'd1', table: [], kernel: { settings: {}, services: [] }, counters }]
    const { view } = readAnswer(writeAnswer({ ...whole, reports, views })) ?? {}
    expect(view).toMatchObject({ table: [], kernel: { services: [] } })
    return [view?.counters?.length, view?.counters?.[0]?.connections?.length]
  }
  expect(send(500, 4)).toEqual([500, 4])
  expect(send(500, 20)).toEqual([500, undefined])
  expect(send(3_000, 1)).toEqual([undefined, undefined])
})

test('values of a later agent do not spoil its answer', () => {
  const later = writeAnswer(withTable([]))
    .replace(/"clients":"[a-z ]+"/g, '"clients":"later"')
    .replaceAll('"of":"host"', '"of":"later"')
    .replaceAll('"kind":"fix"', '"kind":"later"')
  const [problem] = readAnswer(later)?.reports.flatMap(({ problems }) => problems) ?? []
  expect(problem).toMatchObject({
    clients: 'unknown',
    phrase: undefined,
    text: expect.stringContaining('this host'),
  })
})

const good = writeAnswer(withTable([]))
test.each([
  ['nothing', ''],
  ['null', 'null'],
  ['half an answer', good.slice(0, 1_000)],
  ['a rule with a command in it', good.replace('"rule":"', '"rule":"x; reboot ')],
  ['a time that is not a date', good.replace('"began":', '"began":99999')],
  ['a bomb', JSON.stringify({ packed: deflateSync(good + ' '.repeat(50_000_000)).toString('base64') })],
])('%s is not an answer', (_, text) => {
  expect(readAnswer(text)).toBeUndefined()
})

test.each([
  [JSON.stringify({ packed: deflateSync(good + ' '.repeat(2_000_000)).toString('base64') }), 'limit of 2 MB'],
  [good.replace('"target":"', `"target":"${'x'.repeat(6_000)}`), 'target is above the limit of'],
])('an answer that is too large names its limit: %#', (text, expected) => {
  expect(explainRefusal(text)?.text).toContain(expected)
  expect(explainRefusal(good.slice(0, 1_000))).toBeUndefined()
})

test('an unknown engine of a later agent does not spoil its answer', () => {
  const manager = { isContainer: true, engine: 'docker', id: 'ab'.repeat(32) } as const
  const text = writeAnswer({ ...whole, reports, views: [{ host: 'd1', manager }] })
  expect(readAnswer(text)?.view).toEqual({ manager })
  expect(readAnswer(text.replace('"docker"', '"later"'))?.view).toEqual({})
})
