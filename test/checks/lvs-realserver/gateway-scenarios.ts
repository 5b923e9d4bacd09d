import { success } from '../../../lib/probe/outcome.ts'
import type { Scenarios } from '../../support/scenario.ts'
import { known, replace, scene } from './edit-facts.ts'

export const gatewayScenarios: Scenarios = {
  'NAT: all is well': { facts: scene('nat-well'), state: 'OK', names: ['8080', '10.99.0.254', '0.49'] },
  // Clients timed out.
  'NAT: the default route bypasses the director': {
    facts: scene('nat-other-gateway'),
    state: 'WARNING',
    rules: ['gateway'],
    names: ['10.99.0.12', 'eth0', '10.99.0.254'],
    hints: ['ip route replace default via 10.99.0.254'],
  },
  'NAT: no default route': {
    facts: scene('nat-well', replace({ defaultRoutes: { 4: success([]) } })),
    state: 'WARNING',
    rules: ['gateway'],
    names: ['IPv4', '10.99.0.254'],
    hints: ['ip route add default via 10.99.0.254'],
  },
  'NAT: the director is unknown': {
    facts: scene('nat-other-gateway', ({ expected }) => {
      known(expected).gateways = []
    }),
    state: 'OK',
    names: ['8080'],
  },
}
