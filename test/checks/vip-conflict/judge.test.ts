import { describe, expect, test } from 'vitest'
import { check } from '../../../lib/checks/vip-conflict/check.ts'
import { success } from '../../../lib/host/probes/outcome.ts'
import { metricsOf } from '../../../lib/plugin/result/finding.ts'
import { judge, savedScenarios, testScenarios } from '../../support/scenario.ts'
import { advertScenarios } from './adverts.ts'
import { answerScenarios } from './answers.ts'
import { answeredBy, factsOf, instanceOf, lvs1, onEth0, vip } from './lan.ts'
import { neighbourEntryScenarios } from './neighbour-entry.ts'
import { otherClusterScenarios } from './other-clusters.ts'
import { placeScenarios } from './places.ts'
import { requestScenarios } from './requests.ts'
import { virtualRouterScenarios } from './virtual-routers.ts'
import { withoutVrrpScenarios } from './without-vrrp.ts'

testScenarios(check, import.meta.dirname, {
  ...answerScenarios,
  ...withoutVrrpScenarios,
  ...virtualRouterScenarios,
  ...neighbourEntryScenarios,
  ...requestScenarios,
  ...placeScenarios,
  ...advertScenarios,
  ...otherClusterScenarios,
  ...savedScenarios(check),
  'an answer with its time': {
    facts: factsOf({ rounds: [{ ...answeredBy(lvs1), answers: [{ mac: lvs1, time: 0.5 }] }] }),
    state: 'OK',
  },
})

test('a real server says that it cannot hear its own ARP answers', async () => {
  const answered = { rounds: [answeredBy(lvs1)] }
  const onLoopback = { ...answered, place: success({ ...onEth0, onLoopback: true }) }
  expect(await judge(check, { facts: factsOf(onLoopback) })).toMatchObject({
    state: 'OK',
    unchecked: [{ actions: [{ command: `check_lvs_realserver --vip ${vip}` }] }],
  })
  for (const facts of [factsOf(answered), factsOf(onLoopback, { isDirector: true })])
    expect((await judge(check, { facts })).unchecked).toBeUndefined()
})

describe('performance data', () => {
  const valuesFor = async (facts: unknown) =>
    metricsOf(await judge(check, { facts })).map(({ label, value }) => `${label}=${value}`)

  test('one VIP: no prefix, and the time of the first answer', async () => {
    const round = { ...answeredBy(lvs1), answers: [{ mac: lvs1, time: 0.5 }] }
    expect(await valuesFor(factsOf({ rounds: [round] }))).toEqual(['holders=1', 'replies=3', 'time=0.5'])
  })

  test('nobody was asked: unknown, never 0', async () => {
    expect(await valuesFor(factsOf({}))).toEqual(['holders=undefined', 'replies=undefined'])
  })

  test('several VIPs: prefixed with the VIP', async () => {
    const vips = [vip, '2001:db8::10'].map(each => ({
      vip: each,
      family: each.includes(':') ? 6 : 4,
      place: success(onEth0),
      rounds: [answeredBy(lvs1)],
    }))
    expect(await valuesFor({ ...factsOf({}), vips })).toEqual([
      `${vip}_holders=1`,
      `${vip}_replies=3`,
      '2001:db8::10_holders=1',
      '2001:db8::10_replies=3',
    ])
  })

  test('one MASTER with two virtual MACs is one holder, two with the same one are two', async () => {
    const [of4, of6] = ['00:00:5e:00:01:33', '00:00:5e:00:02:33'] as const
    const instances = [instanceOf(), instanceOf({ family: 6, vips: ['2001:db8::10'] })]
    const holders = async (...macs: string[]) =>
      (await valuesFor(factsOf({ rounds: [answeredBy(...macs)] }, { instances })))[0]
    expect(await holders(of6, of4)).toBe('holders=1')
    expect(await holders(of4, of4)).toBe('holders=2')
  })
})
