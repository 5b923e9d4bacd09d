import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

const refusal = 'INPUT -p udp --dport 53 -j REJECT'

export const scenario: LvsScenario = {
  title: 'the UDP service of a real server fails',
  topology: lvs(),
  cause: [{ r2: `iptables -I ${refusal}` }],
  expect: {
    state: 'WARNING',
    rule: 'real-server-missing',
    on: 'd1',
    alarms: (['drift d1', 'drift d2'] as const).map(by => ({
      by,
      rule: 'real-server-missing',
      state: 'WARNING',
      names: ['192.0.2.10:53 UDP', '192.0.2.22'],
      within: 12,
    })),
    quiet: near.table,
  },
  repair: [{ r2: `iptables -D ${refusal}` }],
}
