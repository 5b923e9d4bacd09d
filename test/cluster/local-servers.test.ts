/** Directors that are real servers too. lvs1 has the address 192.0.2.1, and lvs2 has 192.0.2.2. */
import { describe, expect, test } from 'vitest'
import { compareModels } from '../../lib/checks/keepalived-config/pair/gather/compare.ts'
import { check } from '../../lib/cluster/checks/lvs-cluster.ts'
import { narrowModel } from '../../lib/cluster/collect/narrow-model.ts'
import { makeClusterPlan } from '../../lib/cluster/load/plan/make-cluster-plan.ts'
import { type Cluster, makeCluster } from '../../lib/cluster/model/cluster.ts'
import { predictFailure, predictFailures } from '../../lib/cluster/predict/failures.ts'
import { predictStop } from '../../lib/cluster/predict/planned-work.ts'
import { type Prediction, stateOf } from '../../lib/cluster/predict/prediction.ts'
import type { Snapshot } from '../../lib/cluster/wire/snapshot.ts'
import { emptySite } from '../../lib/objects/site/site.ts'
import { readCall } from '../../lib/plugin/run/call.ts'
import { examine } from '../../lib/plugin/run/run.ts'
import { modelOf } from './description/support.ts'
import { type Director, instance, probesOf, siteFile, stopped, vip } from './lvs-failover/cluster.ts'
import { section } from './settings/support.ts'

const [lvs1, lvs2, web1] = ['192.0.2.1', '192.0.2.2', '192.0.2.21']

/** The file of lvs1 or lvs2. */
function configOf(last: number, servers: readonly string[], lines = '', target = `${vip} 80`): string {
  const blocks = servers.map(each => `real_server ${each} 80 {\nTCP_CHECK {\n}\n}\n`)
  return `${instance(200 - 50 * last)}virtual_server ${target} {\nlb_algo rr\nlb_kind DR\nprotocol TCP\n${lines}\n${blocks.join('')}}\n`
}

/** @param changes for each director */
async function gather(
  makeConfig: (last: number) => string,
  changes: readonly Partial<Director>[] = [],
): Promise<Cluster> {
  const call = readCall(check, ['--site', siteFile, '-t', '600'])
  if ('exitCode' in call) throw new Error(call.stdout)
  const probes = probesOf([1, 2].map(last => ({ config: makeConfig(last), ...changes[last - 1] })))
  const { facts } = await examine(call, new AbortController().signal, { probes, colour: false })
  const { snapshot } = facts as { snapshot: Snapshot }
  // The answers of these agents have no settings.
  const views = snapshot.views.map(view => ({
    ...view,
    settings: changes[['lvs1', 'lvs2'].indexOf(view.host)]?.view?.settings,
  }))
  return makeCluster({ ...snapshot, views })
}

const listRules = ({ concerns }: Prediction) => concerns.map(({ rule }) => rule)
const listRemaining = ({ services }: Prediction) => services.map(({ after }) => after)

