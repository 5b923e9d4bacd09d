/** What HAProxy shows about pools with a leader. Its statistics and the answers of the servers are given. */
import { expect, test } from 'vitest'
import { haproxy } from '../../lib/balancers/haproxy/balancer.ts'
import { parseHaproxyConfig } from '../../lib/balancers/haproxy/config.ts'
import { reader } from '../../lib/balancers/haproxy/reader.ts'
import type { RunningProxy } from '../../lib/balancers/proxy/proxy.ts'
import { markUsedPools } from '../../lib/balancers/proxy/used-pools.ts'
import { failure, success } from '../../lib/host/probes/outcome.ts'
import type { Probes } from '../../lib/host/probes/probes.ts'
import { within } from '../support/deadline.ts'
import { makeStateDirectory, probesThatAnswer } from '../support/probes.ts'
import { follower, makePool } from './trees.ts'

const proxy = {
  name: 'HAProxy',
  process: 'haproxy',
  reader,
  paths: [],
  words: [],
  loaded: 0,
  worker: 9,
} as unknown as RunningProxy
const patroni = ['option httpchk /primary', 'option httpchk /replica', 'check port 8008'] as const
const redis = ['tcp-check expect string role:master', 'tcp-check expect string role:slave', 'check'] as const
const [up, timeout, rejected] = ['UP,,', 'DOWN,Layer7 timeout,', 'DOWN,Layer7 wrong status,503']
const rising: string = 'DOWN 1/3,Layer7 check passed,'

/** Returns the state of the only server in the pools `write` and `read`. */
async function observe(
  [write, read, check]: typeof patroni | typeof redis,
  given: Partial<Probes>,
  isOpen: boolean,
  trustsRoleChecks: boolean = false,
): Promise<string[]> {
  const server: string = `server db 192.0.2.21:6432 ${check}`
  const config = parseHaproxyConfig(
    `global\n stats socket /run/a.sock\nlisten write\n ${write}\n ${server}\nlisten read\n ${read}\n ${server}`,
  )
  const tcp = async () => (isOpen ? success({} as never) : failure('refused', 'connection refused'))
  const probes: Probes = { ...probesThatAnswer(failure('missing', '')), tcp, ...given }
  const request = { proxy, config, pools: config.pools, services: [], isEdited: false, trustsRoleChecks }
  const { pools } = await within(30, deadline => reader.observe(request, probes, deadline))
  return pools.flatMap(({ servers }) => servers.map(each => each.defect?.kind ?? each.whyUnused ?? 'used'))
}

test.each([
  ['a replica of Patroni', patroni, [rejected, up], true, ['other role', 'used']],
  ['a replica whose PgBouncer is dead', patroni, [rejected, up], false, ['unchecked port', 'unchecked port']],
  ['a member that reports no role', patroni, [rejected, rejected], true, ['no other role', 'no other role']],
  ['a Redis that rejects the password', redis, [timeout, timeout], true, ['no role', 'no role']],
  ['a Redis that has just become the master', redis, [rising, timeout], true, ['other role', 'other role']],
  ['a Redis that has just become a replica', redis, [timeout, rising], true, ['other role', 'other role']],
])('%s', async (_, checks, [write, read], isOpen, expected) => {
  const csv: string = `# pxname,svname,status,check_desc,check_code,\nwrite,db,${write},\nread,db,${read},\n`
  expect(await observe(checks, { statistics: async () => success(csv) }, isOpen)).toEqual(expected)
})

test.each([
  [503, '{"state": "stopped", "patroni": {}}', 'no database'],
  [
    200,
    '{"state": "running", "role": "replica", "tags": {"noloadbalance": true}, "patroni": {}}',
    'other role',
  ],
  [503, 'not the primary', 'no other role'],
])('a member fails both health checks, and /health gives %d %s', async (status, body, expected) => {
  const csv: string = `# pxname,svname,status,check_desc,check_code,\nwrite,db,${rejected},\nread,db,${rejected},\n`
  const http = async () => success({ status, body: Buffer.from(body) } as never)
  expect(await observe(patroni, { statistics: async () => success(csv), http }, true)).toEqual([
    expected,
    expected,
  ])
})

test('with --role-checks, a backend need not report its role', async () => {
  const csv: string = `# pxname,svname,status,check_desc,check_code,\nwrite,db,${rejected},\n`
  expect(await observe(patroni, { statistics: async () => success(csv) }, true, true)).toEqual(['other role'])
})

test('an empty pool stays in use after an earlier run has seen its backend', async () => {
  const probes = { store: makeStateDirectory() }
  const empty = [makePool('web', [], [])]
  expect((await markUsedPools(empty, [], probes))[0]?.hadServer).toBeUndefined()
  await markUsedPools([makePool('web', [], [{}])], [], probes)
  expect((await markUsedPools(empty, [], probes))[0]?.hadServer).toBe(true)
  await markUsedPools([], [], probes)
  expect((await markUsedPools(empty, [], probes))[0]?.hadServer).toBeUndefined()
})

test.each([
  [true, 'other role'],
  [false, 'refused'],
])('a replica was dead according to the log, and its port is open: %s', async (isOpen, expected) => {
  const line: string =
    'Dec 31 19:20:42 lb1 haproxy[9]: Server write/db is DOWN, reason: Layer4 connection problem, info: "Connection refused"\n'
  const readFileEnd = async () => success({ bytes: Buffer.from(line) } as never)
  expect((await observe(redis, { readFileEnd }, isOpen))[0]).toBe(expected)
})

test.each([
  [8, 'draining'],
  [0, 'timeout'],
])('a dead server with the srv_admin_state %d is %s', async (state, expected) => {
  const text: string = `1\n3 write 1 db 192.0.2.21 0 ${state} 1 1 4\n\n# pxname,svname,status,check_desc,\nwrite,db,DOWN,Layer4 timeout,\n`
  expect(await observe(redis, { statistics: async () => success(text) }, false)).toEqual([expected])
})

test.each([
  [['enters drain state.'], 'draining'],
  [['enters drain state.', 'is UP (leaving forced drain).'], 'refused'],
])('a server that dies after the log lines %j is %s', async (before, expected) => {
  const lines = [...before, 'is DOWN, reason: Layer4 timeout,'].map(
    each => `Dec 31 19:20:42 lb1 haproxy[9]: Server write/db ${each}\n`,
  )
  const readFileEnd = async () => success({ bytes: Buffer.from(lines.join('')) } as never)
  expect((await observe(redis, { readFileEnd }, false))[0]).toBe(expected)
})

test.each([
  ['a replica', follower, true],
  ['a server without a health check', { ...follower, isUnchecked: true as const }, false],
  ['a web server', {}, false],
])('%s must pass its health check after maintenance', (_, own, isHeldBack) => {
  const pool = makePool('db', [], [own])
  const servers = pool.servers.map(server => ({ pool, server }))
  const action = haproxy.switchServers({
    to: 'ready',
    directors: 'lb1',
    subject: 'db1',
    servers,
    socket: '/a',
  })
  expect(action?.command?.includes('state ready; set server db/db1 health down')).toBe(isHeldBack)
})
