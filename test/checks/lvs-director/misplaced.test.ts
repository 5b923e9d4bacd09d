import { expect, test } from 'vitest'
import type { HeldVip } from '../../../lib/checks/lvs-director/facts.ts'
import { findMisplacedVips } from '../../../lib/checks/lvs-director/path/gather/ipv6.ts'
import type { Interface } from '../../../lib/host/network/parse/interface.ts'

const on = (name: string, own: string) =>
  ({
    name,
    flags: ['UP'],
    operstate: 'UP',
    addresses: [{ family: 6, address: own, prefix: 64, scope: 'global' }],
  }) as unknown as Interface
const vmacOn = (below: string): Interface => ({ ...on(`vrrp.${below}`, ''), addresses: [], below })
const interfaces = [on('eth0', '2001:db8::2'), on('eth1', '2001:db8:1::2'), vmacOn('eth0'), vmacOn('eth1')]

test.each([
  ['on the interface of its network', '2001:db8::10', 'eth0', false],
  ['on another interface', '2001:db8::10', 'eth1', true],
  ['on a vmac in its network', '2001:db8::10', 'vrrp.eth0', false],
  ['on a vmac in another network', '2001:db8::10', 'vrrp.eth1', true],
  ['of a network that no interface has: a router leads here', '2001:db8:9::10', 'eth1', false],
  ['IPv4, for which the kernel answers everywhere', '192.0.2.10', 'eth1', false],
])('a VIP %s', (_, address, name, isMisplaced) => {
  const holding: HeldVip = { address, interface: name, prefix: 128, quiet: false, dadFailed: false }
  const expected = isMisplaced ? [{ address, interface: name, network: 'eth0' }] : []
  expect(findMisplacedVips([holding], interfaces)).toEqual(expected)
})
