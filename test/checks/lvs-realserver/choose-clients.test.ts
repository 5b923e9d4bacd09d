import { expect, test } from 'vitest'
import { chooseClients } from '../../../lib/checks/lvs-realserver/path/gather/choose-clients.ts'
import type { Interface } from '../../../lib/host/network/parse/interface.ts'
import { makeRouter } from '../../../lib/host/network/parse/route-table.ts'

const state = { scope: 'global', label: undefined, tentative: false, dadFailed: false }
const link: Interface = {
  name: 'eth0',
  index: 2,
  flags: ['UP'],
  mtu: 1500,
  operstate: 'UP',
  mac: undefined,
  kind: undefined,
  addresses: [{ family: 4, address: '192.0.2.22', prefix: 24, ...state }],
}
const served = [{ address: '192.0.2.10', link }]
const route = (network: string, device: string | undefined) => ({
  network,
  prefix: Number(network.split('/')[1]),
  device,
  hasGateway: false,
})
const findRoute = makeRouter([
  route('0.0.0.0/0', 'eth0'),
  route('192.0.2.0/24', 'eth0'),
  route('192.0.2.100/32', undefined),
  route('198.51.100.0/24', 'tun0'),
])
const clientOf = (address: string, waitsFor?: number) => ({ address, served: '192.0.2.10', waitsFor })

test('one client stands for all on the same way, and special routes come first', () => {
  const clients = [
    ...Array.from({ length: 3000 }, (_, at) => clientOf(`203.0.${at >> 8}.${at & 255}`)),
    clientOf('192.0.2.50'),
    clientOf('192.0.2.100'),
    clientOf('198.51.100.7'),
    clientOf('198.51.100.8'),
    // Its own address, and one that nobody serves.
    clientOf('192.0.2.10'),
    { address: '192.0.2.2', served: '192.0.2.99' },
  ]
  const chosen = chooseClients(clients, served, findRoute)
  expect(chosen.map(each => [each.client, each.special, each.clients, each.all])).toEqual([
    ['192.0.2.100', '192.0.2.100/32', 1, 3004],
    ['198.51.100.7', '198.51.100.0/24', 2, 3004],
    ['203.0.0.0', undefined, 3000, 3004],
    ['192.0.2.50', undefined, 1, 3004],
  ])
})

test('a client that waits comes before all others', () => {
  const chosen = chooseClients([clientOf('192.0.2.100'), clientOf('192.0.2.51', 80)], served, findRoute)
  expect(chosen.map(({ client }) => client)).toEqual(['192.0.2.51', '192.0.2.100'])
})

test('of health checks only those from the network of the interface count', () => {
  const checked = [{ address: '192.0.2.10', link, onlyNear: true as const }]
  const chosen = chooseClients([clientOf('203.0.113.5'), clientOf('192.0.2.2')], checked, findRoute)
  expect(chosen.map(({ client }) => client)).toEqual(['192.0.2.2'])
})
