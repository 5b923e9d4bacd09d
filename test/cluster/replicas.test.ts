/** Databases on the directors and behind IPVS, with given answers. test/scenarios/booted/ has the recorded ones behind HAProxy. */

import { expect, test } from 'vitest'
import type { DatabaseResult } from '../../lib/checks/core/observed.ts'
import { check } from '../../lib/cluster/checks/lvs-cluster.ts'
import { listReplicas } from '../../lib/cluster/collect/replicas.ts'
import { makeCluster } from '../../lib/cluster/model/cluster.ts'
import { predictFailures } from '../../lib/cluster/predict/failures.ts'
import { stateOf } from '../../lib/cluster/predict/prediction.ts'
import type { Snapshot } from '../../lib/cluster/wire/snapshot.ts'
import { success } from '../../lib/host/probes/outcome.ts'
import type { Probes } from '../../lib/host/probes/probes.ts'
import type { DatabaseHealth } from '../../lib/host/requests/handshake/parse/condition.ts'
import type { HandshakeResult } from '../../lib/host/requests/handshake/parse/handshake-result.ts'
import { follows, type Replication } from '../../lib/host/requests/handshake/replication.ts'
import { readCall } from '../../lib/plugin/run/call.ts'
import { examine } from '../../lib/plugin/run/run.ts'
import { askWhatIf } from '../lab/runner/answers.ts'
import { readSnapshot } from '../lab/runner/recorded.ts'
import { openSnapshot } from '../lab/runner/snapshot-files.ts'
import { makeStateDirectory } from '../support/probes.ts'
import { diagnose } from './diagnose.ts'
import { balancing, type Director, instance, pair, probesOf, siteFile, vip } from './lvs-failover/cluster.ts'
import { ask as askPager } from './pager/support.ts'

const site: string = `services: { "${vip}:80": { check: redis } }\nfailover-tested: [${vip}]`
const key: string = `TCP ${vip}:80`
const serving = (isHeld: boolean) =>
  ({ view: { services: [{ key, socket: 'open', isHeld }] } }) as Partial<Director>
const onDirectors: Director[] = pair(instance, serving(true), serving(false))
const primary = (condition: DatabaseHealth = {}): HandshakeResult => ({
  kind: 'serves',
  isReadOnly: false,
  condition,
})
const replica = (replication: Replication): HandshakeResult => ({
  kind: 'serves',
  isReadOnly: true,
  condition: { replication },
})
const stopped: Replication = { state: 'stopped', reason: 'error' }
const interrupted: Replication = { state: 'interrupted', reason: 'no link' }

/** @param answers by address. Each other host is a healthy primary. */
async function takeSnapshot(
  answers: Readonly<Record<string, HandshakeResult>>,
  directors: readonly Director[] = onDirectors,
  store = new Map<string, string>(),
): Promise<Snapshot> {
  const call = readCall(check, ['--site', siteFile, '-t', '600'])
  if ('exitCode' in call) throw new Error(call.stdout)
  const probes: Probes = {
    ...probesOf(directors, site),
    tcp: async ({ target: { host, port } }) =>
      success({
        ...{ received: '', bytes: 0, found: [], ended: 'found', totalMs: 1 },
        connection: { address: host, port, connectMs: 1 },
        standing: answers[host] ?? primary(),
      }),
    store: makeStateDirectory(store),
  }
  const { facts } = await examine(call, new AbortController().signal, { probes, colour: false })
  return (facts as { snapshot: Snapshot }).snapshot
}

const listRules = (snapshot: Snapshot): string[] => diagnose(snapshot).causes.map(({ cause }) => cause.rule)

function predictDeath(snapshot: Snapshot, host: string): string | undefined {
  const prediction = predictFailures(makeCluster(snapshot)).find(
    ({ condition }) => condition === `${host} dies`,
  )
  return prediction && stateOf(prediction)
}

test.each<[string, Replication, string[], string]>([
  ['follows', follows, [], 'OK'],
  ['has stopped', stopped, ['replica-outdated'], 'CRITICAL'],
  ['is far behind', { state: 'behind', seconds: 900 }, ['replica-outdated'], 'CRITICAL'],
  ['is desynced', { state: 'stopped', reason: 'paused', isDesynced: true }, ['replica-outdated'], 'UNKNOWN'],
  ['has just lost its link', interrupted, [], 'UNKNOWN'],
  ['makes its first copy', { state: 'starting' }, [], 'UNKNOWN'],
])('the standby %s', async (_, replication, rules, verdict) => {
  const snapshot: Snapshot = await takeSnapshot({ '192.0.2.2': replica(replication) })
  expect([listRules(snapshot), predictDeath(snapshot, 'lvs1')]).toEqual([rules, verdict])
})

