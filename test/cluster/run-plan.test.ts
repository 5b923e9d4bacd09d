import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest'
import { parts } from '../../lib/checks/registry.ts'
import { type AgentContext, askAgent } from '../../lib/cluster/collect/agents.ts'
import { runPlan } from '../../lib/cluster/collect/run-plan.ts'
import { type ClusterOptions, clusterOptions } from '../../lib/cluster/load/options/options.ts'
import { emptyLayout } from '../../lib/cluster/load/plan/layout.ts'
import { makeClusterPlan } from '../../lib/cluster/load/plan/make-cluster-plan.ts'
import { describeCluster } from '../../lib/cluster/load/plan/plan-layout.ts'
import type { Report } from '../../lib/cluster/wire/report.ts'
import { writeAnswer } from '../../lib/cluster/wire/write-answer.ts'
import { failure, success } from '../../lib/host/probes/outcome.ts'
import type { Probes } from '../../lib/host/probes/probes.ts'
import { emptySite } from '../../lib/objects/site/site.ts'
import { defaultsOf } from '../../lib/plugin/options/assign.ts'
import { commonOptions } from '../../lib/plugin/options/common.ts'
import { makeManualDeadline } from '../support/deadline.ts'
import { vips } from '../support/lan.ts'
import { sourceOf } from '../support/plan.ts'
import { probesThatAnswer } from '../support/probes.ts'
import { vrrpConfig } from '../support/vrrp.ts'

function makeAsking(probes: Partial<Probes>, elapsed?: () => number): AgentContext {
  return {
    checks: parts,
    probes: {
      ...probesThatAnswer(failure('missing', 'it does not exist')),
      findProgram: async name => success(name),
      ...probes,
    },
    deadline: makeManualDeadline(elapsed, 30),
    site: emptySite,
    options: defaultsOf({ ...commonOptions, ...clusterOptions }) as ClusterOptions,
    once: (_, work) => work(),
  }
}

/** The output of check_nrpe for a director that holds these VIPs. */
function answer(held: readonly string[], state: Report['state'] = 'OK') {
  const stdout = writeAnswer({
    layout: emptyLayout('lvs'),
    began: 0,
    ended: 0,
    reports: [
      {
        host: 'lvs',
        check: 'check_vip_conflict',
        target: '',
        state,
        problems: state === 'OK' ? [] : [{ rule: 'split-brain', state, text: 'two hosts answer' }],
        metrics: [],
      },
    ],
    views: [{ host: 'lvs', instances: [{ name: 'VI_1', role: 'MASTER', held, notHeld: [] }] }],
  })
  return success({ exitCode: 0, signal: undefined, stdout, stderr: '', cut: false })
}

describe('the agent of a director', () => {
  beforeEach(() => vi.useFakeTimers({ now: 0 }))
  afterEach(() => vi.useRealTimers())
  const later = <Value>(ms: number, value: Value) =>
    new Promise<Value>(resolve => setTimeout(resolve, ms, value))
  const connection = { address: '192.0.2.1', port: 5666, connectMs: 1 }

  test.each([
    ['is given up if its host and its port are silent', 4_000, true, undefined, 25_000, [4_300, false]],
    ['may be slow if its host only drops ping', 4_000, true, connection, 9_000, [9_000, true]],
    ['gets 10 s there', 4_000, true, connection, 25_000, [10_000, false]],
    ['gets all its time there if NRPE answers', 4_000, true, 'answers' as const, 25_000, [25_000, true]],
    ['gets all its time if its host answers late', 4_000, false, undefined, 25_000, [25_000, true]],
    ['gets the timeout of its host check', 15_000, true, undefined, 12_000, [12_000, true]],
  ])('%s', async (_, hostMs, isSilent, reached, agentMs, expected) => {
    const asking = makeAsking(
      {
        command: () => later(agentMs, answer([])),
        tcp: (_, { seconds }) =>
          reached === 'answers'
            ? later(1, success({} as never))
            : later(seconds * 1000, failure('timeout', 'no answer', undefined, reached)),
      },
      Date.now,
    )
    const agent = {
      name: 'lvs1',
      address: '192.0.2.1',
      family: undefined,
      kind: 'director',
      calls: [],
    } as const
    const heard = askAgent({ ...agent, isSilent: later(hostMs, isSilent) }, asking).then(({ view }) => [
      Date.now(),
      view !== undefined,
    ])
    await vi.runAllTimersAsync()
    expect(await heard).toEqual(expected)
  })
})

test.each([
  ['ssh', 255, 'nagios@192.0.2.1: Permission denied (publickey).', 1],
  ['ssh', 3, 'LVS CLUSTER UNKNOWN - unknown option --since', 2],
  ['nrpe', 3, "NRPE: Command 'lvs_history' not defined", 2],
] as const)(
  'a run for the page only asks again if the log may be the cause: %s, %i',
  async (transport, exitCode, stderr, expected) => {
    const command = vi.fn(async () =>
      success({ exitCode, signal: undefined, stdout: '', stderr, cut: false }),
    )
    const context = { ...makeAsking({ command }), site: { ...emptySite, transport }, isForPage: true }
    const agent = { name: 'lvs1', address: '192.0.2.1', kind: 'director', calls: [] } as const
    await askAgent({ ...agent, isSilent: Promise.resolve(false) }, context)
    expect(command).toHaveBeenCalledTimes(expected)
  },
)

describe('two directors that both report a VIP', () => {
  const held = [vips[4]]
  test.each([
    ['are asked again if they have not heard each other: it may have moved', 'OK', 4, [[], held]],
    ['are a split brain at once if they have', 'CRITICAL', 2, [held, held]],
  ] as const)('%s', async (_, state, calls, expected) => {
    const config = vrrpConfig({ state: 'BACKUP', priority: 100, addresses: held })
    const sources = [1, 2].map(at => sourceOf(config, { name: `lvs${at}`, address: `192.0.2.${at}` }))
    const plan = makeClusterPlan(sources, emptySite)
    const asked: string[] = []
    const command: Probes['command'] = async (program, [, address = '']) => {
      if (!program.endsWith('check_nrpe')) return failure('missing', 'it is not installed')
      const hasMoved = address === '192.0.2.1' && asked.includes(address)
      asked.push(address)
      return answer(hasMoved ? [] : held, state)
    }
    const { views } = await runPlan(plan, describeCluster(plan, sources, emptySite), makeAsking({ command }))
    expect(views.map(({ instances }) => instances?.[0]?.held)).toEqual(expected)
    expect(asked).toHaveLength(calls)
  })
})
