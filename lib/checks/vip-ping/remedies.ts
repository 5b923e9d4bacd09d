import type { Remedies } from '../../core/remedy.ts'
import { grantAccess } from '../remedy-steps.ts'
import { askedItself } from './remedies/asked-itself.ts'
import { monitoringHostRemedies } from './remedies/monitoring-host.ts'
import { ownNetwork } from './remedies/own-network.ts'
import type { pingRules } from './rules.ts'

const conflict = {
  run: 'check_vip_conflict -H VIP',
  text: 'Run this on a host in the network of the VIP. It shows who answers for the VIP: one director, two, or nobody.',
} as const

const bound = {
  run: 'ip address show to VIP',
  text: 'Run this on both directors. Exactly one of them must have the VIP.',
} as const

const fromNearby = {
  run: 'ping -n -c 20 VIP',
  text: 'Run this on a host in the network of the VIP. If the result is good, the problem is on the way there.',
} as const

const director = {
  run: 'check_lvs_director',
  text: 'If no director has the VIP, run this on both directors. It shows the reason.',
} as const

/** The remedies of check_vip_ping. */
export const pingRemedies = {
  ...monitoringHostRemedies,
  ...askedItself,
  ...ownNetwork,
  'no-reply': {
    means:
      'The VIP does not answer ping. Either no director has the VIP and its services are down, or only ping is blocked and users notice nothing.',
    confirm: [
      {
        run: 'check_vip_service -H VIP',
        text: 'Run this on the monitoring host. If the service answers, only ping is blocked. For another port, use --tcp -p PORT.',
      },
      conflict,
      bound,
    ],
    fix: [
      director,
      {
        run: 'nft list ruleset',
        text: 'On the director with the VIP, look for a rule that drops echo-request or everything to the VIP.',
      },
      {
        run: 'grep -rn -E "vrrp_strict|accept" /etc/keepalived',
        text: 'vrrp_strict drops all packets to the VIP itself, pings too. Remove it, or add accept to the VRRP instance.',
      },
    ],
    never: 'Do not add the VIP by hand before you have checked both directors: then both may have it.',
  },
  unreachable: {
    means:
      'A router or the monitoring host reports that it cannot reach the VIP. If it is in the network of the VIP, no host answers ARP for the VIP: its services are down.',
    confirm: [
      { run: 'ip route get VIP', text: 'Run this on the monitoring host. It shows the route to the VIP.' },
      { run: 'traceroute -n VIP', text: 'It shows how far the packets get.' },
      conflict,
      bound,
    ],
    fix: [
      director,
      {
        text: 'If a director has the VIP, check the router that sent the report: its routes and its packet filter.',
      },
    ],
  },
  loss: {
    means: 'Packets to the VIP are lost. Users wait, because lost packets are sent again.',
    confirm: [
      fromNearby,
      {
        run: 'ip -s link show IFACE',
        text: 'Run this several times on the director with the VIP. Errors and drops must not increase.',
      },
      conflict,
    ],
    fix: [
      { text: 'If packets are lost only on the way there, check the routers and links in between.' },
      {
        text: 'If packets are lost nearby too, check the cable, the switch port, the load of the link and the load of the director.',
      },
      {
        text: 'If every other packet is lost, or they are lost in bursts, two hosts answer for the VIP, or it moves. See the rule split-brain.',
      },
    ],
  },
  slow: {
    means: 'Packets take a long time to the VIP and back. Users notice it with every request.',
    confirm: [fromNearby, { run: 'traceroute -n VIP', text: 'It shows at which router the time increases.' }],
    fix: [
      { text: 'Check for a full link, or for a detour after a link has failed.' },
      { run: 'vmstat 1 5', text: 'Run this on the director. It shows whether the director is overloaded.' },
    ],
  },
  duplicates: {
    means:
      'Two hosts answer for the VIP: both directors, a real server or an unknown host. Clients reach one of them by chance.',
    confirm: [conflict, bound],
    fix: [
      {
        text: 'For two directors see the rule split-brain, for a real server realserver-answers, for another host address-conflict.',
      },
      { text: 'If only one host answers, the network duplicates packets: look for a mirror port or a loop.' },
    ],
  },
  'no-targets': {
    means: 'The check found no VIP to ping, or more VIPs than it can ping in time. It sent no packets.',
    confirm: [
      {
        run: 'namei -l FILE',
        text: 'The user of the check must be able to read this copy of keepalived.conf.',
      },
      { run: 'grep -n -A 8 virtual_ipaddress FILE', text: 'It shows the VIPs in the file.' },
    ],
    fix: [
      grantAccess,
      { run: 'check_vip_ping -H VIP', text: 'Or name the VIPs on the command line.' },
      { text: 'If there are too many VIPs, use fewer packets (-p), a larger -t, or several services.' },
    ],
  },
} as const satisfies Remedies<typeof pingRules>