test('the old source of the director with the VIP does not count', async () => {
  const promoted: HandshakeResult = primary({ replication: stopped })
  const snapshot: Snapshot = await takeSnapshot({
    [vip]: promoted,
    '192.0.2.1': promoted,
    '192.0.2.2': replica(follows),
  })
  expect(listRules(snapshot)).toEqual([])
})

test('without a login, the first line shows that the replication is not checked', async () => {
  const snapshot: Snapshot = await takeSnapshot({ '192.0.2.2': { kind: 'serves' } })
  expect(diagnose(snapshot)).toMatchObject({
    state: 'OK',
    sentence: expect.stringContaining('the replication of lvs2'),
  })
})

test('an interruption counts once it has lasted, and a later one begins again', async () => {
  const store = new Map<string, string>()
  const ask = async (replication: Replication): Promise<string[]> =>
    listRules(await takeSnapshot({ '192.0.2.2': replica(replication) }, onDirectors, store))
  expect(await ask(interrupted)).toEqual([])
  for (const [name, text] of store)
    store.set(
      name,
      text.replace(/"first":(\d+)/, (_, time) => `"first":${time - 60_000}`),
    )
  expect(await ask(interrupted)).toEqual(['replica-outdated'])
  expect([await ask(follows), await ask(interrupted)]).toEqual([[], []])
})

test('a real server of IPVS is named once', async () => {
  const snapshot: Snapshot = await takeSnapshot({ '192.0.2.22': replica(stopped) }, pair(balancing()))
  expect(diagnose(snapshot).sentence).toContain('replica web2 does not replicate')
  expect(listRules(snapshot)).toEqual(['replica-outdated'])
})

test.each<[string, DatabaseHealth]>([
  ['writes-refused', { refusal: 'memory' }],
  ['commits-hang', { stall: { cause: 'replica', clients: 3 } }],
  ['database-nearly-full', { connections: { used: 95, limit: 100 } }],
  ['clients-wait-for-lock', { waiting: { clients: 3, seconds: 40 } }],
])('%s is the only fault', async (rule, condition) => {
  const own: HandshakeResult = primary(condition)
  const snapshot: Snapshot = await takeSnapshot({
    [vip]: own,
    '192.0.2.1': own,
    '192.0.2.2': replica(follows),
  })
  expect(listRules(snapshot)).toEqual([rule])
})

test('a stopped standby and the commits that wait for it are one fault', async () => {
  const own: HandshakeResult = primary({ stall: { cause: 'replica', clients: 3 } })
  const snapshot: Snapshot = await takeSnapshot({
    [vip]: own,
    '192.0.2.1': own,
    '192.0.2.2': replica(stopped),
  })
  expect(listRules(snapshot)).toEqual(['replica-outdated'])
  expect(diagnose(snapshot)).toMatchObject({
    state: 'CRITICAL',
    sentence: expect.stringContaining('writes hang'),
  })
  expect(askPager(snapshot, '--about', 'clients', '--planned', 'lvs2').state).toBe('CRITICAL')
})

const recall = (shape: string): Snapshot => openSnapshot(readSnapshot(`booted/${shape}/replication-stopped`))

test.each([
  ['mariadb-pair', 'db1', 'CRITICAL'],
  ['redis-sentinel', 'redis1', 'WARNING'],
])('%s: the death of %s is not safe, although the failover is tested', (shape, leader, verdict) => {
  expect(predictDeath({ ...recall(shape), failoverTested: [vip] }, leader)).toBe(verdict)
})

test('what-if shows that clients get answers after the failover, although with old data', async () => {
  const look: string = readSnapshot('booted/mariadb-pair/replication-stopped')
  expect(await askWhatIf(look, [])).toMatch(/^db1 dies +not safe .* 3\.6 s$/m)
})

test('a replica with another address than in the pool is unknown, and not broken', () => {
  const snapshot: Snapshot = recall('redis-sentinel')
  const move = (each: DatabaseResult): DatabaseResult => ({
    ...each,
    replicas: each.replicas?.map(one => ({ ...one, address: '198.51.100.1' })),
  })
  const reports = snapshot.reports.map(each => ({
    ...each,
    observed: { ...each.observed, databases: each.observed?.databases?.map(move) },
  }))
  expect(listReplicas({ ...snapshot, reports }).map(({ state }) => state)).toEqual(['unknown', 'unknown'])
})
