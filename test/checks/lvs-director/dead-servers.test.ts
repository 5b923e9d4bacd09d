import { expect, test } from 'vitest'
import { findDeadServers } from '../../../lib/checks/lvs-director/path/gather/dead-servers.ts'
import type { PathRequest } from '../../../lib/checks/lvs-director/path/gather/request.ts'
import { parseTable } from '../../../lib/host/ipvs/parse/parse-table.ts'
import { type Failure, failure, success } from '../../../lib/host/probes/outcome.ts'
import type { Probes } from '../../../lib/host/probes/probes.ts'
import { within } from '../../support/deadline.ts'
import { modelOf } from '../../support/keepalived-config.ts'
import { probesThatAnswer } from '../../support/probes.ts'
import { withTitle } from '../ipvs-drift/connections.ts'
import { real, titles, virtual } from '../ipvs-drift/situations.ts'

/** A connection to 192.0.2.23: the last digit of its client, its state, and its remaining seconds. */
type Entry = readonly [client: number, state: string, left: number]

interface Director {
  readonly config?: string
  readonly service?: string
  /** The forwarding method and the weight of 192.0.2.23. */
  readonly server?: string
  readonly entries?: readonly Entry[]
  readonly neighbour?: string
  /** The result of a direct connection. It is refused by default. */
  readonly direct?: Failure | 'accepted'
  readonly keepsDrainedClients?: boolean
  readonly seconds?: number
}

const twice = (state: string, left: number): Entry[] => [
  [1, state, left],
  [1, state, left - 2],
]

/** Returns the failure of 192.0.2.23. If it has none, the result says whether the check has connected to it. */
async function examine(director: Director): Promise<string> {
  const { config = '', service = 'TCP  C000020A:0050 rr', server = 'Route 1', seconds = 10 } = director
  const { entries = twice('SYN_RECV', 59), neighbour = 'REACHABLE', keepsDrainedClients } = director
  const { direct = failure('refused', 'connection refused') } = director
  const port: string = service.startsWith('FWM') ? '0000' : '0050'
  const { table } = parseTable(`${titles}${service}\n  -> C0000217:${port} ${server} 0 2\n`)
  const lines: string[] = entries.map(
    ([client, state, left], at) =>
      `TCP CB00710${client} 900${at} C000020A 0050 C0000217 0050 ${state} LOCAL ${left}\n`,
  )
  const stdout: string = JSON.stringify([{ dst: '192.0.2.23', dev: 'eth0', state: [neighbour] }])
  let result: string = 'untested'
  const probes: Probes = {
    ...probesThatAnswer(failure('missing', 'not asked')),
    readFileStart: async () => success(Buffer.from(withTitle(lines.join('')))),
    command: async () => success({ exitCode: 0, stdout, stderr: '', signal: undefined, cut: false }),
    tcp: async () => {
      result = 'tested'
      return direct === 'accepted' ? success({} as never) : direct
    },
    noteGap: () => {
      result = 'not checked'
    },
  }
  const request = { table, blocks: modelOf(config).virtualServers, keepsDrainedClients } as PathRequest
  const dead = await within(seconds, deadline => findDeadServers(request, probes, deadline))
  return dead?.[0]?.failure ?? result
}

const checked: string = virtual('192.0.2.10 80', real('192.0.2.23 80'))
const drained = {
  config: checked,
  service: 'TCP  C000020A:0050 rr persistent 300 FFFFFFFF',
  server: 'Route 0',
}
const silent: Failure = failure('timeout', 'no answer within 1.5 s')
const udp = { service: 'UDP  C000020A:0050 rr', entries: [] }
const scan: Entry[] = [1, 2, 3].map(client => [client, 'SYN_RECV', 59])

test.each<[string, Director, string]>([
  ['a service that is only in the table', {}, 'refused'],
  ['a stray server', { config: virtual('192.0.2.10 80', real('192.0.2.21 80')) }, 'refused'],
  ['a sorry server', { config: virtual('192.0.2.10 80', 'sorry_server 192.0.2.23 80') }, 'refused'],
  ['a health check of another virtual server', { config: checked.replace('10 80', '11 80') }, 'refused'],
  [
    'a health check of another port',
    { config: virtual('192.0.2.10 80', real('192.0.2.23 80', 'TCP_CHECK {', 'connect_port 22', '}')) },
    'refused',
  ],
  ['weight 0 with persistence', { ...drained, keepsDrainedClients: true }, 'refused'],
  ['a host that is switched off', { neighbour: 'FAILED', entries: scan }, 'unreachable'],
  ['a firewall that drops all packets', { direct: silent }, 'timeout'],
  ['a closed port behind NAT', { server: 'Masq 1', entries: twice('CLOSE', 9) }, 'refused'],
  ['a client that had responses before', { entries: [...scan, [1, 'FIN_WAIT', 100]] }, 'refused'],
  ['UDP to a host that is switched off', { ...udp, neighbour: 'INCOMPLETE' }, 'unreachable'],
  ['a firewall mark and a dead host', { service: 'FWM  00000001 rr', neighbour: 'FAILED' }, 'unreachable'],
])('a dead server: %s', async (_, director, expected) => {
  expect(await examine(director)).toBe(expected)
})

test.each<[string, Director, string]>([
  ['keepalived will remove it', { config: checked }, 'untested'],
  ['its clients have moved to another server', drained, 'untested'],
  ['weight 0 without persistence', { server: 'Route 0', keepsDrainedClients: true }, 'untested'],
  ['it has answered since', { entries: [...twice('SYN_RECV', 50), [1, 'FIN_WAIT', 119]] }, 'untested'],
  ['one connection', { entries: [[1, 'SYN_RECV', 59]], neighbour: 'FAILED' }, 'untested'],
  ['a scan of a service that only listens on the VIP', { entries: scan }, 'untested'],
  ['a scan of a closed port of a firewall mark', { service: 'FWM  00000001 rr' }, 'untested'],
  ['clients of DR that end with a reset', { entries: twice('CLOSE', 9) }, 'untested'],
  ['a silent UDP service', udp, 'untested'],
  ['a flood', { direct: 'accepted' }, 'tested'],
  ['this host drops the test', { direct: { ...silent, cause: 'own-drops' } }, 'tested'],
  [
    'clients of NAT end with a reset, and a firewall only admits them',
    { server: 'Masq 1', entries: twice('CLOSE', 9), direct: silent },
    'tested',
  ],
  ['the time is too short', { direct: silent, seconds: 2 }, 'not checked'],
])('no alarm: %s', async (_, director, expected) => {
  expect(await examine(director)).toBe(expected)
})
