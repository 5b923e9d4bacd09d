import type { Fault } from '../fault.ts'
import { markPort, vips } from '../network.ts'
import { filterOfD1 } from '../watches.ts'

const rule = `PREROUTING -d ${vips.mark} -p tcp --dport ${markPort} -j MARK --set-mark 1`

/** The health checks need no mark. */
export const fault: Fault = {
  title: 'a reload of the packet filter removes the rule that sets a firewall mark',
  kind: 'table',
  cause: [{ on: 'd1', run: `iptables -t mangle -D ${rule}` }],
  seen: [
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
  watch: { 'director d1 as root': filterOfD1 },
  reader: { undo: [{ on: 'd1', run: `iptables -t mangle -F PREROUTING\niptables -t mangle -A ${rule}` }] },
  fix: [{ on: 'd1', run: `iptables -t mangle -A ${rule}` }],
}
