import { expect, test, vi } from 'vitest'
import { findReversePathLoss } from '../../../lib/checks/lvs-director/path/gather/reverse-path.ts'
import type { Table } from '../../../lib/host/ipvs/parse/table.ts'
import type { MatchedRoute } from '../../../lib/host/network/parse/route-table.ts'
import { failure, success } from '../../../lib/host/probes/outcome.ts'
import type { Probes } from '../../../lib/host/probes/probes.ts'
import { makeManualDeadline } from '../../support/deadline.ts'
import { probesThatAnswer } from '../../support/probes.ts'

const clock = vi.hoisted(() => ({ step: 0, advance: (): void => undefined }))
vi.mock('../../../lib/host/probes/pause.ts', () => ({ pause: async () => clock.advance() }))

/** What arrives in a tenth of a second: the packets of each interface, and how many of them rp_filter drops. */
type Step = Readonly<Record<string, number>>

interface Director {
  readonly forward?: string
  readonly rpFilter?: number
  /** That of eth0. */
  readonly kind?: string
}

const routes: MatchedRoute[] = [
  { network: '0.0.0.0/0', prefix: 0, device: 'eth0', hasGateway: true },
  { network: '192.0.2.0/24', prefix: 24, device: 'eth0', hasGateway: false },
  { network: '198.51.100.0/24', prefix: 24, device: 'eth1', hasGateway: false },
]

/** The VIP is on eth0, the real servers are behind eth1, and trunk has no address. */
async function watch(traffic: (step: number) => Step, director: Director): Promise<string> {
  const { forward = 'DR', rpFilter = 1, kind } = director
  const counters: Record<string, number> = { drops: 50, eth0: 900, eth1: 700, trunk: 900 }
  clock.step = 0
  clock.advance = () => {
    for (const [name, by] of Object.entries(traffic(clock.step++)))
      counters[name] = (counters[name] ?? 0) + by
  }
  const read = (path: string): string => {
    if (path.endsWith('rp_filter')) return `${rpFilter}\n`
    if (path.endsWith('netstat')) return `TcpExt: IPReversePathFilter\nTcpExt: ${counters.drops}\n`
    return `Inter-|\n face |\n${['eth0', 'eth1', 'trunk'].map(name => `${name}: 0 ${counters[name]} 0\n`).join('')}`
  }
  const stdout = JSON.stringify([{ ifname: 'eth0', flags: [], addr_info: [], linkinfo: { info_kind: kind } }])
  const probes: Probes = {
    ...probesThatAnswer(failure('missing', 'not asked')),
    readFile: async path => success(Buffer.from(read(path))),
    command: async () => success({ exitCode: 0, stdout, stderr: '', signal: undefined, cut: false }),
  }
  const servers = [{ address: '198.51.100.21', forward }]
  const table = { services: new Map([['', { servers }]]) } as unknown as Table
  const vips = [{ address: '192.0.2.10', interface: 'eth0', prefix: 24, quiet: false, dadFailed: false }]
  const loss = await findReversePathLoss({ vips, table }, routes, probes, makeManualDeadline())
  return loss === undefined ? 'nothing' : loss.isDoubtful ? 'advice' : `${loss.networks} ${loss.dropped}/s`
}

/** Other clients are served all the time, and health checks run twice a second. */
const innerClients = (step: number): Step => ({ eth0: 40, eth1: step % 5 ? 0 : 6, drops: step % 2 })
const found = '198.51.100.0/24 5/s'

test.each<[string, (step: number) => Step, Director, string]>([
  ['clients of the inner network arrive on eth0', innerClients, {}, found],
  ['the same on a VLAN', step => ({ ...innerClients(step), trunk: 40 }), { kind: 'vlan' }, found],
  [
    'the clients pause for a second',
    step => (step >= 10 && step < 20 ? { eth0: 40 } : innerClients(step)),
    {},
    '198.51.100.0/24 4/s',
  ],
  [
    'other checks keep the inner interface busy at first',
    step => ({ ...innerClients(step), ...(step < 30 && { eth1: 9 }) }),
    {},
    found,
  ],
  ['a loose rp_filter on eth0', innerClients, { rpFilter: 2 }, 'nothing'],
  [
    'spoofed packets, while the director is the router of that network',
    innerClients,
    { forward: 'NAT' },
    'nothing',
  ],
  ['the drops are old', () => ({ eth0: 40 }), {}, 'nothing'],
  ['a burst of spoofed packets', step => ({ eth0: 40, drops: step < 12 ? 30 : 0 }), {}, 'nothing'],
  ['stray packets on the inner interface', () => ({ eth0: 40, eth1: 2, drops: 2 }), {}, 'advice'],
  [
    'broadcasts on the interface below a VLAN',
    () => ({ eth0: 40, trunk: 41, drops: 1 }),
    { kind: 'vlan' },
    'advice',
  ],
  ['the drivers update their counters late', () => ({ drops: 1 }), {}, 'advice'],
])('%s', async (_, traffic, director, expected) => {
  expect(await watch(traffic, director)).toBe(expected)
})
