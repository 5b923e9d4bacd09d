import { aQuarterOf8 } from '../../../lab/topologies/lvs/clients.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

/** The health check does not notice it. A check with one connection misses it three times out of four. */
export const scenario: LvsScenario = {
  title:
    'the service of one of four real servers accepts all requests, but answers only those for its health page',
  topology: lvs(),
  cause: [{ r3: 'echo hang >/run/mode' }],
  clients: 'fail',
  expect: {
    state: 'CRITICAL',
    rule: 'vip-failed',
    alarms: [
      {
        by: 'web IPv4',
        rule: 'vip-failed',
        state: 'CRITICAL',
        names: [aQuarterOf8, '7 s', '1 of 4 real servers', '192.0.2.23:80'],
        within: 12,
      },
      {
        by: 'web IPv6',
        rule: 'connections-failed',
        state: 'CRITICAL',
        names: ['[2001:db8::10]:80', aQuarterOf8, '7 s'],
        within: 12,
      },
    ],
    quiet: near.service,
  },
  repair: [{ r3: 'echo well >/run/mode' }],
}
