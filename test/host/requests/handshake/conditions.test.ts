import { expect, test } from 'vitest'
import { confirmStall, type DatabaseHealth } from '../../../../lib/host/requests/handshake/parse/condition.ts'
import { askMysqlCondition } from '../../../../lib/host/requests/handshake/parse/mysql-condition.ts'
import {
  findReplication,
  type NamedMember,
  readMember,
} from '../../../../lib/host/requests/handshake/parse/patroni.ts'
import { readPostgresqlCondition } from '../../../../lib/host/requests/handshake/parse/postgresql-condition.ts'
import {
  readInfo,
  readRedisCondition,
} from '../../../../lib/host/requests/handshake/parse/redis-condition.ts'
import {
  mariadbSource,
  patroniAnswers,
  postgresqlReplica,
  redisInfos,
  writeInfo,
} from '../../../support/databases.ts'

const { primary, full, cache, linkDown } = redisInfos

test.each([
  ['a primary', primary, { refusal: undefined, replicas: [{ address: '192.0.2.22', state: 'follows' }] }],
  ['a full one', full, { refusal: 'memory' }],
  ['a full cache', cache, { refusal: undefined, memory: undefined }],
  ['no key expires', `${full} maxmemory_policy:volatile-lru`, { refusal: 'memory' }],
  ['some keys expire', `${full} maxmemory_policy:volatile-lru db1:keys=9,expires=9`, { refusal: undefined }],
  ['buffers do not count', `${full} mem_not_counted_for_evict:900000`, { refusal: undefined }],
  ['no good replica', `${primary} min_slaves_good_slaves:0`, { refusal: 'replicas' }],
  ['a link that is down', linkDown, { replication: { state: 'interrupted', seconds: 45 } }],
  [
    'a link that was never up',
    `${linkDown} master_link_down_since_seconds:-1`,
    { replication: { seconds: undefined } },
  ],
  ['the first copy', `${linkDown} master_sync_in_progress:1`, { replication: { state: 'starting' } }],
  ['a restart', `${linkDown} uptime_in_seconds:2`, { replication: { state: 'starting' } }],
])('Redis: %s', (_, fields, expected) => {
  const answer: Buffer = Buffer.from(writeInfo(fields))
  expect(readInfo(answer.subarray(0, -1), 1)).toBeUndefined()
  expect(readRedisCondition(readInfo(answer, 1) ?? new Map())).toMatchObject(expected)
})

const lagging = { age: '900', unapplied: '99000000', uptime: '9000' } as const

test.each([
  ['an idle primary', { ...lagging, unapplied: '120' }, 'follows'],
  ['a lag', lagging, 'behind'],
  ['a lag after its start', { ...lagging, uptime: '73' }, 'starting'],
  ['a delay on purpose', { ...lagging, delay: '3600' }, 'follows'],
  ['a paused replay', { is_paused: 't' }, 'stopped'],
  ['no link', { is_streaming: 'f' }, 'interrupted'],
  ['a restart', { is_streaming: 'f', uptime: '3' }, 'starting'],
  ['only an archive', { is_streaming: 'f', has_streamed: 'f', has_archive: 't' }, 'unknown'],
])('a replica of PostgreSQL: %s', (_, change, state) => {
  expect(readPostgresqlCondition({ ...postgresqlReplica, ...change }, undefined).replication?.state).toBe(
    state,
  )
})

test('PostgreSQL hides its replicas from a role without pg_monitor', () => {
  const hidden = { address: null, state: null, lag: null }
  expect(readPostgresqlCondition(postgresqlReplica, [hidden]).replicas).toBe('no privilege')
})

async function askMariadb(
  privileges: string,
  sources: readonly Record<string, unknown>[],
  more: object = {},
) {
  const asked: string[] = []
  const variables = {
    max_connections: '20',
    version: '10.11.14-MariaDB',
    Threads_connected: '1',
    Uptime: '9000',
    ...more,
  }
  const condition = await askMysqlCondition(async statement => {
    asked.push(statement)
    if (statement === 'SHOW GRANTS') return [{ Grants: `GRANT ${privileges} ON *.* TO \`mon\`@\`%\`` }]
    if (statement === 'SHOW ALL SLAVES STATUS') return sources
    return Object.entries(variables).map(([name, value]) => ({ Variable_name: name, Value: value }))
  }, true)
  return { condition, asked: asked.join() }
}

