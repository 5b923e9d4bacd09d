import { stopKeepalived } from '../../../lab/topologies/lvs/changes.ts'
import { startKeepalived } from '../../../lab/topologies/lvs/cluster.ts'
import { roleOfSecond, takenOver } from '../../../lab/topologies/lvs/failover.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

/** It removes its VIPs and its IPVS table, and the other director takes over at once: clients notice nothing. */
export const scenario: LvsScenario = {
  title: 'keepalived of the active director is stopped, and not started again',
  topology: lvs({ watch: roleOfSecond }),
  cause: [{ d1: stopKeepalived }],
  clients: 'are served',
  expect: {
    state: 'CRITICAL',
    rule: 'keepalived-not-running',
    on: 'd1',
    alarms: [
      {
        by: 'director d1',
        rule: 'keepalived-not-running',
        state: 'CRITICAL',
        names: ['keepalived', 'ago'],
        within: 3,
        advice: 'systemctl start keepalived',
      },
      {
        by: 'drift d1',
        rule: 'virtual-server-missing',
        state: 'CRITICAL',
        names: ['13 virtual servers'],
        within: 3,
        advice: 'systemctl start keepalived',
      },
      takenOver,
    ],
    quiet: near.director,
  },
  repair: [{ d1: startKeepalived }],
}
