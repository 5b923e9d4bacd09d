import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near, watches } from '../../../lab/topologies/lvs/watches.ts'

const rule = 'INPUT -p udp --dport 8848 -j DROP'

export const scenario: LvsScenario = {
  title: 'the firewall of the standby allows VRRP, but not the synchronisation of connections',
  topology: lvs({ watch: { 'director d2 as root': { ...watches['director d2'], root: true } } }),
  cause: { d2: `iptables -I ${rule}` },
  clients: 'are served',
  expect: {
    state: 'WARNING',
    rule: 'firewall-refuses',
    on: 'd2',
    alarms: [
      {
        by: 'director d2 as root',
        rule: 'firewall-refuses',
        state: 'WARNING',
        names: ['sync daemon'],
        within: 10,
      },
    ],
    quiet: near.director,
  },
  repair: { d2: `iptables -D ${rule}` },
}
