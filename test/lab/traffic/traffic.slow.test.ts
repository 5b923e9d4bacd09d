/** Judges what the kernel of the lab has shown. */
import { afterEach, describe, expect, test, vi } from 'vitest'
import type { TimeBucket } from '../../../lib/balancers/traffic/traffic.ts'
import { readAnswer } from '../../../lib/cluster/wire/read-answer.ts'
import type { Snapshot } from '../../../lib/cluster/wire/snapshot.ts'
import { writeAnswer } from '../../../lib/cluster/wire/write-answer.ts'
import { type IpvsConnection, parseConnections } from '../../../lib/host/ipvs/parse/connections.ts'
import { parseTable } from '../../../lib/host/ipvs/parse/parse-table.ts'
import { describeVerdict, lookAt } from '../../balancers/ipvs/director.ts'
import { ask } from '../../cluster/pager/support.ts'
import { showStatus } from '../runner/answers.ts'
import { openSnapshot, readTexts } from '../runner/snapshot-files.ts'
import { nameRecording, recordings } from './recording.ts'
import { scenesOfShapes } from './scenes.ts'

const texts: ReadonlyMap<string, string> = readTexts(recordings)

afterEach(() => void vi.useRealTimers())

describe.each(Object.entries(scenesOfShapes))('%s', (shape, scenes) => {
  test.each(scenes)('$name', async ({ name, verdict: expected }) => {
    vi.useFakeTimers()
    const text: string = JSON.parse(texts.get(nameRecording(shape, name)) ?? '')
    const [table = '', ...lists] = text.split(/^@ /m)
    const [began, first] = [Date.now(), Number.parseFloat(lists[0] ?? '')]
    let reads: number = 0
    const read = (): IpvsConnection[] => {
      // The agent reads the list once before it begins to watch.
      const list: string = lists[Math.max(0, reads++ - 1)] ?? ''
      // On a busy machine, the lists are more than a second apart.
      const next: number = Number.parseFloat(lists[reads - 1] ?? list)
      if (reads > 1) vi.setSystemTime(began + (next - first - 1) * 1000)
      return parseConnections(list)
    }
    const services = [...(parseTable(table).table?.services.values() ?? [])]
    const { verdict, sent } = await lookAt(services, read, new Map())
    expect(sent).toHaveLength(2)
    if (expected === undefined) expect(verdict).toBeUndefined()
    else expect(describeVerdict(verdict)).toMatch(expected)
  })
})

const slow: Snapshot = openSnapshot(texts.get('look:dr-handbook/slow-pages-a-minute-later') ?? '')
const service: string = 'TCP 192.0.2.10:80'
const showFirst = (snapshot: Snapshot): string => showStatus(snapshot).split('\n\n')[0] ?? ''
const notify = (snapshot: Snapshot): string =>
  ask(snapshot, '--about', 'clients', '--previous', 'HARD,1,OK,OK,OK,').state

/** The same cluster, but only our own requests have shown that web2 is slow. */
function withTimings(requests: number = 3): Snapshot {
  const timings = [4, 4_000].map((ms, at) => {
    const buckets: TimeBucket[] = [{ age: 0, seconds: 4, requests, failed: 0, ms }]
    return {
      service,
      server: `192.0.2.2${at + 1}:80`,
      traffic: [{ source: 'own requests' as const, buckets }],
    }
  })
  return { ...slow, timings, views: slow.views.map(each => ({ ...each, forwarded: undefined })) }
}

describe('a slow real server', () => {
  test('is named, and notifies in the second look', () => {
    expect(showFirst(slow)).toMatchInlineSnapshot(`
      "shop is WARNING: some clients wait 4 s for 192.0.2.10:80. web2 is probably slow: a connection lasts 4 s there
        web2: 4 s for 7 connections. web1: less than 1 s for 5 connections
        No check has found the cause
      next step: On web2, check the load, and what the application waits for
      or: if long connections are normal, find out why the others end theirs at once
      more: lvs-checks explain server-outlier"
    `)
    expect(notify(slow)).toBe('WARNING')
  })

  test('is named after three own requests, but one snapshot does not notify', () => {
    expect(showFirst(withTimings())).toMatchInlineSnapshot(`
      "shop is WARNING: some clients wait 4 s for 192.0.2.10:80. web2 needs 4 s, but web1 only 4 ms
        web2: 4 s for 3 requests. web1: 4 ms for 3 requests
        No check has found the cause
      workaround: web1 will get twice the load. Set the weight of web2 for 192.0.2.10:80 to 0 in keepalived.conf of lvs1 and lvs2, then run there: systemctl reload keepalived
      also: On web2, check the load, and what the application waits for
      more: lvs-checks explain server-outlier"
    `)
    expect(notify(withTimings())).toBe('OK')
    expect(showFirst(withTimings(2))).toMatch(/^shop is OK/)
  })
})

describe('the advice to drain', () => {
  const persistent = { persistence: { timeout: 300, granularity: 32 } }
  const cases: readonly (readonly [string, boolean, { block?: object; real?: object; expires?: number }])[] =
    [
      ['a quorum of 2', false, { block: { quorum: 2 } }],
      ['a quorum that the next start would miss', false, { block: { quorum: 1, hysteresis: 1 } }],
      ['a low uthreshold', false, { real: { upper: 300 } }],
      ['a high uthreshold', true, { real: { upper: 1_000 } }],
      ['sh', false, { block: { scheduler: 'sh' } }],
      ['sh with its fallback', true, { block: { scheduler: 'sh', flags: ['sh-fallback'] } }],
      ['persistence', false, { block: persistent }],
      ['persistence that follows weight 0', true, { block: persistent, expires: 1 }],
    ]

  test.each(cases)('with %s: %s', (_, isGiven, { block, real, expires = 0 }) => {
    const snapshot: Snapshot = structuredClone(withTimings())
    const blocks = snapshot.sources?.flatMap(({ model }) => model.virtualServers) ?? []
    for (const each of blocks) Object.assign(each, block)
    for (const each of blocks.flatMap(({ realServers }) => realServers)) Object.assign(each, real)
    for (const { table = [], kernel } of snapshot.views) {
      for (const row of table) Object.assign(row, { scheduler: blocks[0]?.scheduler })
      Object.assign(kernel?.settings ?? {}, { expire_quiescent_template: expires })
    }
    expect(showFirst(snapshot)).toContain('web2 needs 4 s')
    expect(showFirst(snapshot).includes('Set the weight of web2')).toBe(isGiven)
  })
})

test('an answer that is too long keeps its table, and the traffic that shows a fault', () => {
  const [view] = slow.views
  const calm = Array.from({ length: 15_000 }, (_, at) => {
    const buckets: TimeBucket[] = [{ age: 0, seconds: 60, requests: (at * 7_919) % 10_007, failed: 0 }]
    return {
      service: `FWM ${at}`,
      server: '192.0.2.21:80',
      traffic: [{ source: 'connections' as const, buckets }],
    }
  })
  const views = [{ host: 'lvs1', ...view, forwarded: [...calm, ...(view?.forwarded ?? [])] }]
  const sent = readAnswer(writeAnswer({ ...slow, reports: [], views }))?.view
  expect([sent?.table, sent?.forwarded]).toEqual([view?.table, view?.forwarded])
})
