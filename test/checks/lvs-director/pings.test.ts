import { expect, test } from 'vitest'
import { pingServers } from '../../../lib/checks/lvs-director/path/gather/pings.ts'
import { success } from '../../../lib/host/probes/outcome.ts'
import { overloadRules, probeWithOverloadCheck } from '../../../lib/host/probes/overload.ts'
import type { PingReply, PingRequest } from '../../../lib/host/requests/ping/ping.ts'
import type { Deadline } from '../../../lib/plugin/run/deadline.ts'

const deadline = { signal: new AbortController().signal, seconds: 10, elapsed: () => 0, today: () => 0 }
const route = { network: '192.0.2.0/24', prefix: 24, device: 'eth0' }
const withoutLarge = ({ size }: PingRequest) => (size > 1400 ? { received: 0 } : {})

const lossy = ({ packets }: PingRequest) => ({ received: Math.ceil(packets * 0.75) })
const busy = { lost: () => 4_000, elapsed: () => 5_000 }

interface Setting {
  readonly mtu?: number
  readonly hasGateway?: boolean
  readonly clock?: Partial<Deadline>
}

test.each<[string, (request: PingRequest) => Partial<PingReply>, object | undefined, Setting?]>([
  ['all is well', () => ({}), {}],
  ['the host ignores pings', () => ({ received: 0 }), undefined],
  ['the host answers one ping in a second', ({ seconds }) => ({ received: seconds }), {}],
  ['a single ping gets lost', ({ packets }) => ({ received: packets - 1 }), {}],
  ['a bad cable', lossy, { loss: { sent: 12, received: 9 } }],
  ['a long queue', () => ({ rtmin: 400, rtmax: 410 }), { delayMs: 400 }],
  ['a small MTU on the way', withoutLarge, { losesLarge: true }],
  ['a network with a small MTU drops fragments', withoutLarge, undefined, { mtu: 1450 }],
  [
    'a filter for large pings',
    ({ size }) => (size > 1000 ? { received: 0 } : {}),
    { losesLarge: true, losesMedium: true },
  ],
  ['a busy director finds a small MTU', withoutLarge, { losesLarge: true }, { clock: busy }],
  ['a busy director blames no cable', lossy, {}, { clock: busy }],
  [
    'ping gets no processor',
    ({ size }) => (size > 56 ? { sent: 1, received: 0 } : {}),
    undefined,
    { clock: busy },
  ],
  ['a small MTU behind a router', withoutLarge, { isRouted: true, losesLarge: true }, { hasGateway: true }],
  ['a distant site', () => ({ rtmin: 400 }), { isRouted: true }, { hasGateway: true }],
  [
    'a router announces its MTU',
    ({ size }) =>
      size > 1400 ? { received: 0, notices: [{ from: '192.0.2.1', text: 'Frag needed', count: 1 }] } : {},
    undefined,
    { hasGateway: true },
  ],
])('%s', async (_, answer, expected, { mtu = 1500, hasGateway = false, clock } = {}) => {
  const ping = (request: PingRequest, within: Deadline) => {
    const all = { sent: request.packets, received: request.packets, duplicates: 0, damaged: 0 }
    const reply: PingReply = { ...all, notices: [], redirects: [], times: [], ...answer(request) }
    return probeWithOverloadCheck(within, async () => success(reply), overloadRules.ping)
  }
  const readFile = async (path: string) => success(Buffer.from(path.endsWith('mtu') ? `${mtu}\n` : '0\n'))
  const address = '192.0.2.21'
  const [cable] = await pingServers(
    [{ address, method: 'DR', of: '' }],
    () => ({ ...route, hasGateway }),
    { ping, readFile },
    { ...deadline, ...clock },
  )
  expect(cable).toEqual(expected && { address, link: 'eth0', mtu, ...expected })
})
