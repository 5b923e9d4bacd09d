import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import type { InstanceFacts } from '../../../lib/checks/vip-conflict/facts.ts'
import type { ConflictOptions } from '../../../lib/checks/vip-conflict/options.ts'
import { probeVipOwners } from '../../../lib/checks/vip-conflict/requests/gather/probe-vip.ts'
import { macsOf } from '../../../lib/host/network/arp/round.ts'
import { failure, success } from '../../../lib/host/probes/outcome.ts'
import type { Probes } from '../../../lib/host/probes/probes.ts'
import { makeManualDeadline } from '../../support/deadline.ts'
import { probesThatAnswer } from '../../support/probes.ts'
import { lvs1, lvs2, onEth0, vip } from './lan.ts'

beforeEach(() => vi.useFakeTimers({ now: 0 }))
afterEach(() => vi.useRealTimers())

interface Scene {
  /** The answers that each program of the glance hears. undefined: it prints nothing. */
  readonly glance?: readonly (readonly string[] | undefined)[]
  readonly held?: boolean
  readonly count?: number
  readonly interval?: number
  readonly isHurried?: boolean
}

/** Returns the milliseconds at which each full round begins, and the MACs of all rounds. lvs2 answers the full rounds. */
async function play({ glance = [], held = false, count = 3, interval = 1, isHurried = true }: Scene) {
  const fullRounds: number[] = []
  const heard = glance.values()
  const print = (macs: readonly string[] | undefined, sent: number) =>
    macs === undefined
      ? ''
      : `${macs.map(mac => `Unicast reply from ${vip} [${mac}]  0.7ms\n`).join('')}Sent ${sent} probes\nReceived ${macs.length} response(s)\n`
  const command: Probes['command'] = async program => {
    if (program === 'ip') return failure('missing', 'ip is not installed')
    if (program === 'arping') fullRounds.push(Date.now())
    const stdout = program === 'timeout' ? print(heard.next().value, 1) : print([lvs2, lvs2, lvs2], 3)
    return success({ exitCode: 0, signal: undefined, stdout, stderr: '', cut: false })
  }
  const context = {
    options: { count } as ConflictOptions,
    probes: { ...probesThatAnswer(failure('missing', 'no file')), command },
    deadline: { ...makeManualDeadline(Date.now), isHurried },
    instances: [{ vips: [vip], excluded: [], interval } as unknown as InstanceFacts],
    interfaces: success([]),
    neighbours: [],
    arping: success({ program: 'arping', kind: 'iputils' } as const),
  }
  const asked = probeVipOwners(vip, success({ ...onEth0, held }), context, 1)
  await vi.runAllTimersAsync()
  return { fullRounds, macs: (await asked).rounds?.map(macsOf) }
}

const one = [[lvs1, lvs1, lvs1], [lvs1, lvs1], [lvs1]]
const nobody = [[], [], []]

test.each<[string, Scene, number[], string[][]]>([
  ['one holder needs only a glance', { glance: one }, [], [[lvs1]]],
  ['the owner itself hears nobody', { glance: nobody, held: true }, [], [[]]],
  ['silence may be a failover', { glance: nobody }, [1_500], [[], [lvs2]]],
  ['slow adverts make it last longer', { glance: nobody, interval: 2 }, [3_000], [[], [lvs2]]],
  [
    'only one program hears a second host',
    { glance: [[lvs1, lvs1], [lvs2], []] },
    [1_500],
    [[lvs1, lvs2], [lvs2]],
  ],
  ['two hosts may share a MAC', { glance: [Array(6).fill(lvs1), [], []] }, [1_500], [[lvs1], [lvs2]]],
  ['a program has sent no request', { glance: [[lvs1], [lvs1], undefined] }, [0], [[lvs2]]],
  ['--count keeps its effect', { glance: [...one, ...one], count: 6 }, [0], [[lvs2]]],
  ['a single check does not glance', { glance: one, isHurried: false }, [0], [[lvs2]]],
])('%s', async (_, scene, fullRounds, macs) => {
  expect(await play(scene)).toEqual({ fullRounds, macs })
})
