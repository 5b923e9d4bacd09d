import { servicesMayFail } from '../../../lab/topologies/lvs/failover.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near, watches } from '../../../lab/topologies/lvs/watches.ts'

const rule = 'PREROUTING -j MARK --set-mark 0x100'

export const scenario: LvsScenario = {
  title: 'a rule for QoS overwrites the firewall mark',
  topology: lvs({ watch: { 'director d1 as root': { ...watches['director d1'], root: true } } }),
  cause: { d1: `iptables -t mangle -A ${rule}` },
  clients: 'fail',
  expect: {
    state: 'CRITICAL',
    rule: 'mark-missing',
    on: 'd1',
    alarms: [
      {
        by: 'director d1 as root',
        rule: 'mark-missing',
        state: 'CRITICAL',
        names: ['mark 1', '256'],
        within: 10,
      },
    ],
    quiet: near.table,
    mayAlarm: { 'by mark': servicesMayFail['by mark'] },
  },
  repair: { d1: `iptables -t mangle -D ${rule}` },
}
