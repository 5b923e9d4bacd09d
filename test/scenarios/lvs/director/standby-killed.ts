import { killKeepalived } from '../../../lab/topologies/lvs/changes.ts'
import { startKeepalived } from '../../../lab/topologies/lvs/cluster.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

/** It holds no VIP, and its IPVS table stays: only a check on this director finds it. The next failover would fail. */
export const scenario: LvsScenario = {
  title: 'keepalived of the standby director is killed with SIGKILL',
  topology: lvs(),
  cause: [{ d2: killKeepalived }],
  clients: 'are served',
  expect: {
    state: 'CRITICAL',
    rule: 'keepalived-not-running',
    on: 'd2',
    alarms: [
      {
        by: 'director d2',
        rule: 'keepalived-not-running',
        state: 'CRITICAL',
        names: ['keepalived', 'process'],
        within: 3,
        advice: 'systemctl start keepalived',
      },
    ],
    quiet: near.director,
  },
  repair: [{ d2: startKeepalived }],
}
