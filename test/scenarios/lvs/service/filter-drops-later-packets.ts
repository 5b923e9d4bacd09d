import { servicesMayFail } from '../../../lab/topologies/lvs/failover.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near, watches } from '../../../lab/topologies/lvs/watches.ts'

const rule = 'INPUT -p tcp ! --syn -m conntrack --ctstate NEW -j DROP'

export const scenario: LvsScenario = {
  title: 'a hardening rule on the active director drops new packets that are not SYN',
  topology: lvs({ watch: { 'director d1 as root': { ...watches['director d1'], root: true } } }),
  cause: { d1: `iptables -I ${rule}` },
  clients: 'fail',
  expect: {
    state: 'CRITICAL',
    rule: 'firewall-refuses',
    on: 'd1',
    alarms: [
      {
        by: 'director d1 as root',
        rule: 'firewall-refuses',
        state: 'CRITICAL',
        names: ['all but the first packet'],
        within: 10,
      },
    ],
    quiet: near.service,
    // The real server sees that no client confirms its answers.
    mayAlarm: { ...servicesMayFail, 'real server r1': ['no-route-back'] },
  },
  repair: { d1: `iptables -D ${rule}` },
}
