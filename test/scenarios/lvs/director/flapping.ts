import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

const lose = '-p vrrp -j DROP'
const between = `for round in 1 2 3; do
    iptables -I INPUT ${lose}
    ip6tables -I INPUT ${lose}
    sleep 4.4
    ip6tables -D INPUT ${lose}
    iptables -D INPUT ${lose}
    sleep 1.4
done`

/** Like a network that sometimes loses all packets for a few seconds. A sync group takes over if none of its instances receives adverts. */
export const scenario: LvsScenario = {
  title: 'the standby director receives no adverts for four seconds, three times',
  topology: lvs(),
  cause: [{ d2: between }, { d2: 'sleep 1' }],
  expect: {
    state: 'WARNING',
    rule: 'flapping',
    on: 'd2',
    alarms: [
      {
        by: 'director d2',
        rule: 'flapping',
        state: 'WARNING',
        names: [/VI_\w+ .* 6 times/],
        within: 3,
        advice: 'vrrp',
      },
      {
        by: 'director d1',
        rule: 'log-errors',
        state: 'WARNING',
        names: [/VI_\w+ /, 'MASTER'],
        within: 3,
      },
    ],
    quiet: near.director,
  },
  repair: [],
}
