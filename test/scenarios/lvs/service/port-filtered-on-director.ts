import { vips } from '../../../lab/topologies/lvs/network.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

const rule = `INPUT -d ${vips.web} -p tcp --dport 80 -j DROP`

/** Packets pass the packet filter before IPVS. The table is complete, the health checks pass, and the VIP answers ping. */
export const scenario: LvsScenario = {
  title: 'the firewall of the active director drops packets to port 80 of the VIP',
  topology: lvs(),
  cause: [{ d1: `iptables -A ${rule}` }],
  clients: 'fail',
  expect: {
    state: 'CRITICAL',
    rule: 'vip-failed',
    alarms: [
      {
        by: 'web IPv4',
        rule: 'vip-failed',
        state: 'CRITICAL',
        names: [`${vips.web}:80`, 'all 4 real servers'],
        advice: 'check_lvs_director --firewall',
        // The check must wait until its own deadline: the answer could be slow.
        within: 14,
      },
    ],
    quiet: near.service,
  },
  repair: [{ d1: `iptables -D ${rule}` }],
}
