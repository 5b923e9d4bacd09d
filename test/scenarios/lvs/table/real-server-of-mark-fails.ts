import { openPort, refusePort } from '../../../lab/topologies/lvs/edits.ts'
import { markPort } from '../../../lab/topologies/lvs/network.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

export const scenario: LvsScenario = {
  title: 'a real server behind a firewall mark fails',
  topology: lvs(),
  cause: refusePort(['r2'], markPort),
  expect: {
    state: 'WARNING',
    rule: 'real-server-missing',
    on: 'd1',
    alarms: (['drift d1', 'drift d2'] as const).map(by => ({
      by,
      rule: 'real-server-missing',
      state: 'WARNING',
      names: ['FWM 1', '192.0.2.22'],
      within: 12,
    })),
    quiet: near.table,
  },
  repair: openPort(['r2'], markPort),
}
