import { reload } from '../../../lab/topologies/lvs/edits.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

const restored = 'chmod a-x /etc/keepalived/keepalived.conf'

/** keepalived ignores an executable file and has nothing to do: the other director takes all VIPs. */
export const scenario: LvsScenario = {
  title: 'keepalived.conf is made executable, and keepalived reloads',
  topology: lvs(),
  cause: [{ d1: 'chmod a+x /etc/keepalived/keepalived.conf' }, reload('d1')],
  clients: 'are served',
  expect: {
    state: 'CRITICAL',
    rule: 'main-executable',
    on: 'd1',
    alarms: [
      {
        by: 'config d1',
        rule: 'main-executable',
        state: 'CRITICAL',
        names: ['/etc/keepalived/keepalived.conf'],
        advice: restored,
        within: 3,
      },
      {
        by: 'director d1',
        rule: 'log-errors',
        state: 'CRITICAL',
        names: ['/etc/keepalived/keepalived.conf'],
        within: 5,
      },
      {
        by: 'drift d1',
        rule: 'config-error',
        state: 'UNKNOWN',
        names: ['/etc/keepalived/keepalived.conf', 'executable'],
        within: 5,
      },
    ],
    quiet: near.configuration,
  },
  repair: [{ d1: restored }, reload('d1')],
}
