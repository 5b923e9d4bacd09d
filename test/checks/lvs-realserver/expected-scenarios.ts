import { failure } from '../../../lib/host/probes/outcome.ts'
import type { Scenarios } from '../../support/scenario.ts'
import { known, replace, scene, vip, vip6 } from './edit-facts.ts'

export const expectedScenarios: Scenarios = {
  'keepalived.conf cannot be read': {
    facts: scene(
      'dr-well',
      replace({
        expected: failure('denied', 'cannot read /etc/keepalived/keepalived.conf: permission denied'),
      }),
    ),
    state: 'UNKNOWN',
    rules: ['config-unreadable'],
    names: ['/etc/keepalived/keepalived.conf'],
  },
  'keepalived.conf has nothing for this host': {
    facts: scene('dr-well', ({ expected }) => {
      known(expected).targets = []
    }),
    state: 'UNKNOWN',
    rules: ['no-entry'],
    names: ['/etc/keepalived/keepalived.conf', vip, vip6, '10.99.0.21', 'fd99::21'],
  },
  'keepalived.conf has only firewall marks for this host': {
    facts: scene('dr-well', ({ expected }) => {
      Object.assign(known(expected), { targets: [], marks: [7, 8] })
    }),
    state: 'UNKNOWN',
    rules: ['mark-without-vip'],
    names: ['/etc/keepalived/keepalived.conf', '7', '8'],
    hints: ['--vip VIP'],
  },
  'the VIPs of a firewall mark are unknown': {
    facts: scene('dr-well', ({ expected }) => {
      known(expected).marks = [7]
    }),
    state: 'UNKNOWN',
    rules: ['mark-without-vip'],
    names: ['/etc/keepalived/keepalived.conf', '7'],
    hints: ['--vip VIP'],
  },
  'too many services': {
    facts: scene('dr-well', ({ expected }) => {
      known(expected).excess = true
    }),
    state: 'UNKNOWN',
    rules: ['too-many'],
    names: ['/etc/keepalived/keepalived.conf', '20,000'],
  },
}
