import { success } from '../../../lib/host/probes/outcome.ts'
import type { Scenarios } from '../../support/scenario.ts'
import {
  addAddress,
  connections,
  editAddress,
  editInterface,
  expectOnly,
  known,
  listenOn,
  replace,
  scene,
  setArp,
  vip,
  vip6,
} from './edit-facts.ts'

export const vipScenarios: Scenarios = {
  'DR: all is well': { facts: scene('dr-well'), state: 'OK', names: [vip, vip6, 'lo', '80', 'eth0', '0.4'] },
  // Clients saw every second request lost.
  'the VIP is missing, the service still listens': {
    facts: scene('dr-vip-gone'),
    state: 'CRITICAL',
    rules: ['vip-not-bound'],
    names: [vip],
    hints: [`ip address add ${vip}/32 dev lo`],
  },
  'the VIP is missing, and ARP must be kept quiet before it is added': {
    facts: scene('dr-vip-gone', setArp('eth0', [0, 0], [0, 0])),
    state: 'CRITICAL',
    rules: ['vip-not-bound'],
    names: [vip],
    hints: [
      `sysctl -w net.ipv4.conf.all.arp_ignore=1 net.ipv4.conf.all.arp_announce=2; ip address add ${vip}/32 dev lo`,
    ],
  },
  'the service is stopped and the VIPs are removed': {
    facts: scene('dr-drained'),
    state: 'WARNING',
    rules: ['drained'],
    names: [vip, vip6, '80'],
    hints: [`ip address add ${vip}/32 dev lo; ip address add ${vip6}/128 dev lo`, '--state drained=ok'],
  },
  'the VIP is missing, and a container has the service': {
    facts: scene('dr-drained', expectOnly(vip), connections({ '10.99.0.21:80': 'answers' })),
    state: 'CRITICAL',
    rules: ['vip-not-bound'],
    names: [vip],
  },
  'the VIP is missing, and no port is known': {
    facts: scene('dr-drained', expectOnly(vip), ({ expected }) => {
      for (const each of known(expected).targets) each.service = undefined
    }),
    state: 'CRITICAL',
    rules: ['vip-not-bound'],
    names: [vip],
  },
  'many VIPs are missing: one problem': {
    facts: scene('dr-drained', listenOn('0.0.0.0', '::'), ({ expected }) => {
      const service = { protocol: 'TCP', port: 80 } as const
      for (let last = 101; last < 110; last++)
        known(expected).targets.push({ method: 'DR', vip: `10.99.0.${last}`, rip: '10.99.0.21', service })
    }),
    state: 'CRITICAL',
    rules: ['vip-not-bound'],
    names: [vip, vip6, '10.99.0.101', '6 more'],
  },
  'seven VIPs are missing, and two are not': {
    facts: scene('dr-well', ({ expected }) => {
      const service = { protocol: 'TCP', port: 80 } as const
      for (let last = 101; last <= 107; last++)
        known(expected).targets.push({ method: 'DR', vip: `10.99.0.${last}`, rip: '10.99.0.21', service })
    }),
    state: 'CRITICAL',
    rules: ['vip-not-bound'],
    names: ['10.99.0.105 and 2 more'],
  },
  'another host has the IPv6 VIP': {
    facts: scene(
      'dr-drained',
      listenOn('::'),
      addAddress('eth0', vip6, { dadFailed: true, tentative: true, prefix: 64 }),
      expectOnly(vip6),
    ),
    state: 'CRITICAL',
    rules: ['vip-not-bound'],
    names: [vip6, 'eth0', 'dadfailed'],
  },
  'the IPv6 VIP is still tentative': {
    facts: scene(
      'dr-drained',
      listenOn('::'),
      addAddress('eth0', vip6, { tentative: true }),
      expectOnly(vip6),
    ),
    state: 'CRITICAL',
    rules: ['vip-not-bound'],
    names: [vip6, 'eth0', 'tentative'],
  },
  'the kernel accepts a whole network (AnyIP)': {
    facts: scene(
      'dr-well',
      expectOnly(vip),
      editInterface('lo', { addresses: [] }),
      replace({ routes: { 4: success([{ address: '10.99.0.96', prefix: 28, device: 'lo' }]) } }),
    ),
    state: 'OK',
    names: [vip, '10.99.0.96/28', '80'],
  },
  // The director lost this real server.
  'the VIP has the prefix length of the network': {
    facts: scene('dr-wide-mask'),
    state: 'WARNING',
    rules: ['vip-netmask'],
    names: [vip, '24', '32', '10.99.0.0/24'],
    hints: [`ip address add ${vip}/32 dev lo && ip address del ${vip}/24 dev lo`],
  },
  'ifconfig has given the VIP the prefix length 0': {
    facts: scene('dr-well', editAddress('lo', vip, { prefix: 0 })),
    state: 'OK',
    names: [vip],
  },
  'the IPv6 VIP has the prefix length of the network': {
    facts: scene('dr-well', editAddress('lo', vip6, { prefix: 64 })),
    state: 'WARNING',
    rules: ['vip-netmask'],
    names: [vip6, '64', '128', 'fd99::/64'],
    hints: [`ip address del ${vip6}/64 dev lo && ip address add ${vip6}/128 dev lo`],
  },
}
