import { servicesMayFail } from '../../../lab/topologies/lvs/failover.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near, watches } from '../../../lab/topologies/lvs/watches.ts'

export const scenario: LvsScenario = {
  title: 'Docker masquerades on the active director, and net.ipv4.vs.conntrack is on',
  topology: lvs({ watch: { 'director d1 as root': { ...watches['director d1'], root: true } } }),
  cause: { d1: 'sysctl -qw net.ipv4.vs.conntrack=1\niptables -t nat -A POSTROUTING -o eth0 -j MASQUERADE' },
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
        names: ['addresses of clients'],
        within: 10,
      },
    ],
    quiet: near.service,
    mayAlarm: servicesMayFail,
  },
  repair: { d1: 'iptables -t nat -F POSTROUTING\nsysctl -qw net.ipv4.vs.conntrack=0' },
}
