import { vipsMayMove } from '../../../lab/topologies/lvs/failover.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

const request = 'curl -s -m 2 -o /dev/null http://192.0.2.10/ || true'

export const scenario: LvsScenario = {
  title: 'the active director has a strict rp_filter, and routes its client elsewhere',
  topology: lvs(),
  cause: [
    { m: request },
    {
      d1: 'ip route add 192.0.2.100/32 dev eth1\nsysctl -qw net.ipv4.conf.all.rp_filter=1 net.ipv4.conf.eth0.rp_filter=1',
    },
    { m: request },
  ],
  clients: 'fail',
  expect: {
    state: 'CRITICAL',
    // The client is also the monitoring host, so it cannot ask the agent.
    rule: 'host-down',
    on: 'd1',
    alarms: [
      {
        by: 'director d1',
        rule: 'clients-filtered',
        state: 'CRITICAL',
        names: ['192.0.2.100', 'rp_filter'],
        within: 15,
      },
    ],
    quiet: near.director,
    mayAlarm: { ...vipsMayMove, 'host d1': ['host-down'] },
  },
  repair: {
    d1: 'ip route del 192.0.2.100/32 dev eth1\nsysctl -qw net.ipv4.conf.all.rp_filter=0 net.ipv4.conf.eth0.rp_filter=0',
  },
}
