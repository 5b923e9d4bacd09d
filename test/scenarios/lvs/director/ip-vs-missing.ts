import type { Alarm } from '../../../lab/runner/scenario.ts'
import { stopKeepalived } from '../../../lab/topologies/lvs/changes.ts'
import { startKeepalived } from '../../../lab/topologies/lvs/cluster.ts'
import { nobodyAnswers, nobodyHolds } from '../../../lab/topologies/lvs/failover.ts'
import { directors } from '../../../lab/topologies/lvs/network.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

const modules = 'ip_vs_rr ip_vs_wrr ip_vs_wlc ip_vs_lc ip_vs_sh ip_vs'
/** keepalived noticed the problem itself, and ended. */
const untilEnded = 'while pidof keepalived >/dev/null; do sleep 0.2; done'
const file = '/lib/modules/$(uname -r)/kernel/net/netfilter/ipvs/ip_vs.ko'

/** This happens after an update of the kernel: it does not find its modules, and keepalived ends at once. */
export const scenario: LvsScenario = {
  title: 'keepalived is started on both directors, but the module ip_vs is missing',
  topology: lvs(),
  cause: [
    ...directors.map(on => ({ [on]: `${stopKeepalived}ipvsadm -C` })),
    { lab: `mv ${file} /tmp/\nrmmod ${modules}` },
    ...directors.map(on => ({ [on]: `${startKeepalived}${untilEnded}` })),
  ],
  clients: 'fail',
  expect: {
    state: 'CRITICAL',
    rule: 'ip-vs-missing',
    on: 'd1',
    alarms: [
      ...directors.flatMap((name): Alarm[] => [
        {
          by: `director ${name}`,
          rule: 'ip-vs-missing',
          state: 'CRITICAL',
          names: ['ip_vs', '12 virtual servers'],
          within: 3,
          advice: 'modprobe ip_vs; systemctl start keepalived',
        },
        {
          by: `drift ${name}`,
          rule: 'virtual-server-missing',
          state: 'CRITICAL',
          names: ['ip_vs', '13 virtual servers'],
          within: 3,
          advice: 'modprobe ip_vs',
        },
      ]),
      nobodyHolds,
      ...nobodyAnswers,
    ],
    quiet: near.director,
  },
  reader: { byHand: 'repair', needsSequel: 'the file of the module is missing' },
  repair: [
    { lab: `mv /tmp/ip_vs.ko ${file}` },
    ...directors.map(on => ({
      [on]: `modprobe ip_vs\nsysctl -qw net.ipv4.vs.expire_nodest_conn=1 net.ipv4.vs.expire_quiescent_template=1\n${startKeepalived}`,
    })),
  ],
}
