import type { Alarm } from '../../../lab/runner/scenario.ts'
import { stopKeepalived } from '../../../lab/topologies/lvs/changes.ts'
import { startKeepalived } from '../../../lab/topologies/lvs/cluster.ts'
import { nobodyAnswers, nobodyHolds } from '../../../lab/topologies/lvs/failover.ts'
import { directors } from '../../../lab/topologies/lvs/network.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

export const scenario: LvsScenario = {
  title: 'keepalived is stopped on both directors: there is no MASTER',
  topology: lvs(),
  // The standby director first: otherwise the VIPs would move in between.
  cause: (['d2', 'd1'] as const).map(on => ({ [on]: stopKeepalived })),
  clients: 'fail',
  expect: {
    state: 'CRITICAL',
    rule: 'keepalived-not-running',
    on: 'd1',
    consequence: { rule: 'vip-unanswered' },
    alarms: [
      nobodyHolds,
      ...directors.flatMap((name): Alarm[] => [
        {
          by: `director ${name}`,
          rule: 'keepalived-not-running',
          state: 'CRITICAL',
          names: ['keepalived', 'ago'],
          within: 3,
          advice: 'systemctl start keepalived',
        },
        {
          by: `drift ${name}`,
          rule: 'virtual-server-missing',
          state: 'CRITICAL',
          names: ['13 virtual servers'],
          within: 3,
          advice: 'systemctl start keepalived',
        },
      ]),
      ...nobodyAnswers,
    ],
    quiet: near.director,
  },
  repair: directors.map(on => ({ [on]: startKeepalived })),
}
