import { describe, expect, test } from 'vitest'
import { findDirectorFacingLinks } from '../../../lib/checks/lvs-realserver/interfaces/director-links.ts'
import type { Interface } from '../../../lib/host/network/parse/interface.ts'

function make(name: string, addresses: readonly string[], about: Partial<Interface> = {}): Interface {
  return {
    name,
    index: 1,
    flags: ['BROADCAST', 'MULTICAST', 'UP', 'LOWER_UP'],
    mtu: 1500,
    operstate: 'UP',
    mac: '00:00:5e:00:53:01',
    kind: undefined,
    addresses: addresses.map(each => {
      const [address = '', prefix] = each.split('/')
      return {
        family: address.includes(':') ? 6 : 4,
        address,
        prefix: Number(prefix),
        scope: address.startsWith('fe80') ? 'link' : 'global',
        label: undefined,
        tentative: false,
        dadFailed: false,
      }
    }),
    ...about,
  }
}

describe('interfaces on which other hosts may ask for a VIP', () => {
  const lo = make('lo', ['127.0.0.1/8', '192.0.2.10/32'], { flags: ['LOOPBACK', 'UP', 'LOWER_UP'] })
  const eth0 = make('eth0', ['192.0.2.11/24', '2001:db8::11/64'])
  const eth1 = make('eth1', ['198.51.100.11/24'])
  const docker0 = make('docker0', ['203.0.113.1/24'], { kind: 'bridge' })
  const tunl0 = make('tunl0', ['192.0.2.10/32'], { flags: ['NOARP', 'UP'], kind: 'ipip' })
  const all = [lo, eth0, eth1, docker0, tunl0]

  // title, VIP, addresses of the real server, interfaces, names
  const table: readonly [string, string, string[], Interface[], string[]][] = [
    ['in the network of the VIP', '192.0.2.10', [], all, ['eth0']],
    [
      'with the address of the real server, or in the network of the VIP',
      '192.0.2.10',
      ['198.51.100.11'],
      all,
      ['eth0', 'eth1'],
    ],
    ['over IPv6', '2001:db8::10', [], all, ['eth0']],
    [
      'all with an address, if the VIP is in no network',
      '203.0.113.200',
      [],
      [lo, eth0, eth1],
      ['eth0', 'eth1'],
    ],
    ['with the VIP itself', '192.0.2.10', [], [lo, make('eth2', ['192.0.2.10/32'])], ['eth2']],
    ['not if it is down', '192.0.2.10', [], [{ ...eth0, operstate: 'DOWN' }, eth1], ['eth1']],
    ['not if it does not use ARP', '192.0.2.10', [], [{ ...eth0, flags: ['NOARP', 'UP'] }, tunl0], []],
  ]
  test.each(table)('%s', (_, vip, rips, interfaces, names) => {
    expect(findDirectorFacingLinks(vip, rips, interfaces)).toEqual(names)
  })
})
