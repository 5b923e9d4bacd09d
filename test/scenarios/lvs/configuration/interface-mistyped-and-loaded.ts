import { restartKeepalived } from '../../../lab/topologies/lvs/changes.ts'
import { edit, reload } from '../../../lab/topologies/lvs/edits.ts'
import { roleOfSecond, servicesMayFail, takenOver } from '../../../lab/topologies/lvs/failover.ts'
import { configFile } from '../../../lab/topologies/lvs/network.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

/** The instance is in a sync group, so the VRRP process crashes again and again. Its VIPs stay on the director. */
export const scenario: LvsScenario = {
  title:
    'the interface of an instance is misspelled, and the file is loaded: VRRP crashes and leaves its VIPs behind',
  topology: lvs({ watch: roleOfSecond }),
  cause: [edit('d1', '/^vrrp_instance VI_WEB {/,/^}/s/interface eth0$/interface eht0/'), reload('d1')],
  expect: {
    state: 'CRITICAL',
    rule: 'interface-missing',
    on: 'd1',
    alarms: [
      {
        by: 'config d1',
        rule: 'interface-missing',
        state: 'CRITICAL',
        names: ['eht0', 'VI_WEB'],
        within: 3,
      },
      {
        by: 'director d1',
        rule: 'child-missing',
        or: ['interface-down'],
        state: 'CRITICAL',
        names: [/VRRP process|eht0/],
        within: 8,
      },
      {
        by: 'conflict',
        rule: 'split-brain',
        state: 'CRITICAL',
        names: ['d1', 'd2'],
        within: 15,
      },
      takenOver,
    ],
    quiet: near.configuration,
    mayAlarm: servicesMayFail,
  },
  reader: { byHand: 'repair' },
  repair: [{ d1: `cp -p /run/keepalived.conf ${configFile}\n${restartKeepalived}` }],
}
