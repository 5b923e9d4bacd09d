import { expect, test } from 'vitest'
import type { Keepalived } from '../../../../lib/host/keepalived/probe/process.ts'
import type { LogLine, LogReadResult } from '../../../../lib/host/log/parse/event.ts'
import { addDeletedLines } from '../../../../lib/host/log/probe/saved-log-lines.ts'
import { failure, success } from '../../../../lib/host/probes/outcome.ts'
import { makeStateDirectory } from '../../../support/probes.ts'
import { line } from '../parse/support.ts'

const day = 86_400_000
const [start, failed, succeeded] = [
  'Starting Keepalived v2.2.7',
  'VRRP_Script(chk) failed',
  'VRRP_Script(chk) succeeded',
]
const logged: readonly LogLine[] = [start, 'Sending gratuitous ARP', failed].map(text =>
  line(text, { time: day }),
)

/** A host whose keepalived was started on day 1. */
function makeHost(cache: { text?: string; isForeign?: boolean } = {}) {
  const probes = {
    describeFile: async () => failure('missing', ''),
    store: {
      ...makeStateDirectory(),
      write: async (_: string, text: string) => {
        cache.text = text
        return success('')
      },
      read: async () =>
        cache.text === undefined ? failure('missing', '') : success({ ...cache, text: cache.text, time: 0 }),
    },
  }
  return async (
    today: number,
    oldest: number,
    all: readonly LogLine[] = logged,
    pid = 30,
    hasVip = false,
  ) => {
    const lines = all.filter(({ time = 0 }) => time >= oldest * day && time <= today * day)
    const journal: LogReadResult = {
      from: 'the journal',
      lines,
      completeSince: oldest * day,
      knowsKeepalived: lines.length > 0,
      unread: [],
      started: lines[0]?.text === start ? day : undefined,
    }
    const running = { parent: { pid, started: 5 }, arguments: {} } as Keepalived
    const instances = [
      { name: 'VI_1', hasVip, trackers: ['chk'] },
      { name: 'VI_2', hasVip: false, trackers: ['other'] },
    ]
    const whole = await addDeletedLines(
      journal,
      { running, started: day, now: today * day, instances },
      probes,
    )
    return whole.lines.map(({ text }) => text)
  }
}

test('a failure outlasts its line, also if the log has lost lines that no check has seen', async () => {
  const check = makeHost()
  await check(3, 0)
  expect(await check(5, 2)).toEqual([start, failed])
  expect(await check(7, 4)).toEqual([start, failed])
  expect(await check(12, 8)).toEqual([start, failed])
})

const at = (today: number, ...texts: string[]): LogLine[] =>
  texts.map(text => line(text, { time: today * day }))

test('a failure outlasts the truncation of a file, although the rotated one has the start', async () => {
  const check = makeHost()
  await check(3, 0, [...at(1, start), ...at(2, failed)])
  expect(await check(4, 0, at(1, start))).toEqual([start, failed])
})

test('a VIP that has arrived while the log was lost ends the faults of its instance only', async () => {
  const other = 'VRRP_Script(other) failed'
  const all = at(1, start, failed, '(VI_1) Entering FAULT STATE', other)
  const check = makeHost()
  await check(3, 0, all)
  expect(await check(5, 4, all, 30, true)).toEqual([start, other])
})

test('a VIP ends nothing if the checks have seen each line', async () => {
  const all = at(1, start, '(VI_1) Entering BACKUP STATE')
  const check = makeHost()
  await check(3, 0, all)
  expect(await check(5, 2, all, 30, true)).toEqual(all.map(({ text }) => text))
})

test('a reload that does not repeat a FAULT state ends it', async () => {
  const all = [...at(1, start, '(VI_1) Entering FAULT STATE'), ...at(5, 'Reloading ...')]
  const check = makeHost()
  await check(3, 0, all)
  expect(await check(6, 4, all)).toEqual([start, 'Reloading ...'])
})

test('a rejected advert outlasts its only line', async () => {
  const all = at(1, start, '(VI_1) received an invalid passwd from 192.0.2.3!')
  const check = makeHost()
  await check(3, 0, all)
  expect(await check(5, 4, all)).toEqual(all.map(({ text }) => text))
})

test('the end of a failure outlasts its line too, and repeated lines take no room', async () => {
  const later = [succeeded, failed, succeeded].map(text => line(text, { time: 4 * day }))
  const check = makeHost()
  await check(3, 0)
  expect(await check(5, 2, [...logged, ...later])).toEqual([start, succeeded, failed, succeeded])
  expect(await check(7, 5, [...logged, ...later])).toEqual([start, failed, succeeded])
})

test('the lines of an earlier keepalived do not count', async () => {
  const check = makeHost()
  await check(3, 0)
  expect(await check(5, 2, logged, 40)).toEqual([])
})

test('the file of another user does not count', async () => {
  const check = makeHost({ isForeign: true })
  await check(3, 0)
  expect(await check(5, 2)).toEqual([])
})

test.each(['', 'null', '{}', `{"run":"30 5","until":${3 * day},"lines":[{"time":1}]}`])(
  'the damaged file %j does not count',
  async text => expect(await makeHost({ text })(5, 2)).toEqual([]),
)

test('the stored lines lack what keepalived quotes', async () => {
  const cache: { text?: string } = {}
  const quoting = ["(Line 5) Unmatched quote: 'auth_pass \"sesame'", 'Stopping the replica with sesame']
  await makeHost(cache)(3, 0, [...logged, ...quoting.map(text => line(text, { time: day }))])
  expect(cache.text).toContain('(Line 5) Unmatched quote')
  expect(cache.text).not.toContain('sesame')
})
