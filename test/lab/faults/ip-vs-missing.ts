import { stopKeepalived } from '../changes.ts'
import { startKeepalived } from '../cluster.ts'
import { nobodyAnswers, nobodyHolds } from '../failover.ts'
import type { Fault, Seen } from '../fault.ts'
import { directors } from '../network.ts'

const modules = 'ip_vs_rr ip_vs_wrr ip_vs_wlc ip_vs_lc ip_vs_sh ip_vs'
/** keepalived noticed the problem itself, and ended. */
const untilEnded = 'while pidof keepalived >/dev/null; do sleep 0.2; done'
const file = '/lib/modules/$(uname -r)/kernel/net/netfilter/ipvs/ip_vs.ko'

/** This happens after an update of the kernel: it does not find its modules, and keepalived ends at once. */
export const fault: Fault = {
  title: 'keepalived is started on both directors, but the module ip_vs is missing',
  kind: 'director',
  cause: [
    ...directors.map(on => ({ on, run: `${stopKeepalived}ipvsadm -C` })),
    { on: 'lab', run: `mv ${file} /tmp/\nrmmod ${modules}` },
    ...directors.map(on => ({ on, run: `${startKeepalived}${untilEnded}` })),
  ],
  seen: [
    ...directors.flatMap((name): Seen[] => [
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
  reader: { byHand: 'fix' },
  fix: [
    { on: 'lab', run: `mv /tmp/ip_vs.ko ${file}` },
    ...directors.map(on => ({
      on,
      run: `modprobe ip_vs\nsysctl -qw net.ipv4.vs.expire_nodest_conn=1 net.ipv4.vs.expire_quiescent_template=1\n${startKeepalived}`,
    })),
  ],
}
