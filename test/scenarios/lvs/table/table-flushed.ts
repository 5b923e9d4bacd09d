import { restartKeepalived } from '../../../lab/topologies/lvs/changes.ts'
import { servicesFail } from '../../../lab/topologies/lvs/failover.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

/** keepalived does not notice it. The director itself refuses connections to the VIPs. */
export const scenario: LvsScenario = {
  title: 'the IPVS table of the active director is cleared (ipvsadm -C)',
  topology: lvs(),
  cause: [{ d1: 'ipvsadm -C' }],
  clients: 'fail',
  expect: {
    state: 'CRITICAL',
    rule: 'table-empty',
    on: 'd1',
    alarms: [
      {
        by: 'director d1',
        rule: 'table-empty',
        state: 'CRITICAL',
        names: ['12 virtual servers'],
        within: 3,
        advice: 'systemctl restart keepalived',
      },
      {
        by: 'drift d1',
        rule: 'virtual-server-missing',
        state: 'CRITICAL',
        names: ['13 virtual servers'],
        within: 3,
        advice: 'systemctl restart keepalived',
      },
      ...servicesFail('refused'),
    ],
    quiet: near.table,
  },
  repair: [{ d1: restartKeepalived }],
}