describe('both directors are in both files', () => {
  const both = (last: number): string => configOf(last, [lvs1, lvs2])

  test.each([
    ['lvs1', lvs2],
    ['lvs2', lvs1],
  ])('if %s dies, only %s remains', async (host, address) => {
    const prediction = predictFailure(await gather(both), [{ host }])
    expect(listRemaining(prediction)).toEqual([[address]])
    expect(prediction.outcome).toContain(`health checks remove ${host}`)
  })

  test('a failure hurts if the service of the other director is down', async () => {
    const down = { weights: { [lvs2]: null } }
    const prediction = predictFailure(await gather(both, [down, down]), [{ host: 'lvs1' }])
    expect(listRules(prediction)).toContain('no-server-would-remain')
  })

  test.each([
    ['eth0', 'CRITICAL'],
    ['eth1', 'UNKNOWN'],
  ])('if the last real server has its address on eth0, the loss of %s is %s', async (name, state) => {
    const down = { weights: { [lvs1]: null } }
    const cluster = await gather(
      last => both(last).replace('priority', 'track_interface {\neth1\n}\n$&'),
      [down, { ...down, view: { settings: [section('address', { address: `${lvs2}/24 on eth0` })] } }],
    )
    expect(stateOf(predictFailure(cluster, [{ host: 'lvs2', tracker: { kind: 'interface', name } }]))).toBe(
      state,
    )
  })

  test('work begins only after the real server is drained', async () => {
    const listSteps = async (weights: Director['weights']) =>
      predictStop(await gather(both, [stopped, { role: 'MASTER', weights }]), 'lvs1').steps
    const [before = [], after = []] = [await listSteps({}), await listSteps({ [lvs1]: 0 })]
    expect(before.find(({ status }) => status === 'next')?.action.text).toContain('weight of lvs1 to 0')
    expect(after.find(({ status }) => status === 'next')?.action.text).toContain('Do your work')
  })

  test('they may use different firewall marks', async () => {
    const marked = (last: number): string => configOf(last, [lvs1, lvs2], '', `fwmark ${last}`)
    const cluster = await gather(marked, [{ role: 'BACKUP' }, { role: 'MASTER' }])
    expect(cluster.faults).toEqual([])
    expect(cluster.services.map(({ key }) => key)).toEqual(['FWM 2'])
    expect(predictFailures(cluster).map(stateOf)).not.toContain('CRITICAL')
    expect(listRemaining(predictFailure(cluster, [{ host: 'lvs2' }]))).toEqual([[lvs1]])
    const old = modelOf(marked(1))
    expect(narrowModel(old, [modelOf(marked(2))])).toBe(old)
  })

  test('marks with other real servers are different services', () => {
    const one = modelOf(configOf(1, [lvs1, lvs2], '', 'fwmark 1'))
    const other = modelOf(configOf(2, [lvs1, web1], '', 'fwmark 2'))
    expect(compareModels(one, other).map(({ rule }) => rule)).toContain('pair-virtual-server')
  })
})

describe.each<[string, (last: number) => string, string[]]>([
  ['its only real server', last => configOf(last, [`192.0.2.${last}`]), [lvs2]],
  ['one of its real servers', last => configOf(last, [`192.0.2.${last}`, web1]), [lvs2, web1]],
  ['its sorry server', last => configOf(last, [web1], `sorry_server 192.0.2.${last} 80`), [web1]],
  ['a real server at 127.0.0.1', last => configOf(last, ['127.0.0.1', web1]), ['127.0.0.1', web1]],
  ['a sorry server at 127.0.0.1', last => configOf(last, [web1], 'sorry_server 127.0.0.1 80'), [web1]],
])('each director is %s', (_, makeConfig, remaining) => {
  test('the files agree, and a failover is safe', async () => {
    const cluster = await gather(makeConfig)
    expect(cluster.faults).toEqual([])
    const prediction = predictFailure(cluster, [{ host: 'lvs1' }])
    expect(listRules(prediction)).toEqual([])
    expect(listRemaining(prediction)).toEqual([remaining])
  })

  test('a silent director keeps its own server', () => {
    const old = modelOf(makeConfig(1))
    expect(narrowModel(old, [modelOf(makeConfig(2))], [lvs1])).toBe(old)
  })
})

test('the monitoring host does not ask its own loopback for a real server at 127.0.0.1', () => {
  const model = modelOf(configOf(1, ['127.0.0.1', web1]))
  const { services } = makeClusterPlan([{ given: { name: 'lvs1', address: lvs1 }, model }], emptySite)
  const request = services.find(({ call }) => call?.check === 'check_vip_service')
  expect(request?.call?.options.realserver).toEqual([`${web1}:80`])
})

test('no sync daemon saves the connections that a director serves itself', async () => {
  const services = [{ key: `TCP ${vip}:80`, open: [7] }]
  const busy = { view: { kernel: { settings: {}, services } } }
  const cluster = await gather(last => configOf(last, [`192.0.2.${last}`]), [busy])
  expect(predictStop(cluster, 'lvs1').concerns).toMatchObject([{ values: { broken: 7, loss: 'own server' } }])
})
