import { vips } from '../../../lab/topologies/lvs/network.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

const rule = `INPUT -d ${vips.web} -p icmp --icmp-type echo-request -j DROP`

/** A check that only pings the VIP reports an outage. */
export const scenario: LvsScenario = {
  title: 'the firewall of the active director drops ping to the VIP, but the service works',
  topology: lvs(),
  cause: [{ d1: `iptables -A ${rule}` }],
  clients: 'are served',
  expect: {
    state: 'CRITICAL',
    rule: 'no-reply',
    alarms: [{ by: 'ping', rule: 'no-reply', state: 'CRITICAL', names: [vips.web], within: 12 }],
    quiet: near.service,
  },
  repair: [{ d1: `iptables -D ${rule}` }],
}
