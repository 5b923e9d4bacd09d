import { expect, test } from 'vitest'
import { listLogged } from '../../lib/cluster/agent/history.ts'
import { makeCluster } from '../../lib/cluster/model/cluster.ts'
import { makeTimeline } from '../../lib/cluster/report/sentences/timeline.ts'
import type { HostView } from '../../lib/cluster/wire/answer.ts'
import type { LogLine } from '../../lib/host/log/parse/event.ts'
import { healthy } from './support.ts'

const start = healthy.began - 600_000

/** @param lines seconds after the start by a right clock, and the messages of keepalived 2.2.7 */
function viewOf(host: string, ahead: number, lines: readonly (readonly [number, string])[]): HostView {
  const logged = lines.map(
    ([at, text]): LogLine => ({
      time: start + at * 1000 + ahead,
      source: 'keepalived',
      pid: 1,
      priority: 6,
      text,
    }),
  )
  const instances = [{ name: 'VI_1', role: 'BACKUP', held: [], notHeld: [] }] as const
  return { host, instances, history: { events: listLogged(logged) }, clock: { ahead, error: 80 } }
}

const removal = (port: number) => `Removing service [192.0.2.23]:tcp:${port} from VS [192.0.2.10]:tcp:${port}`
const first = viewOf('d1', 0, [
  [4, 'VRRP_Script(chk_shop) failed (exited with status 1)'],
  [4, '(VI_1) Entering FAULT STATE'],
  [8, removal(80)],
  [9, removal(443)],
])
const second = (ahead: number) =>
  viewOf('d2', ahead, [
    [7, '(VI_1) Entering MASTER STATE'],
    [9, removal(80)],
  ])

function tell(views: readonly HostView[], seconds = 3_600) {
  const { moments, remarks } = makeTimeline(makeCluster({ ...healthy, views }), seconds)
  return [...moments.map(({ time, text }) => `${(time - start) / 1000} ${text}`), ...remarks]
}

const story = [
  '4 d1: the tracked script chk_shop fails (exited with status 1)',
  '4 d1: VI_1 became FAULT',
  '7 the VIPs moved to d2',
  '8 d1 and d2: keepalived removed r3 from the table',
]

test('the logs of both directors are one story', () => {
  expect(tell([first, second(0)])).toEqual(story)
})

test('a clock that differs is corrected, and the timeline says so', () => {
  expect(tell([first, second(-300_000)])).toEqual([
    ...story,
    'the clock of d2 is 5 min behind: its times are corrected here',
  ])
})

test('the VIPs have not moved if the other director has kept them', () => {
  expect(tell([viewOf('d1', 0, []), second(0)])[0]).toBe('7 d2 took the VIPs')
})

test('they have moved, although this director was MASTER for a moment before', () => {
  const restless = viewOf('d2', 0, [
    [-60, '(VI_1) Entering MASTER STATE'],
    [-59, '(VI_1) Entering BACKUP STATE'],
    [7, '(VI_1) Entering MASTER STATE'],
  ])
  expect(tell([first, restless])).toContain('7 the VIPs moved to d2')
})

test('only events within --since count', () => {
  expect(tell([first, second(0)], 595)).toEqual(story.slice(2))
})

test('a missing log is not a quiet one', () => {
  expect(tell([first]).at(-1)).toBe('the log of d2 is missing here: its agent has not sent it')
})

test('a trouble that is logged each second is one event', () => {
  const lines = Array.from({ length: 200 }, (_, at) => [at, '(VI_1) received an invalid passwd!'] as const)
  expect(viewOf('d1', 0, lines).history?.events).toHaveLength(1)
})
