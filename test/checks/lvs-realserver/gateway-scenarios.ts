import type { LocalServerFacts, ReturnPath } from '../../../lib/checks/lvs-realserver/facts.ts'
import { success } from '../../../lib/host/probes/outcome.ts'
import type { Scenarios } from '../../support/scenario.ts'
import { known, replace, scene } from './edit-facts.ts'

const router = success([{ gateway: '10.99.0.12', device: 'eth0', metric: 0 }])

/** The default route leads to a router. @param isVip the gateway is also the VIP of the clients */
const withWayBack = (back: ReturnPath, more: Partial<LocalServerFacts> = {}, isVip = false) =>
  scene(
    'nat-well',
    replace({ defaultRoutes: { 4: router }, waysBack: { 4: back }, ...more }),
    ({ expected }) => {
      if (isVip) for (const target of known(expected).targets) target.vip = '10.99.0.254'
    },
  )

const waiting = (waitsFor: number): Partial<LocalServerFacts> => ({
  path: {
    beyond: [],
    ways: [
      {
        ...{ client: '203.0.113.5', isKnown: true, isNear: false, waitsFor, clients: 1, all: 1 },
        ...{ served: '10.99.0.21', link: 'eth0', isBehindNat: true },
        answer: success({ type: 'unicast', device: 'eth0', gateway: '10.99.0.12', source: undefined }),
      },
    ],
  },
})

const forClients: ReturnPath = {
  route: { destination: '192.0.2.0/24', gateway: '10.99.0.254', table: 'main' },
}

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
  'NAT: the directors use SNAT': { facts: withWayBack({ usesSnat: true }), state: 'OK', names: ['use SNAT'] },
  'NAT: SNAT, and somebody scans another port': {
    facts: withWayBack({ usesSnat: true }, waiting(22)),
    state: 'OK',
  },
  'NAT: SNAT only for the neighbours, and a client waits': {
    facts: withWayBack({ usesSnat: true }, waiting(8080)),
    state: 'WARNING',
    rules: ['gateway'],
    names: ['10.99.0.12', 'drop answers'],
  },
  'NAT: in one network, the connection to the VIP gets no answer': {
    facts: withWayBack({ usesSnat: false }, {}, true),
    state: 'WARNING',
    rules: ['gateway'],
    names: ['unless it uses SNAT'],
    hints: ['sysctl net.ipv4.vs.conntrack', 'ip route replace default via 10.99.0.254'],
  },
  'NAT: in one network, no connection can show SNAT': {
    facts: withWayBack({}, {}, true),
    state: 'OK',
    names: ['return path not checked'],
  },
  'NAT: only the route to the clients leads to the director': {
    facts: withWayBack(forClients),
    state: 'OK',
    names: ['192.0.2.0/24 route to 10.99.0.254'],
  },
  'NAT: a client outside of that route waits': {
    facts: withWayBack(forClients, waiting(8080)),
    state: 'WARNING',
    rules: ['gateway'],
    names: ['203.0.113.5', '10.99.0.12'],
  },
  'NAT: the gateway is the own address of the active director': {
    facts: withWayBack({ usesSnat: false, director: 'own address' }),
    state: 'WARNING',
    rules: ['gateway'],
    names: ['10.99.0.12', 'do not follow a failover'],
  },
  'NAT: a script moves the gateway with the VIP': {
    facts: withWayBack({ usesSnat: false, director: 'other address' }),
    state: 'OK',
    names: ['10.99.0.12 on the active director'],
  },
  'NAT: no default route, no gateway VIP, and only neighbours as clients': {
    facts: scene(
      'nat-well',
      replace({ defaultRoutes: { 4: success([]) }, waysBack: { 4: { hasLostClients: false } } }),
      ({ expected }) => {
        known(expected).gateways = []
      },
    ),
    state: 'OK',
    names: ['return path not checked'],
  },
  'NAT: no default route, no gateway VIP, but clients of other networks': {
    facts: scene(
      'nat-well',
      replace({ defaultRoutes: { 4: success([]) }, waysBack: { 4: { hasLostClients: true } } }),
      ({ expected }) => {
        known(expected).gateways = []
      },
    ),
    state: 'WARNING',
    rules: ['gateway'],
    names: ['no IPv4 default route'],
  },
}
