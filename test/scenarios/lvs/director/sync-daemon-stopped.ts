import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

const start = 'ipvsadm --start-daemon master --mcast-interface eth0 --syncid 51'

/** keepalived does not start it again. The next failover breaks all connections. */
export const scenario: LvsScenario = {
  title: 'the sync daemon of IPVS on the active director is stopped',
  topology: lvs(),
  cause: [{ d1: 'ipvsadm --stop-daemon master' }],
  clients: 'are served',
  expect: {
    state: 'WARNING',
    rule: 'sync-daemon-missing',
    on: 'd1',
    alarms: [
      {
        by: 'director d1',
        rule: 'sync-daemon-missing',
        state: 'WARNING',
        names: ['master', 'VI_WEB'],
        within: 15,
        advice: start,
      },
    ],
    quiet: near.director,
  },
  repair: [{ d1: start }],
}
