import { fix } from '../../../lib/host/findings/action.ts'
import { failure } from '../../../lib/host/probes/outcome.ts'
import type { Scenarios } from '../../support/scenario.ts'
import { addAddress, editInterface, expectOnly, listenOn, replace, scene, unplug, vip } from './edit-facts.ts'

export const interfaceScenarios: Scenarios = {
  'the VIP is on lo, but lo is down': {
    facts: scene(
      'dr-drained',
      listenOn('0.0.0.0'),
      addAddress('lo', vip),
      editInterface('lo', { flags: ['LOOPBACK'] }),
      expectOnly(vip),
    ),
    state: 'CRITICAL',
    rules: ['link-down'],
    names: [vip, 'lo is down'],
  },
  'the interface to the directors is down': {
    facts: scene('dr-well', unplug('eth0', ['BROADCAST', 'MULTICAST'])),
    state: 'CRITICAL',
    rules: ['link-down'],
    names: ['eth0', '10.99.0.21', 'fd99::21'],
    hints: ['ip link set eth0 up'],
  },
  'the interface to the directors has no link': {
    facts: scene('dr-well', unplug('eth0', ['NO-CARRIER', 'BROADCAST', 'MULTICAST', 'UP'])),
    state: 'CRITICAL',
    rules: ['link-down'],
    names: ['eth0', '10.99.0.21', 'fd99::21'],
    hints: ['ethtool eth0'],
  },
  'the routes cannot be read': {
    facts: scene(
      'dr-well',
      replace({
        routes: {
          4: failure('missing', 'ip is not installed', [fix('Install it', 'apt-get install iproute2')]),
        },
      }),
      expectOnly(vip),
    ),
    state: 'UNKNOWN',
    rules: ['addresses-unreadable'],
    names: ['ip is not installed'],
    hints: ['apt-get install iproute2'],
  },
  'the addresses cannot be read': {
    facts: scene(
      'dr-well',
      replace({
        interfaces: failure('missing', 'ip is not installed', [
          fix('Install it', 'apt-get install iproute2'),
        ]),
      }),
    ),
    state: 'UNKNOWN',
    rules: ['addresses-unreadable'],
    names: ['ip is not installed'],
    hints: ['apt-get install iproute2'],
  },
}
