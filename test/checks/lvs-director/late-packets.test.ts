import { expect, test, vi } from 'vitest'
import type { InstanceLog } from '../../../lib/checks/lvs-director/log/facts.ts'
import { findLatePackets } from '../../../lib/checks/lvs-director/path/gather/late-packets.ts'
import type { PathRequest } from '../../../lib/checks/lvs-director/path/gather/request.ts'
import { failure, success } from '../../../lib/host/probes/outcome.ts'
import type { Probes } from '../../../lib/host/probes/probes.ts'
import { makeManualDeadline } from '../../support/deadline.ts'
import { makeTimedStateDirectory, probesThatAnswer } from '../../support/probes.ts'

/** Seconds since the failover. */
const clock = vi.hoisted(() => ({ now: 0 }))
vi.mock('../../../lib/host/probes/pause.ts', () => ({ pause: async () => clock.now++ }))

/** Packets for foreign addresses. The times are seconds since the failover. */
type Flow = readonly [perSecond: number, from: number, until?: number]

const boot: number = -100_000
const vip = { address: '192.0.2.10' }

/** Runs the check at these times. Returns the rate that each run reports, or 0. */
async function play(flows: readonly Flow[], times: readonly number[], hasLog: boolean): Promise<number[]> {
  const today = (): number => 1e12 + 1000 * clock.now
  const countDropped = (): number =>
    flows.reduce(
      (sum, [rate, from, until = clock.now]) => sum + rate * Math.max(0, Math.min(until, clock.now) - from),
      0,
    )
  const read = (path: string): string => {
    if (path.endsWith('uptime')) return `${clock.now - boot}.00 0.00\n`
    return path.endsWith('snmp') ? `Ip: InAddrErrors\nIp: ${countDropped()}\n` : 'Ip6InAddrErrors 0\n'
  }
  const probes: Probes = {
    ...probesThatAnswer(failure('missing', 'not asked')),
    describeFile: async () => success({ inode: 1 } as never),
    readFile: async path => success(Buffer.from(read(path))),
    store: makeTimedStateDirectory(new Map(), today),
  }
  const rates: number[] = []
  for (const time of times) {
    clock.now = time
    const request = { expected: { instances: [{ name: 'VI_1', vips: [vip] }] }, vips: time < 0 ? [vip] : [] }
    const logs = hasLog && time >= 0 ? [{ instance: 'VI_1', idle: { since: 1e12, isExact: true } }] : []
    const late = await findLatePackets(
      request as unknown as PathRequest,
      logs as unknown as InstanceLog[],
      probes,
      { ...makeManualDeadline(), today },
    )
    rates.push(late?.perSecond ?? 0)
  }
  return rates
}

const clients: Flow = [5, 0]
const strays: Flow = [4, boot]
const hours: number[] = [3_000, 6_000, 9_000, 12_000, 15_000]

test.each<[string, Flow[], number[], number[]]>([
  ['they last until the repair', [[5, 0, 15_100]], [-30, ...hours, 15_200], [0, 5, 5, 5, 5, 5, 0]],
  ['the first run after the failover comes too early', [clients], [-30, 0, 60], [0, 0, 5]],
  ['they far exceed the stray packets', [strays, [100, 0]], [-30, 30], [0, 104]],
  ['steady stray packets', [strays], [-30, 30, 90, 400], [0, 0, 0, 0]],
  ['stray packets that began shortly before', [[4, -200]], [-90, -30, 30], [0, 0, 0]],
  ['stray packets that begin much later', [[4, 1_000]], [-30, 30, 400, 1_100], [0, 0, 0, 0]],
  ['a burst', [[50, 29, 32]], [-30, 30], [0, 0]],
  ['a few packets', [[1, 0]], [-30, 30], [0, 0]],
  ['a MASTER', [[5, -50]], [-90, -30], [0, 0]],
  ['neither an earlier run nor a log', [clients], [30], [0]],
])('with earlier runs: %s', async (_, flows, times, expected) => {
  expect(await play(flows, times, false)).toEqual(expected)
})

test.each<[string, Flow, number, number]>([
  ['all drops are younger than the failover', clients, 15, 5],
  ['steady stray packets', strays, 15, 0],
  ['stray packets that began much later', [4, 3_500], 3_600, 0],
  ['every ARP entry has expired', clients, 20_000, 0],
])('the first run: %s', async (_, flow, time, expected) => {
  expect(await play([flow], [time], true)).toEqual([expected])
})
