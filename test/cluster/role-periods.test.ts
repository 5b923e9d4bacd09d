import { expect, test } from 'vitest'
import { emptyLayout } from '../../lib/cluster/load/plan/layout.ts'
import { makeCluster } from '../../lib/cluster/model/cluster.ts'
import { listRolePeriods } from '../../lib/cluster/report/sentences/role-periods.ts'
import type { HostView, Instance, LogEvent, LogHistory } from '../../lib/cluster/wire/answer.ts'
import { logNotes } from '../../lib/cluster/wire/write-answer.ts'

const minute = 60_000

/** Each event has its minute, and a role or a note. */
function viewOf(
  host: string,
  role: Instance['role'],
  log: Record<number, string>,
  more?: Partial<LogHistory>,
): HostView {
  const events = Object.entries(log).map(([at, text]): LogEvent => {
    const time = Number(at) * minute
    return text === 'MASTER' || text === 'BACKUP'
      ? { time, kind: text, subject: 'WEB' }
      : { time, kind: 'note', subject: text }
  })
  return { host, instances: [{ name: 'WEB', role, held: [], notHeld: [] }], history: { events, ...more } }
}

test.each<[string, HostView[], string[]]>([
  ['a quiet hour', [viewOf('d1', 'MASTER', {}), viewOf('d2', 'BACKUP', {})], ['d1 0-60 MASTER', 'd2 0-60']],
  [
    'a failover',
    [viewOf('d1', 'stopped', { 20: logNotes.stop }), viewOf('d2', 'MASTER', { 20: 'MASTER' })],
    ['d1 0-20 MASTER', 'd1 20-60', 'd2 0-20', 'd2 20-60 MASTER'],
  ],
  ['a stop without a successor', [viewOf('d1', 'stopped', { 20: logNotes.stop })], ['d1 20-60']],
  ['a crash', [viewOf('d1', 'stopped', { 20: 'MASTER' })], ['d1 0-20']],
  [
    'a crash and a start',
    [viewOf('d1', 'BACKUP', { 20: 'MASTER', 40: logNotes.boot })],
    ['d1 0-20', 'd1 40-60'],
  ],
  ['a short log', [viewOf('d1', 'MASTER', {}, { begins: 45 * minute })], ['d1 45-60 MASTER']],
  ['an unreadable log', [viewOf('d1', 'MASTER', {}, { problem: 'permission denied' })], []],
])('%s: a role is only known where the logs show it', (_, views, expected) => {
  const directors = views.map(({ host }) => ({ name: host, addresses: [] }))
  const facts = {
    layout: { ...emptyLayout('shop'), directors },
    reports: [],
    views,
    began: 60 * minute,
    ended: 60 * minute,
  }
  expect(
    listRolePeriods(makeCluster(facts), 0).map(
      ({ host, from, to, isMaster }) => `${host} ${from / minute}-${to / minute}${isMaster ? ' MASTER' : ''}`,
    ),
  ).toEqual(expected)
})
