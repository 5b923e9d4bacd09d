import { describe, expect, test } from 'vitest'
import { compareModels } from '../../lib/checks/keepalived-config/pair/gather/compare.ts'
import { targetsOfModel } from '../../lib/checks/lvs-realserver/expected/targets.ts'
import { check } from '../../lib/cluster/checks/lvs-cluster.ts'
import { assumeHealthyHosts, type Cluster, makeCluster } from '../../lib/cluster/model/cluster.ts'
import { predictFailure, predictFailures } from '../../lib/cluster/predict/failures.ts'
import { predictStop } from '../../lib/cluster/predict/planned-work.ts'
import type { Prediction } from '../../lib/cluster/predict/prediction.ts'
import type { Snapshot } from '../../lib/cluster/wire/snapshot.ts'
import { readCall } from '../../lib/plugin/run/call.ts'
import { examine } from '../../lib/plugin/run/run.ts'
import { pairRecordings } from '../lab/runner/recorded.ts'
import { readRecording } from '../lab/runner/recordings.ts'
import { openSnapshot } from '../lab/runner/snapshot-files.ts'
import { modelOf } from './description/support.ts'
import { explainAll } from './diagnose.ts'
import {
  type Director,
  instance,
  pair,
  probesOf,
  siteFile,
  stopped,
  tracking,
  vip,
} from './lvs-failover/cluster.ts'
import { reportOf, withReports } from './support.ts'

async function gather(directors: readonly Director[], site = ''): Promise<Cluster> {
  const call = readCall(check, ['--site', siteFile, '-t', '600'])
  if ('exitCode' in call) throw new Error(call.stdout)
  const probes = probesOf(directors, site)
  return makeCluster(
    (
      (await examine(call, new AbortController().signal, { probes, colour: false })).facts as {
        snapshot: Snapshot
      }
    ).snapshot,
  )
}

const listCauses = (cluster: Cluster) => cluster.faults.map(({ cause }) => cause.rule)
const listHarms = ({ concerns }: Prediction) =>
  concerns.filter(({ state }) => state === 'CRITICAL' || state === 'WARNING')

describe('a VIP that follows the leader', () => {
  const declared = 'leader-scripts: [chk_haproxy]'
  const failing = (...trackers: readonly string[]) => ({
    failing: trackers,
    reports: [
      reportOf({ host: '', check: 'check_lvs_director' }, 'script-failed', 'a script fails', {
        state: 'WARNING',
        about: { trackers, instances: ['WEB'], vips: [vip] },
      }),
    ],
  })
  const standby = { ...failing('chk_haproxy'), role: 'FAULT' } as const
  const weighted = failing('chk_haproxy')

  test.each([
    ['one leader', pair(tracking(0), {}, standby), []],
    ['one leader, with a weight', pair(tracking(-60), {}, weighted), []],
    [
      'an agent that sends no trackers',
      pair(tracking(0), {}, { ...standby, instance: { standing: undefined } }),
      [],
    ],
    ['no leader', pair(tracking(0), standby, standby), ['no-leader']],
    ['two leaders', pair(tracking(0)), ['two-leaders']],
    ['the VIP on the standby', pair(tracking(-10), weighted), ['vip-not-on-leader']],
    ['a leader without keepalived', pair(tracking(0), stopped, standby), ['keepalived-not-running']],
    [
      'another script on the standby',
      pair(tracking(0), {}, failing('chk_haproxy', 'chk_disk')),
      ['script-failed'],
    ],
  ])('%s', async (_, directors, rules) => {
    expect(listCauses(await gather(directors, declared))).toEqual(rules)
  })

  test('without the declaration, what-if shows it', async () => {
    const cluster = await gather(pair(tracking(0), {}, standby))
    const [harm] = listHarms(predictFailure(cluster, [{ host: 'lvs1' }]))
    expect(harm?.actions.at(-1)?.text).toContain('leader-scripts')
  })

  test.each([
    [0, standby],
    [-60, weighted],
  ])(
    'with weight %i, a failure moves the leader, but a stop of keepalived does not',
    async (weight, second) => {
      const seen = await gather(pair(tracking(weight), {}, second), declared)
      for (const cluster of [seen, assumeHealthyHosts(seen)]) {
        expect(predictFailures(cluster).flatMap(listHarms)).toEqual([])
        expect(predictFailure(cluster, [{ host: 'lvs1' }]).vips[0]?.after).toEqual(['lvs2'])
        expect(listHarms(predictStop(cluster, 'lvs2'))).toEqual([])
        expect(listHarms(predictStop(cluster, 'lvs1'))[0]?.actions[0]?.text).toContain('Make lvs2 the leader')
      }
    },
  )

  test('a wrong name is reported', async () => {
    expect(listCauses(await gather(pair(tracking(0)), 'leader-scripts: [chk]'))).toEqual(['site-outdated'])
  })
})

describe('directors that are their own only real servers', () => {
  const notify = 'notify_down /etc/keepalived/step-down'
  const config = (last: number, lines = notify) =>
    `${instance(200 - 50 * last)}virtual_server ${vip} 80 {\nlb_algo rr\nlb_kind DR\nprotocol TCP\nreal_server 192.0.2.${last} 80 {\n${lines}\nTCP_CHECK {\n}\n}\n}\n`

  test.each([
    ['lvs1', notify],
    ['lvs2', notify],
    ['lvs2', ''],
  ])('%s holds the VIP, with "%s"', async (holder, lines) => {
    const roleOf = (last: number) => (holder === `lvs${last}` ? 'MASTER' : 'BACKUP')
    const cluster = await gather([1, 2].map(last => ({ config: config(last, lines), role: roleOf(last) })))
    expect(listCauses(cluster)).toEqual([])
    expect(cluster.services[0]?.servers.map(({ address }) => address)).toEqual([`192.0.2.${holder.at(-1)}`])
    expect(predictFailures(cluster).flatMap(listHarms)).toEqual([])
  })

  test('files alone only show the pattern with notify_down', () => {
    const compare = (lines: string) =>
      compareModels(modelOf(config(1, lines)), modelOf(config(2, lines))).map(({ rule }) => rule)
    expect(compare(notify)).toEqual([])
    expect(compare('')).toEqual(['pair-real-server', 'pair-real-server'])
  })

  test('after the dead service, the steps start the keepalived that it has stopped', () => {
    const [snapshot = ''] = Object.values(readRecording('shapes/local-own/service-dies').looks)
    const [fault] = explainAll(openSnapshot(snapshot))
    expect(fault?.steps.filter(({ kind }) => kind === 'fix')).toMatchObject([
      { label: 'fix it on db1', text: expect.stringContaining('Start the service') },
      { label: 'then on db1', command: 'systemctl start keepalived' },
    ])
  })

  test('the standby needs no VIP', () => {
    const named = { vips: [], ports: [], method: 'DR' } as const
    expect(targetsOfModel(modelOf(config(2)), new Set(['192.0.2.2']), named).unshared).toEqual([vip])
  })
})

test('an empty pool on the standby does not change the hint for a read-only database', () => {
  const actions = [{ kind: 'fix', text: 'Promote a server' }] as const
  const asked = { host: '192.0.2.10', check: 'check_vip_service', port: 80 }
  const report = reportOf(asked, 'read-only', 'read-only', {
    about: { services: ['TCP 192.0.2.10:80'] },
    actions,
  })
  const { problems } = makeCluster(
    withReports(pairRecordings.open('standby-not-allowed-by-back-ends'), report),
  )
  expect(problems).toMatchObject([
    { rule: 'read-only', actions },
    { rule: 'no-back-end', host: 'd2' },
  ])
})
