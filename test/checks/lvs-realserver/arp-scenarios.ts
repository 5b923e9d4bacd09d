import { parseArptables } from '../../../lib/host/firewall/arp-rules.ts'
import { failure } from '../../../lib/host/probes/outcome.ts'
import type { Scenarios } from '../../support/scenario.ts'
import {
  addAddress,
  type Edit,
  editAddress,
  editInterface,
  replace,
  scene,
  setArp,
  vip,
  vip6,
} from './edit-facts.ts'

const unreadable = failure('denied', 'cannot read /proc/net/tcp: permission denied')

const dropRule = `Chain INPUT (policy ACCEPT)\n-j DROP -d ${vip}\n`
const mangleRule = `Chain OUTPUT (policy ACCEPT)\n-j mangle -s ${vip} --mangle-ip-s 10.99.0.21\n`
const arptables = (...chains: readonly string[]): Edit =>
  replace({ arpFilter: { rules: parseArptables(chains.join('\n')) } })
const unreadRules = (unread: 'likely' | 'possible'): Edit => replace({ arpFilter: { rules: [], unread } })
const otherNetwork: Edit = editAddress('eth0', '10.99.0.21', { prefix: 27 })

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
  'the VIP is on the interface of a host that runs keepalived': {
    facts: scene(
      'dr-well',
      addAddress('eth0', vip, { prefix: 24 }),
      replace({ managed: { vips: [vip], isCertain: false } }),
    ),
    state: 'CRITICAL',
    rules: ['arp-answers'],
    hints: ['change no address'],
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
  'the firewall keeps ARP quiet instead': {
    facts: scene('dr-arp-off', arptables(dropRule, mangleRule)),
    state: 'OK',
    names: ['no ARP or NDP answers'],
  },
  'arptables drops the requests, but lets the announcements out': {
    facts: scene('dr-arp-off', addAddress('eth0', vip), arptables(dropRule)),
    state: 'CRITICAL',
    rules: ['arp-answers'],
    names: ['announces'],
    hints: ['sysctl -w net.ipv4.conf.all.arp_announce=2'],
  },
  'the rules of arptables are for another VIP': {
    facts: scene('dr-arp-off', arptables(dropRule.replace(vip, '10.99.0.101'))),
    state: 'CRITICAL',
    rules: ['arp-answers'],
    names: ['answers ARP'],
  },
  'the kernel has rules for ARP that this user may not read': {
    facts: scene('dr-arp-off', addAddress('eth0', vip), unreadRules('likely')),
    state: 'UNKNOWN',
    rules: ['arp-answers'],
    hints: ['--assume-rule arp'],
  },
  'the user has declared rules for ARP that the check may not read': {
    facts: scene('dr-arp-off', addAddress('eth0', vip), unreadRules('likely')),
    argv: ['--vip', vip, '--assume-rule', 'arp'],
    state: 'OK',
  },
  'the user has declared rules for ARP, but the check has read that there are none': {
    facts: scene('dr-arp-off', arptables()),
    argv: ['--vip', vip, '--assume-rule', 'arp'],
    state: 'CRITICAL',
    rules: ['arp-answers'],
  },
  'the VIP is on the interface, and the kernel may have rules for ARP': {
    facts: scene('dr-arp-off', addAddress('eth0', vip), unreadRules('possible')),
    state: 'UNKNOWN',
    rules: ['arp-answers'],
    names: ['unless arptables'],
    hints: ['--firewall'],
  },
  'the VIP is on lo without the settings, and the kernel may have rules for ARP': {
    facts: scene('dr-arp-off', unreadRules('possible')),
    state: 'CRITICAL',
    rules: ['arp-answers'],
    names: ['unless arptables', 'arp_ignore is 0'],
  },
  'the settings are off, and the VIP is from another network': {
    facts: scene('dr-arp-off', otherNetwork),
    state: 'WARNING',
    rules: ['arp-answers'],
    names: ['if a router asks'],
  },
  'the settings are off behind a tunnel to another network': {
    facts: scene('tun-well', setArp('eth0', [0, 0], [0, 0]), otherNetwork),
    state: 'OK',
  },
  'arp_ignore 2 hides a VIP of another network on the interface itself': {
    facts: scene('dr-well', setArp('eth0', [2, 0]), otherNetwork, addAddress('eth0', vip)),
    state: 'OK',
  },
  'arp_ignore 8 on an interface that has only the VIP': {
    facts: scene(
      'dr-well',
      setArp('eth0', [0, 8]),
      editInterface('eth0', { addresses: [] }),
      addAddress('eth0', vip),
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
