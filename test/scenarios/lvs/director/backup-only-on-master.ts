import { servicesMayFail } from '../../../lab/topologies/lvs/failover.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

export const scenario: LvsScenario = {
  title:
    'the active director also receives connections from the standby, so with backup_only it balances nothing',
  topology: lvs(),
  cause: {
    d1: 'sysctl -qw net.ipv4.vs.backup_only=1\nipvsadm --start-daemon backup --mcast-interface eth0 --syncid 51',
  },
  clients: 'fail',
  expect: {
    state: 'CRITICAL',
    rule: 'ipvs-drops',
    on: 'd1',
    alarms: [{ by: 'director d1', rule: 'ipvs-drops', state: 'CRITICAL', names: ['backup_only'], within: 5 }],
    quiet: near.director,
    mayAlarm: servicesMayFail,
  },
  repair: { d1: 'ipvsadm --stop-daemon backup\nsysctl -qw net.ipv4.vs.backup_only=0' },
}
