import { failure, success } from '../../../lib/probe/outcome.ts'
import type { Scenarios } from '../../support/scenario.ts'
import { addAddress, editAddress, replace, scene, setArp, vip, vip6 } from './edit-facts.ts'

const unreadable = failure('denied', 'cannot read /proc/net/tcp: permission denied')

export const arpScenarios: Scenarios = {
  // Two hosts answered arping.
  'arp_ignore and arp_announce are off': {
    facts: scene('dr-arp-off'),
    state: 'CRITICAL',
    rules: ['arp-answers'],
    names: ['eth0', vip, 'arp_ignore is 0', 'arp_announce is 0'],
    hints: ['sysctl -w net.ipv4.conf.all.arp_ignore=1 net.ipv4.conf.all.arp_announce=2'],
  },
  'both are set for lo only': {
    facts: scene('dr-arp-off', setArp('lo', [0, 1], [0, 2])),
    state: 'CRITICAL',
    rules: ['arp-answers'],
    names: ['eth0', vip, 'lo'],
  },
  'both are set for the interface only': {
    facts: scene('dr-well', setArp('eth0', [0, 1], [0, 2])),
    state: 'OK',
  },
  'arp_ignore 2': { facts: scene('dr-well', setArp('eth0', [0, 2])), state: 'OK' },
  'arp_ignore 3, the VIP has the scope global': {
    facts: scene('dr-well', setArp('eth0', [0, 3])),
    state: 'CRITICAL',
    rules: ['arp-answers'],
    names: ['eth0', vip, 'arp_ignore is 3'],
  },
  'arp_ignore 3, the VIP has the scope host': {
    facts: scene('dr-well', setArp('eth0', [0, 3]), editAddress('lo', vip, { scope: 'host' })),
    state: 'OK',
  },
  'arp_ignore is too large for the interface': {
    facts: scene('dr-well', setArp('eth0', [1, 3])),
    state: 'CRITICAL',
    rules: ['arp-answers'],
    names: ['eth0', vip, 'arp_ignore is 3'],
    hints: ['sysctl -w net.ipv4.conf.eth0.arp_ignore=1'],
  },
  'arp_announce 1': {
    facts: scene('dr-well', setArp('eth0', [1, 0], [1, 0])),
    state: 'CRITICAL',
    rules: ['arp-answers'],
    names: ['eth0', vip, 'arp_announce is 1'],
    hints: ['sysctl -w net.ipv4.conf.all.arp_announce=2'],
  },
  'arp_announce 1, the VIP is in no network of the interface': {
    facts: scene(
      'dr-well',
      setArp('eth0', [1, 0], [1, 0]),
      editAddress('eth0', '10.99.0.21', { prefix: 27 }),
    ),
    state: 'OK',
  },
  'the VIP is on the interface itself': {
    facts: scene('dr-well', addAddress('eth0', vip, { prefix: 24 })),
    state: 'CRITICAL',
    rules: ['arp-answers'],
    names: ['eth0', vip],
    hints: [`ip address del ${vip}/24 dev eth0 && ip address replace ${vip}/32 dev lo`],
  },
  'the IPv6 VIP is on the interface itself': {
    facts: scene('dr-ipv6-on-eth0'),
    state: 'CRITICAL',
    rules: ['arp-answers'],
    names: ['eth0', vip6],
    hints: [`ip address del ${vip6}/64 dev eth0 && ip address replace ${vip6}/128 dev lo`],
  },
  'arp_ignore 8: no answer at all': {
    facts: scene('dr-well', setArp('eth0', [8, 0])),
    state: 'WARNING',
    rules: ['arp-silent'],
    names: ['eth0', 'arp_ignore is 8'],
    hints: ['sysctl -w net.ipv4.conf.all.arp_ignore=1'],
  },
  'the packet filter keeps ARP quiet instead': {
    facts: scene(
      'dr-arp-off',
      replace({ firewall: success({ asked: ['nft -j list ruleset'], ruleset: [], arpAddresses: [vip] }) }),
    ),
    state: 'OK',
  },
  'the sockets cannot be read, but another problem is certain': {
    facts: scene('dr-arp-off', replace({ sockets: unreadable })),
    state: 'CRITICAL',
    rules: ['arp-answers', 'sockets-unreadable'],
    names: ['eth0'],
  },
}
