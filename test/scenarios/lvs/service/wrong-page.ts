import { aQuarterOf8 } from '../../../lab/topologies/lvs/clients.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

/** This happens if a virtual host is missing: another page, but still status 200. */
export const scenario: LvsScenario = {
  title: 'one of four real servers returns a wrong page',
  topology: lvs(),
  cause: [{ r3: 'echo wrong >/run/mode' }],
  clients: 'fail',
  expect: {
    state: 'CRITICAL',
    rule: 'vip-failed',
    alarms: [
      {
        by: 'web IPv4',
        rule: 'vip-failed',
        state: 'CRITICAL',
        names: [aQuarterOf8, '1 of 4 real servers', '192.0.2.23:80'],
        within: 3,
      },
      {
        by: 'web IPv6',
        rule: 'connections-failed',
        state: 'CRITICAL',
        names: [aQuarterOf8],
        within: 3,
      },
    ],
    quiet: near.service,
  },
  repair: [{ r3: 'echo well >/run/mode' }],
}