test.each([
  ['in sync', {}, { state: 'follows' }],
  ['a lag', { Seconds_Behind_Master: 400 }, { state: 'behind', seconds: 400 }],
  ['a delay on purpose', { Seconds_Behind_Master: 3610, SQL_Delay: 3600 }, { state: 'follows' }],
  ['STOP SLAVE', { Slave_IO_Running: 'No', Slave_SQL_Running: 'No' }, { state: 'stopped', reason: 'paused' }],
  [
    'a duplicate key',
    { Slave_SQL_Running: 'No', Last_SQL_Errno: 1062, Last_SQL_Error: "Duplicate entry '4711'" },
    { state: 'stopped', reason: 'error', code: 1062 },
  ],
  [
    'no link',
    { Slave_IO_Running: 'Connecting', Last_IO_Errno: 2003 },
    { state: 'interrupted', reason: 'no link', code: 2003 },
  ],
])('a replica of MariaDB: %s', async (_, change, expected) => {
  const { condition } = await askMariadb('PROCESS, SLAVE MONITOR', [{ ...mariadbSource, ...change }])
  expect(condition.replication).toEqual(expected)
})

test('MariaDB gets no statement that it would deny', async () => {
  const { condition, asked } = await askMariadb('USAGE', [])
  expect(asked).not.toMatch(/SLAVES|information_schema/)
  expect(condition).toMatchObject({ waiting: 'no privilege', replication: { reason: 'no privilege' } })
})

const percona = { wsrep_provider: '/usr/lib/galera4/libgalera_smm.so' } as const
const semiSync = {
  rpl_semi_sync_source_status: 'ON',
  rpl_semi_sync_source_wait_no_replica: 'ON',
  rpl_semi_sync_source_timeout: '3600000',
  rpl_semi_sync_source_clients: '0',
} as const

test.each([
  ['Percona is not ready', { ...percona, wsrep_ready: 'OFF' }, { refusal: 'galera' }],
  ['Percona is desynced', { ...percona, wsrep_local_state: '2' }, { replication: { isDesynced: true } }],
  [
    'Percona runs alone',
    { wsrep_provider: 'none', wsrep_ready: 'OFF' },
    { replication: { state: 'unknown' } },
  ],
  ['no synchronous replica', semiSync, { lacksSyncReplica: true }],
  ['a synchronous replica', { ...semiSync, rpl_semi_sync_source_clients: '1' }, { lacksSyncReplica: false }],
  [
    'the default timeout',
    { ...semiSync, rpl_semi_sync_source_timeout: '10000' },
    { lacksSyncReplica: false },
  ],
])('MySQL: %s', async (_, variables, expected) => {
  expect((await askMariadb('USAGE', [], variables)).condition).toMatchObject(expected)
})

test.each([
  [{ sync_needed: null, sees_waits: 'f' }, false, undefined],
  [{ sync_replicas: '1' }, false, undefined],
  [{ is_sync: 'f' }, false, undefined],
  [{ sees_waits: 'f' }, true, 'no privilege'],
  [{ sync_replicas: '1', stalled: '2' }, false, { cause: 'replica', clients: 2 }],
])('the commits of PostgreSQL with %o', (change, lacksSyncReplica, stall) => {
  const row = { waiting: '0', sync_needed: '1', sync_replicas: '0', is_sync: 't', sees_waits: 't', ...change }
  expect(readPostgresqlCondition(row, [])).toMatchObject({ lacksSyncReplica, stall })
})

test('the short commit of a long statement does not hang', async () => {
  const readings: DatabaseHealth[] = [{ stall: { cause: 'replica', clients: 1 } }]
  expect(
    await confirmStall(
      async () => readings.shift() ?? {},
      async () => undefined,
    ),
  ).toEqual({})
})

const { leader, replica } = patroniAnswers
const stale = { xlog: { ...replica.xlog, replayed_location: 50_000_000 } } as const
const alone = { replication: undefined } as const

test.each([
  ['an idle primary', {}, {}, { state: 'follows' }],
  ['another name and address', { replication: [{ application_name: 'other' }] }, {}, { state: 'follows' }],
  ['a lag', {}, stale, { state: 'behind', seconds: 3599 }],
  ['a delay on purpose', {}, { ...stale, tags: { nofailover: true } }, { state: 'follows' }],
  ['a paused replay', {}, { xlog: { paused: true } }, { state: 'stopped', reason: 'paused' }],
  ['no link', alone, stale, { state: 'interrupted', reason: 'not at leader', seconds: 30 }],
  ['a switchover', { ...alone, timeline: 2 }, stale, { state: 'interrupted', reason: 'not at leader' }],
  ['no leader', { role: 'replica' }, stale, undefined],
])('a replica of Patroni: %s', (_, ofLeader, own, expected) => {
  const name = (answer: object, host: string): NamedMember => ({
    ...(readMember(JSON.stringify(answer)) ?? expect.unreachable()),
    names: [host],
  })
  const member: NamedMember = name({ ...replica, ...own }, 'pg2')
  const all: NamedMember[] = [name({ ...leader, ...ofLeader }, 'pg1'), member]
  expect(findReplication(member, all, Date.parse('2026-01-01T12:00:00Z'))).toEqual(expected)
})
