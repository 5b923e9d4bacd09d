import { markPort, vips } from '../../../lab/topologies/lvs/network.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { filterOfD1, near } from '../../../lab/topologies/lvs/watches.ts'

const rule = `PREROUTING -d ${vips.mark} -p tcp --dport ${markPort} -j MARK --set-mark 1`

/** The health checks need no mark. */
export const scenario: LvsScenario = {
  title: 'a reload of the firewall removes the rule that sets a firewall mark',
  topology: lvs({ watch: { 'director d1 as root': filterOfD1 } }),
  cause: [{ d1: `iptables -t mangle -D ${rule}` }],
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
        names: ['mark 1', 'fwmark 1'],
        advice: `--dport ${markPort} -j MARK --set-mark 1`,
        within: 3,
      },
      { by: 'by mark', rule: 'refused', state: 'CRITICAL', names: [`${vips.mark}:${markPort}`], within: 3 },
    ],
    quiet: near.table,
  },
  reader: { undo: [{ d1: `iptables -t mangle -F PREROUTING\niptables -t mangle -A ${rule}` }] },
  repair: [{ d1: `iptables -t mangle -A ${rule}` }],
}
