import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import {
  findAddressAssignments,
  type Interface,
  isRunning,
} from '../../../../lib/host/network/parse/interface.ts'
import { parseInterfaces } from '../../../../lib/host/network/parse/parse-interfaces.ts'

/** The output of `ip -j -d address show` (iproute2 6.1) with a label, a VIP on lo and a link without carrier. */
const output = readFileSync(new URL('../../../fixtures/iproute/address-show.json', import.meta.url), 'utf8')
const interfaces = parseInterfaces(output) ?? []
const named = (name: string) => interfaces.find(each => each.name === name)

test('interfaces with their flags, addresses and labels', () => {
  expect(interfaces.map(({ name }) => name)).toEqual(['lo', 'e1', 'e0'])
  expect(named('e0')).toMatchObject({
    index: 3,
    mtu: 1500,
    kind: 'veth',
    operstate: 'LOWERLAYERDOWN',
    mac: '00:00:5e:00:53:01',
    addresses: [
      { family: 4, address: '192.0.2.1', prefix: 24, scope: 'global', label: 'e0:vip', tentative: false },
      { family: 6, address: '2001:db8::1', prefix: 64, tentative: true, dadFailed: false },
    ],
  })
})

test('finds an address on any interface, with any prefix', () => {
  expect(findAddressAssignments('192.0.2.10', interfaces).map(each => each.interface.name)).toEqual(['lo'])
  expect(findAddressAssignments('2001:db8::1', interfaces).map(each => each.interface.name)).toEqual(['e0'])
  expect(findAddressAssignments('192.0.2.99', interfaces)).toEqual([])
})

test.each<[string, Partial<Interface>, boolean]>([
  ['up with a carrier', { flags: ['UP', 'LOWER_UP'], operstate: 'UP' }, true],
  ['a loopback without a state', { flags: ['LOOPBACK', 'UP', 'LOWER_UP'], operstate: 'UNKNOWN' }, true],
  ['down', { flags: ['BROADCAST'], operstate: 'DOWN' }, false],
  ['without carrier', { flags: ['NO-CARRIER', 'UP'], operstate: 'DOWN' }, false],
  ['above an interface that is down', { flags: ['UP', 'M-DOWN'], operstate: 'LOWERLAYERDOWN' }, false],
])('an interface %s', (_, about, running) => {
  const known = { flags: [], operstate: 'UNKNOWN', ...about }
  expect(isRunning(known)).toBe(running)
})

test.each([
  [''],
  ['[]'],
  ['[{"ifname":"lo","flags":[],"addr_info":[{"local":"x"}]}]'],
  ['{"ifname":"lo"}'],
  ['lo: flags=73'],
  ['[{"a":1}]'],
  ['['],
])('other text is not a list of interfaces: %j', text => {
  expect(parseInterfaces(text)).toBeUndefined()
})

test('a macvlan, such as a vmac of keepalived, names the interface below it', () => {
  const vmac = { ifname: 'vrrp.51', link: 'eth0', linkinfo: { info_kind: 'macvlan' } }
  const vlan = { ifname: 'eth0.5', link: 'eth0', linkinfo: { info_kind: 'vlan' } }
  const found = parseInterfaces(
    JSON.stringify([vmac, vlan].map(each => ({ ...each, flags: [], addr_info: [] }))),
  )?.map(({ name, below }) => [name, below])
  expect(found).toEqual([
    ['vrrp.51', 'eth0'],
    ['eth0.5', undefined],
  ])
})

test('ignores fields of an unexpected type', () => {
  const odd =
    '[{"ifname":"e0","flags":[7],"mtu":"x","address":5,"linkinfo":[],"addr_info":[1,{},{"family":"mpls"}]}]'
  expect(parseInterfaces(odd)).toMatchObject([{ name: 'e0', flags: [], mac: undefined, addresses: [] }])
})
