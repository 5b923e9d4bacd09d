import { aQuarterOf8 } from '../../../lab/topologies/lvs/clients.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

/** Above -w 2 and below -c 6. Its health page is fast. */
export const scenario: LvsScenario = {
  title: 'one of four real servers needs 4 s for a page',
  topology: lvs(),
  cause: [{ r3: 'echo slow >/run/mode' }],
  expect: {
    state: 'WARNING',
    rule: 'vip-failed',
    alarms: [
      {
        by: 'web IPv4',
        rule: 'vip-failed',
        state: 'WARNING',
        names: [aQuarterOf8, /192\.0\.2\.23:80 .*[45]\.\d{3} s/],
        within: 3,
      },
      {
        by: 'web IPv6',
        rule: 'connections-failed',
        state: 'WARNING',
        names: [aQuarterOf8],
        within: 3,
      },
    ],
    quiet: near.service,
  },
  repair: [{ r3: 'echo well >/run/mode' }],
}
