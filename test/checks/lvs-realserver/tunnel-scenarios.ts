import { success } from '../../../lib/probe/outcome.ts'
import type { Scenarios } from '../../support/scenario.ts'
import { editInterface, replace, scene } from './edit-facts.ts'

export const tunnelScenarios: Scenarios = {
  'TUN: all is well': { facts: scene('tun-well'), state: 'OK', names: ['10.99.0.200', 'tunl0', '80'] },
  'the tunnel interface is missing': {
    facts: scene('tun-no-interface'),
    state: 'CRITICAL',
    rules: ['tunnel-down'],
    names: ['tunl0', '10.99.0.200'],
    hints: ['modprobe ipip && ip link set tunl0 up'],
  },
  'the tunnel interface is down': {
    facts: scene('tun-well', editInterface('tunl0', { flags: ['NOARP'] })),
    state: 'CRITICAL',
    rules: ['tunnel-down'],
    names: ['tunl0', '10.99.0.200'],
    hints: ['ip link set tunl0 up'],
  },
  'the IPv6 tunnel interface unpacks only IPv4': {
    facts: scene('tun-ipv6-down', editInterface('ip6tnl0', { flags: ['UP'], carries: 4 })),
    state: 'CRITICAL',
    rules: ['tunnel-down'],
    hints: ['mode any'],
  },
  'the IPv6 tunnel interface is down': {
    facts: scene('tun-ipv6-down'),
    state: 'CRITICAL',
    rules: ['tunnel-down'],
    names: ['ip6tnl0', 'fd99::200'],
  },
  // Clients timed out with both values, because tunl0 had no address.
  'rp_filter 1': {
    facts: scene('tun-rp-filter-1'),
    state: 'CRITICAL',
    rules: ['rp-filter'],
    names: ['tunl0', '10.99.0.200', 'rp_filter is 1'],
  },
  'rp_filter 2, but the tunnel has no address': {
    facts: scene('tun-rp-filter-2'),
    state: 'CRITICAL',
    rules: ['rp-filter'],
    names: ['tunl0', '10.99.0.200', 'rp_filter is 2'],
    hints: ['ip address add 10.99.0.200/32 dev tunl0 && sysctl -w net.ipv4.conf.tunl0.rp_filter=2'],
  },
  'rp_filter 1, and the tunnel has an address': {
    facts: scene('tun-well', replace({ rpFilter: { tunl0: success({ all: 1, own: 0 }) } })),
    state: 'CRITICAL',
    rules: ['rp-filter'],
    names: ['tunl0', 'rp_filter is 1'],
    hints: ['sysctl -w net.ipv4.conf.tunl0.rp_filter=2'],
  },
  'the MTU of the tunnel is too large': {
    facts: scene('tun-well', editInterface('tunl0', { mtu: 1500 })),
    state: 'WARNING',
    rules: ['mtu'],
    names: ['tunl0', '1500', '1480', 'eth0'],
    hints: ['ip link set tunl0 mtu 1480'],
  },
}
